// SPDX-License-Identifier: Apache-2.0

package scheduler

import (
	"gopkg.in/inf.v0"
	"k8s.io/apimachinery/pkg/api/resource"

	"tightfit.dev/plugins/test/vectors/vector"
)

func recordQuantity(row vector.Object) {
	quantity, err := resource.ParseQuantity(row["s"].(string))
	if err != nil {
		kind, known := map[error]string{resource.ErrFormatWrong: "format", resource.ErrNumeric: "numeric", resource.ErrSuffix: "suffix"}[err]
		if !known {
			panic(err)
		}
		row["want"] = vector.Object{"err": kind}
		return
	}
	want := vector.Object{
		"sign": quantity.Sign(), "zero": quantity.IsZero(), "format": quantity.Format, "str": quantity.String(),
		"value": quantity.Value(), "milli": quantity.MilliValue(),
	}
	if text := canonical(quantity); text != quantity.String() {
		want["recanon"] = text
	}
	for name, decimals := range map[string]inf.Scale{"value": 0, "milli": 3} {
		exact := new(inf.Dec).Round(quantity.AsDec(), decimals, inf.RoundUp).UnscaledBig()
		if !exact.IsInt64() {
			want[name+"Overflow"] = true
		} else if exact.Int64() != want[name] {
			want[name+"Exact"] = exact.Int64()
		}
	}
	row["want"] = want
}

// canonical prints a quantity anew: arithmetic makes it forget the text that it was parsed from.
func canonical(quantity resource.Quantity) string {
	quantity = quantity.DeepCopy()
	quantity.Add(resource.Quantity{Format: quantity.Format})
	return quantity.String()
}
