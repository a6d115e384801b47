// SPDX-License-Identifier: Apache-2.0

package preflight

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"unicode/utf8"

	"go.yaml.in/yaml/v3"
	configv1 "k8s.io/kube-scheduler/config/v1"
	"k8s.io/kubernetes/pkg/scheduler/apis/config/scheme"
	kjson "sigs.k8s.io/json"
	k8syaml "sigs.k8s.io/yaml"
)

// reader compares a text with the Go types that kube-scheduler decodes it into. Decoding itself stops at the
// first invalid value and does not report positions.
type reader struct {
	document document
	found    []finding
	// bad has the paths of invalid values. They are replaced by null in the document, so that the rest can be
	// checked.
	bad []string
}

func (r *reader) add(at *yaml.Node, path, format string, args ...any) {
	r.found = append(r.found, finding{at: r.document.at(at), field: path, message: fmt.Sprintf(format, args...)})
}

// refuse reports an invalid value and removes it from the document.
func (r *reader) refuse(node *yaml.Node, path, expected string) {
	r.add(node, path, "must be %s, got %s", expected, shown(node))
	r.bad = append(r.bad, path)
	*node = yaml.Node{Kind: yaml.ScalarNode, Tag: "!!null", Value: "null", Line: node.Line, Column: node.Column}
}

// configuration reads the root, which must have the right apiVersion and kind.
func (r *reader) configuration() {
	want := configv1.SchemeGroupVersion.WithKind("KubeSchedulerConfiguration")
	root := r.document.root
	if root.Kind != yaml.MappingNode {
		r.refuse(root, "", "a KubeSchedulerConfiguration")
		return
	}
	for name, value := range map[string]string{"apiVersion": want.GroupVersion().String(), "kind": want.Kind} {
		if node := child(root, name); node == nil {
			r.add(root, name, "must be %s, got nothing", value)
		} else if resolved(node).Value != value {
			r.refuse(node, name, value)
		}
	}
	if len(r.found) == 0 {
		r.value(root, reflect.TypeFor[configv1.KubeSchedulerConfiguration](), "")
	}
}

func (r *reader) value(node *yaml.Node, want reflect.Type, path string) {
	for want.Kind() == reflect.Pointer {
		want = want.Elem()
	}
	content := resolved(node)
	if content.Kind == yaml.ScalarNode && content.ShortTag() == "!!null" {
		return // treated as absent
	}
	switch {
	case readsItself(want):
		r.leaf(node, want, path)
	case want.Kind() == reflect.Struct:
		if content.Kind != yaml.MappingNode {
			r.refuse(node, path, "a mapping")
			return
		}
		r.fields(content, want, path)
	case want.Kind() == reflect.Slice && want.Elem().Kind() != reflect.Uint8:
		if content.Kind != yaml.SequenceNode {
			r.refuse(node, path, "a list")
			return
		}
		for i, item := range content.Content {
			r.value(item, want.Elem(), fmt.Sprintf("%s[%d]", path, i))
		}
	case want.Kind() == reflect.Map:
		if content.Kind != yaml.MappingNode {
			r.refuse(node, path, "a mapping")
			return
		}
		for i := 0; i+1 < len(content.Content); i += 2 {
			r.value(content.Content[i+1], want.Elem(), join(path, content.Content[i].Value))
		}
	default:
		r.leaf(node, want, path)
	}
}

// readsItself reports whether a type decodes JSON in its own way, such as durations and quantities.
func readsItself(want reflect.Type) bool {
	return reflect.PointerTo(want).Implements(reflect.TypeFor[interface{ UnmarshalJSON([]byte) error }]())
}

// leaf lets the decoder try one value.
func (r *reader) leaf(node *yaml.Node, want reflect.Type, path string) {
	text, err := asJSON(node)
	if err == nil {
		err = kjson.UnmarshalCaseSensitivePreserveInts(text, reflect.New(want).Interface())
	}
	if err != nil {
		r.refuse(node, path, describe(want))
	}
}

// asJSON converts one value as kube-scheduler converts the whole text.
func asJSON(node *yaml.Node) ([]byte, error) {
	text, err := yaml.Marshal(resolved(node))
	if err != nil {
		return nil, err
	}
	return k8syaml.YAMLToJSON(text)
}

func describe(want reflect.Type) string {
	switch want.Kind() {
	case reflect.Int32, reflect.Int64, reflect.Int:
		return fmt.Sprintf("an integer of %d bits", want.Bits())
	case reflect.Bool:
		return "true or false"
	case reflect.String:
		return "a string"
	}
	if want.Name() == "Duration" {
		return `a duration such as "15s"`
	}
	return "a " + strings.ToLower(want.Name())
}

// fields compares the keys of a mapping with the fields of a type.
func (r *reader) fields(mapping *yaml.Node, want reflect.Type, path string) {
	known := map[string]reflect.Type{}
	collect(want, known)
	if want == reflect.TypeFor[configv1.PluginConfig]() {
		known["args"] = argsOf(child(mapping, "name"))
	}
	seen := map[string]bool{}
	kept := mapping.Content[:0:0]
	for i := 0; i+1 < len(mapping.Content); i += 2 {
		key, value := mapping.Content[i], mapping.Content[i+1]
		field := join(path, key.Value)
		fieldType, ok := known[key.Value]
		switch {
		case key.Value == "<<": // a merge; the decoder handles it
		case !ok:
			r.add(key, field, "unknown field; known here: %s", strings.Join(sortedKeys(known), ", "))
			continue
		case seen[key.Value]:
			r.add(key, field, "is set twice")
			continue
		case fieldType != nil:
			r.value(value, fieldType, field)
		}
		seen[key.Value] = true
		kept = append(kept, key, value)
	}
	mapping.Content = kept
}

// collect maps the names that a type's fields have in a text to their types.
func collect(from reflect.Type, into map[string]reflect.Type) {
	for i := range from.NumField() {
		field := from.Field(i)
		name, options, _ := strings.Cut(field.Tag.Get("json"), ",")
		switch {
		case name == "-" || !field.IsExported() && !field.Anonymous:
		case name == "" && (field.Anonymous || strings.Contains(options, "inline")):
			collect(field.Type, into)
		default:
			into[cmp.Or(name, field.Name)] = field.Type
		}
	}
}

// argsOf is the type of a plugin's arguments; nil for a plugin that decodes them itself.
func argsOf(name *yaml.Node) reflect.Type {
	if name == nil {
		return nil
	}
	object, err := scheme.Scheme.New(configv1.SchemeGroupVersion.WithKind(resolved(name).Value + "Args"))
	if err != nil {
		return nil
	}
	return reflect.TypeOf(object)
}

// shown is a value for a message: short and in one line.
func shown(node *yaml.Node) string {
	node = resolved(node)
	switch node.Kind {
	case yaml.MappingNode:
		return "a mapping"
	case yaml.SequenceNode:
		return "a list"
	}
	text, err := asJSON(node)
	if err != nil {
		text = []byte(node.Value)
	}
	const most = 60
	if utf8.RuneCount(text) > most {
		return fmt.Sprintf("%.*s...", most, text)
	}
	return string(text)
}

func join(path, name string) string {
	if path == "" {
		return name
	}
	return path + "." + name
}

func sortedKeys(known map[string]reflect.Type) []string {
	names := make([]string, 0, len(known))
	for name := range known {
		names = append(names, name)
	}
	slices.Sort(names)
	return names
}
