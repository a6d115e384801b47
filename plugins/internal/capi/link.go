// SPDX-License-Identifier: Apache-2.0

package capi

// On Linux the C++ runtime is linked statically, so that the executable does not need it. The flags in
// docs/security.md apply to every executable with this package.

/*
#cgo CPPFLAGS: -I${SRCDIR}/../../../src -I${SRCDIR}/../../../src/lib -I${SRCDIR}/../../../include -D_FORTIFY_SOURCE=2
#cgo CXXFLAGS: -std=c++20 -O3 -g0 -DNDEBUG -fvisibility=hidden -fvisibility-inlines-hidden -fstack-protector-strong
#cgo linux LDFLAGS: -static-libstdc++ -static-libgcc -Wl,-z,relro -Wl,-z,now -Wl,-z,noexecstack
*/
import "C"

import _ "tightfit.dev" // the sources
