// SPDX-License-Identifier: Apache-2.0

//go:build !tightfit_libyaml

package loader

import _ "tightfit.dev/plugins/internal/library" // It compiles the reader.
