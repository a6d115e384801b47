// SPDX-License-Identifier: Apache-2.0

//go:build !kubernetes_1_35 && !kubernetes_1_36

package devices

import (
	"flag"
	"fmt"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	resourceapi "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/dynamic-resource-allocation/cel"
	"k8s.io/utils/ptr"

	counting "tightfit.dev/plugins/internal/devices"
	"tightfit.dev/plugins/test/slicelister"
)

var (
	expressionCount = flag.Int("tightfit.expressions", 2000, "random CEL expressions")
	selectorFile    = flag.String("tightfit.selectors", "testdata/selectors.tsv", "a table with a heading, and selectors in its first column")
	leastSure       = flag.Int("tightfit.sure", 30, "how many of these selectors must be sure for all devices")
)

// sample is a device with its driver.
type sample struct {
	driver string
	device resourceapi.Device
}

// compare fails unless each sure answer is upstream's. It returns our letters: t, f, e or ?.
func compare(t *testing.T, ask func([]any) (answer, string), expression string, samples []sample) string {
	objects := []any{deviceClass("c", expression)}
	var published []*resourceapi.ResourceSlice
	for i, each := range samples {
		published = append(published, &resourceapi.ResourceSlice{
			TypeMeta: typeOf("ResourceSlice"), ObjectMeta: metav1.ObjectMeta{Name: strconv.Itoa(i)},
			Spec: resourceapi.ResourceSliceSpec{
				Driver: each.driver, NodeName: ptr.To("n"), Devices: []resourceapi.Device{each.device},
				Pool: resourceapi.ResourcePool{Name: fmt.Sprintf("%03d", i), ResourceSliceCount: 1},
			},
		})
		objects = append(objects, published[i])
	}
	got, text := ask(objects)
	letters := got.Classes["c"]
	if len(letters) != len(samples) {
		t.Fatalf("%d answers for %d devices: %s", len(letters), len(samples), text)
	}
	if strings.Trim(letters, "?") == "" {
		return letters
	}
	compiled := cel.GetCompiler(cel.Features{EnableConsumableCapacity: true}).CompileCELExpression(expression, cel.Options{DisableCostEstimation: true})
	if compiled.Error != nil {
		t.Fatalf("%s\nis %s here, but upstream says: %v", expression, letters, compiled.Error)
	}
	listed, err := slicelister.New(&published).ListWithDeviceTaintRules()
	if err != nil {
		t.Fatal(err)
	}
	for i, slice := range listed {
		matches, _, err := compiled.DeviceMatches(t.Context(), counting.CELDevice(slice, 0))
		want := strconv.FormatBool(matches)[0]
		if err != nil {
			want = 'e'
		}
		if letters[i] != '?' && letters[i] != want {
			t.Fatalf("%s\nis %c for device %d, upstream says %c (%v)\n%s", expression, letters[i], i, want, err, text)
		}
	}
	return letters
}

var (
	entryPattern = regexp.MustCompile(`device\.(attributes|capacity)\[['"]([^'"/]+)['"]\](?:\.(\w+)|\[['"](\w+)['"]\])([^&|]*)`)
	textPattern  = regexp.MustCompile(`['"]([^'"]*)['"]`)
	intPattern   = regexp.MustCompile(`^\s*[<>=!]+\s*-?\d`)
	driverName   = regexp.MustCompile(`device\.driver == ['"]([^'"]+)`)
)

// samplesFor makes devices that have some of the entries that an expression names, of the types that it expects.
func samplesFor(r random, expression string) []sample {
	driver := "other.example.com"
	if found := driverName.FindStringSubmatch(expression); found != nil {
		driver = found[1]
	}
	samples := make([]sample, 40)
	for i := range samples {
		device := emptyDevice()
		device.AllowMultipleAllocations = ptr.To(r.oneIn(2))
		for _, entry := range entryPattern.FindAllStringSubmatch(expression, -1) {
			name, rest := resourceapi.QualifiedName(entry[2]+"/"+entry[3]+entry[4]), entry[5]
			switch literal := textPattern.FindStringSubmatch(rest); {
			case r.oneIn(8):
			case entry[1] == "capacity":
				device.Capacity[name] = resourceapi.DeviceCapacity{Value: resource.MustParse(pick(r, "8", "40", "4Gi", "64Gi", "2Ti"))}
			case strings.Contains(rest, "semver") || strings.Contains(rest, "major"):
				device.Attributes[name] = resourceapi.DeviceAttribute{VersionValue: ptr.To(pick(r, "0.9.0", "580.0.0", "580.0.0-rc.1", "600.1.2"))}
			case literal != nil:
				device.Attributes[name] = resourceapi.DeviceAttribute{StringValue: ptr.To(pick(r, literal[1], literal[1], literal[1]+"x", "NVIDIA A100"))}
			case intPattern.MatchString(rest):
				device.Attributes[name] = resourceapi.DeviceAttribute{IntValue: ptr.To(r.Int64N(4))}
			default:
				device.Attributes[name] = resourceapi.DeviceAttribute{BoolValue: ptr.To(r.oneIn(2))}
			}
		}
		// The answers come in the order of the drivers.
		samples[i] = sample{driver + strings.Repeat("x", i/35), device}
	}
	return samples
}

func emptyDevice() resourceapi.Device {
	return resourceapi.Device{
		Name:       "d",
		Attributes: map[resourceapi.QualifiedName]resourceapi.DeviceAttribute{},
		Capacity:   map[resourceapi.QualifiedName]resourceapi.DeviceCapacity{},
	}
}

func TestListedSelectorsEqualUpstream(t *testing.T) {
	table, err := os.ReadFile(*selectorFile)
	if err != nil {
		t.Fatal(err)
	}
	r, ask := newRandom(t), start(t)
	rows := strings.Split(strings.TrimSpace(string(table)), "\n")[1:]
	sure, all := 0, ""
	for _, row := range rows {
		expression, _, _ := strings.Cut(row, "\t")
		letters := compare(t, ask, expression, samplesFor(r, expression))
		if all += letters; strings.Contains(letters, "?") {
			t.Logf("not sure: %s", expression)
		} else {
			sure++
		}
	}
	t.Logf("%d of %d selectors are sure for all devices; %s", sure, len(rows), tally(t, all))
	if sure < *leastSure {
		t.Errorf("want at least %d", *leastSure)
	}
}

func TestRandomExpressionsEqualUpstream(t *testing.T) {
	r, ask := newRandom(t), start(t)
	var all strings.Builder
	for range *expressionCount {
		samples := make([]sample, 6)
		for i := range samples {
			samples[i] = sample{[]string{"a.io", "b.io"}[i/4], r.anyDevice()}
		}
		all.WriteString(compare(t, ask, r.damaged(r.condition(3)), samples))
	}
	t.Logf("%d expressions; %s", *expressionCount, tally(t, all.String()))
}

// tally fails if one of the sure answers never came.
func tally(t *testing.T, letters string) string {
	text := fmt.Sprintf("of %d evaluations", len(letters))
	for _, name := range []string{"true", "false", "error"} {
		count := strings.Count(letters, name[:1])
		if count == 0 {
			t.Errorf("no answer was %s", name)
		}
		text += fmt.Sprintf(" %.1f%% %s,", percent(count, len(letters)), name)
	}
	return text + fmt.Sprintf(" %.1f%% not sure", percent(strings.Count(letters, "?"), len(letters)))
}

func (r random) anyText() string {
	return pick(r, "", "a", "A", "ab", "a.b", "axb", "Ab-1", "a.io", "it's", "1.0.0", "é", "a\nb")
}

func (r random) anyVersion() string {
	return pick(r, "1.0.0", "1.0.0+b", "1.2.3", "1.10.0", "2.0.0", "1.0.0-1", "1.0.0-10", "1.0.0-2", "1.0.0-a", "1.0.0-a.1", "1.0.0-B")
}

func (r random) anyQuantity() string {
	return pick(r, "0", "1", "1000m", "1k", "1Ki", "1024", "1e3", "0.5Gi", "512Mi", "1.5", "8Ei", "1n")
}

// anyDevice has attributes whose names tell their types, but for "x".
func (r random) anyDevice() resourceapi.Device {
	device := emptyDevice()
	device.AllowMultipleAllocations = pick(r, nil, ptr.To(true), ptr.To(false))
	values := map[string]resourceapi.DeviceAttribute{
		"s": {StringValue: ptr.To(r.anyText())}, "i": {IntValue: ptr.To(r.Int64N(5) - 1)},
		"b": {BoolValue: ptr.To(r.oneIn(2))}, "v": {VersionValue: ptr.To(r.anyVersion())},
	}
	values["x"] = values[pick(r, "s", "i", "b", "v")]
	for _, domain := range []string{pick(r, "", "a.io/"), "c/"} {
		if r.oneIn(10) {
			continue
		}
		for _, id := range []string{"s", "i", "b", "v", "x"} {
			if !r.oneIn(8) {
				device.Attributes[resourceapi.QualifiedName(domain+id)] = values[id]
			}
		}
		device.Capacity[resourceapi.QualifiedName(domain+"q")] = resourceapi.DeviceCapacity{Value: resource.MustParse(r.anyQuantity())}
	}
	return device
}

func (r random) domain(of string) string {
	return "device." + of + pick(r, `["a.io"]`, `['a.io']`, `['c']`, `.c`, `.c`, `['b.io']`)
}

func (r random) entry(of, id string) string {
	if r.oneIn(12) {
		id = pick(r, "x", "x", "none")
	}
	return r.domain(of) + pick(r, "."+id, "."+id, "['"+id+"']")
}

// value returns an expression of the type s, i, v or q, and rarely of another.
func (r random) value(kind string) string {
	if r.oneIn(40) {
		kind = pick(r, "s", "i", "v", "q")
	}
	switch {
	case kind == "q" && r.oneIn(2):
		return r.entry("capacity", "q")
	case kind == "q":
		return "quantity('" + r.anyQuantity() + "')"
	case r.oneIn(2):
		return r.entry("attributes", kind)
	case kind == "v":
		return "semver('" + r.anyVersion() + "')"
	case kind == "s" && r.oneIn(3):
		return pick(r, "device.driver", r.value("s")+pick(r, ".lowerAscii()", ".upperAscii()"))
	case kind == "i" && r.oneIn(3):
		ordered := pick(r, "v", "q")
		return pick(r, r.value("v")+pick(r, ".major()", ".minor()", ".patch()"), r.value(ordered)+".compareTo("+r.value(ordered)+")")
	}
	return r.literal(kind)
}

func (r random) literal(kind string) string {
	if kind == "i" {
		return pick(r, "0", "1", "2", "-1", "- 1", "02", "9223372036854775807")
	}
	return pick(r, `""`, `'a'`, `"A"`, `'ab'`, `"b"`, `'a.io'`, `'it\'s'`, `"it's"`, `'Ab-1'`, `'\\'`)
}

func (r random) condition(depth int) string {
	if depth > 0 && r.oneIn(2) {
		a, b := r.condition(depth-1), r.condition(depth-1)
		return pick(r, a+" && "+b, a+" || "+b, "("+a+") && ("+b+")", "("+a+" || "+b+")", "!("+a+")",
			"("+a+") "+pick(r, "==", "!=")+" ("+b+")", a+" // or\n|| "+b)
	}
	kind := pick(r, "s", "i", "v", "q")
	switch r.IntN(9) {
	case 0, 1:
		return r.value(kind) + pick(r, " == ", "!=") + r.value(kind)
	case 2:
		return r.value("i") + pick(r, " < ", " <= ", ">", " >= ") + r.value("i")
	case 3:
		kind = pick(r, "v", "q")
		return r.value(kind) + pick(r, ".isLessThan(", ".isGreaterThan(") + r.value(kind) + ")"
	case 4:
		return r.value("s") + pick(r, ".startsWith(", ".endsWith(", ".contains(") + r.value("s") + ")"
	case 5:
		part := func() string { return pick(r, "", "a", "b", "A", ".", ".*", `\\.`, "-1") }
		return r.value("s") + ".matches('" + pick(r, "", "^") + part() + part() + part() + pick(r, "", "$") + "')"
	case 6:
		kind = pick(r, "s", "i")
		return r.value(kind) + " in [" + r.literal(kind) + pick(r, "", ", "+r.literal(kind)) + "]"
	case 7:
		of := pick(r, "attributes", "capacity")
		return pick(r, "has("+r.domain(of)+pick(r, ".s", ".q")+")", pick(r, "'s'", "'q'")+" in "+r.domain(of),
			pick(r, "'a.io'", "'c'", "'d'")+" in device."+of)
	}
	return pick(r, "", "!") + pick(r, "true", "false", "device.allowMultipleAllocations", r.entry("attributes", "b"), r.entry("attributes", "b"))
}

// damaged sometimes adds or drops a few characters, to find what only tightfit accepts.
func (r random) damaged(text string) string {
	if !r.oneIn(6) {
		return text
	}
	at := r.IntN(len(text))
	if r.oneIn(2) {
		return text[:at] + text[min(len(text), at+1+r.IntN(3)):]
	}
	return text[:at] + pick(r, " ", "(", ")", "!", "-", ".", "'", "''", "u", "r", "b", "0", "0x", "e", ",", "?", "*", "+", "|", "$", "^", " in ", "[]", `\`, "\n", "//", ".in", ".if") + text[at:]
}
