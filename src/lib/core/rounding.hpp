// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cmath>

namespace tightfit {

// Go fuses a * b + c into one operation with one rounding on arm64 and with GOAMD64=v3, so
// kube-scheduler's own scores depend on how it was built. cgo defines TIGHTFIT_GO_FUSES there. All
// other builds round as the usual kube-scheduler for amd64 does, on any processor.
#if defined(TIGHTFIT_GO_FUSES)
inline constexpr bool kGoFuses = true;
#else
inline constexpr bool kGoFuses = false;
#endif

// a * b + c, rounded once or twice whatever the compiler's flags are: cgo refuses -ffp-contract.
template <bool kFused = kGoFuses>
inline double multiply_add(double a, double b, double c) noexcept {
  if constexpr (kFused) return std::fma(a, b, c);
#if defined(__x86_64__) && !defined(__FMA__) && !defined(__FMA4__) && !defined(__AVX512F__)
  return a * b + c;  // there is no instruction to fuse with, and loops can be vectorized
#else
  const volatile double product = a * b;
  return product + c;
#endif
}

// Go's math.Log of a finite x > 0, to the last bit, in which glibc differs for some x. It reduces
// x to [sqrt(1/2), sqrt(2)) and uses the polynomial of FreeBSD's e_log.c.
inline double go_log(double x) noexcept {
#if defined(__x86_64__)
  constexpr auto madd = multiply_add<false>;  // Go has assembly here, which never fuses
#else
  constexpr auto madd = multiply_add<kGoFuses>;
#endif
  constexpr double kLn2High = 6.93147180369123816490e-01;
  constexpr double kLn2Low = 1.90821492927058770002e-10;
  constexpr double kOdd[] = {6.666666666666735130e-01, 2.857142874366239149e-01,
                             1.818357216161805012e-01, 1.479819860511658591e-01};
  constexpr double kEven[] = {3.999999999940941908e-01, 2.222219843214978396e-01,
                              1.531383769920937332e-01};
  int exponent = 0;
  double fraction = std::frexp(x, &exponent);
  if (fraction < std::sqrt(2.0) / 2) {
    fraction *= 2;
    --exponent;
  }
  const double f = fraction - 1;
  const double k = exponent;
  const double s = f / (2 + f);
  const double s2 = s * s;
  const double s4 = s2 * s2;
  // Adding 0 rounds a product, so that the compiler cannot fuse it with a later sum.
  const double even = madd(s4, madd(s4, madd(s4, kEven[2], kEven[1]), kEven[0]), 0.0);
  const double series =
      madd(s2, madd(s4, madd(s4, madd(s4, kOdd[3], kOdd[2]), kOdd[1]), kOdd[0]), even);
  const double small = madd(s, madd(0.5 * f, f, series), madd(k, kLn2Low, 0.0));
  return madd(k, kLn2High, f - madd(0.5 * f, f, -small));
}

}  // namespace tightfit
