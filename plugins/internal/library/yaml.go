// SPDX-License-Identifier: Apache-2.0

//go:build !tightfit_archive

package library

// #include "events.h"
import "C"

import (
	"regexp"
	"strconv"
	"strings"

	yamlv2 "go.yaml.in/yaml/v2"
	"go.yaml.in/yaml/v3"
)

var (
	// Both parsers tell the line of an error only in its message.
	errorPrefix    = regexp.MustCompile(`^yaml: (?:line (\d+): )?`)
	structureError = regexp.MustCompile(`^did not find expected (key|node content|'-' indicator|',' or|<document)|^found undefined tag`)

	documentMark = regexp.MustCompile(`[\r\n](?:---|\.\.\.)(?:\s|$)`)
	// This also matches within strings, which does no harm: only comments that silence a warning are read.
	comment        = regexp.MustCompile(`(?:^\x{FEFF}?|\s)(#[^\r\n]*)`)
	closingBracket = regexp.MustCompile(`^[\[{]?(?:[\s,]|#[^\r\n]*[\r\n])*[\]}]`)
	quotedScalar   = regexp.MustCompile(`(?s)^(?:"(?:[^"\\]|\\.)*"|'(?:[^']|'')*')`)
	bareTag        = regexp.MustCompile(`^(?:&\S+\s+)?!`)
)

// onlyParsed keeps the parser from decoding any value.
type onlyParsed struct{}

func (onlyParsed) UnmarshalYAML(func(any) error) error { return nil }

// firstDocument ignores a mistake at the start of the next document, which only this version of the parser reads ahead to.
func firstDocument(text string, document *yaml.Node) error {
	err := yaml.Unmarshal([]byte(text), document)
	if err == nil {
		return nil
	}
	// The first mark may open the document.
	for _, mark := range documentMark.FindAllStringIndex(text, 2) {
		if yaml.Unmarshal([]byte(text[:mark[0]+1]), document) == nil && len(document.Content) > 0 {
			return nil
		}
	}
	return err
}

// parseYAML lets kube-scheduler's own parser judge the syntax. Only the later version of it tells positions.
func parseYAML(text string, b *builder) {
	w := newWalker(text, b)
	var document yaml.Node
	err := yamlv2.Unmarshal([]byte(text), &onlyParsed{})
	if err == nil {
		err = firstDocument(text, &document)
	}
	if err != nil {
		message, line := err.Error(), 1
		if parts := errorPrefix.FindStringSubmatch(message); parts != nil {
			message = message[len(parts[0]):]
			line, _ = strconv.Atoi(parts[1])
			// The parser counts from 0 in errors of the structure, and from 1 in errors of a token.
			if structureError.MatchString(message) {
				line++
			}
		}
		b.fail(w.offset(&yaml.Node{Line: line, Column: 1}), "not YAML: "+message)
		return
	}
	if len(document.Content) == 0 {
		b.add(event{kind: C.kGoPlainScalar})
		return
	}
	root := document.Content[0]
	begin, end := w.offset(root), len(text)
	if mark := documentMark.FindStringIndex(text[begin:]); mark != nil {
		end = begin + mark[0] + 1
	}
	w.walk(root, end)
	b.add(event{kind: C.kGoDocumentEnd, end: end})
	for _, at := range comment.FindAllStringSubmatchIndex(text[:end], -1) {
		b.add(event{kind: C.kGoComment, begin: at[2], end: at[3]})
	}
}

// walker turns the parser's tree into events, and its lines and characters into bytes.
type walker struct {
	*builder
	text       string
	characters []int // the offset of each character, and of the end
	lines      []int // the index of each line's first character
}

func newWalker(text string, b *builder) *walker {
	w := &walker{builder: b, text: text, lines: []int{0}}
	for at, character := range text {
		if at == 0 && character == '\uFEFF' {
			continue
		}
		w.characters = append(w.characters, at)
		if strings.ContainsRune("\n\r\u0085\u2028\u2029", character) && !strings.HasPrefix(text[at:], "\r\n") {
			w.lines = append(w.lines, len(w.characters))
		}
	}
	w.characters = append(w.characters, len(text))
	return w
}

func (w *walker) offset(node *yaml.Node) int {
	if node.Line > len(w.lines) {
		return len(w.text)
	}
	return w.characters[min(w.lines[max(node.Line-1, 0)]+node.Column-1, len(w.characters)-1)]
}

// walk returns where the node ends. The parser does not tell that, so it may return next, where the next node begins.
func (w *walker) walk(node *yaml.Node, next int) (end int) {
	begin := w.offset(node)
	end = max(next, begin)
	e := event{kind: C.kGoList, begin: begin, anchor: node.Anchor}
	switch {
	case w.stopped:
		return end
	case node.Kind == yaml.ScalarNode:
		return w.scalar(node, begin, end)
	case node.Kind == yaml.AliasNode:
		w.add(event{kind: C.kGoAlias, begin: begin, anchor: node.Value})
		return min(begin+1+len(node.Value), end)
	case node.Kind == yaml.MappingNode:
		e.kind = C.kGoMap
	}
	w.add(e)
	last := begin
	for i, child := range node.Content {
		if next = end; i+1 < len(node.Content) {
			next = w.offset(node.Content[i+1])
		}
		last = w.walk(child, next)
	}
	if node.Style&yaml.FlowStyle == 0 {
		end = max(last, begin)
	} else if bracket := closingBracket.FindStringIndex(w.text[min(last, end):end]); bracket != nil {
		end = last + bracket[1]
	}
	w.add(event{kind: C.kGoEnd, end: end})
	return end
}

func (w *walker) scalar(node *yaml.Node, begin, next int) (end int) {
	e := event{kind: C.kGoOtherScalar, begin: begin, end: next, anchor: node.Anchor, value: node.Value}
	source := w.text[begin:next]
	switch {
	case node.Style&yaml.TaggedStyle != 0:
		e.tag = node.LongTag()
	case bareTag.MatchString(source): // The parser drops this tag.
		e.kind, e.tag = C.kGoPlainScalar, "!"
	case node.Style == 0:
		e.kind = C.kGoPlainScalar
		if strings.HasPrefix(source, node.Value) {
			e.end = begin + len(node.Value)
		}
	default:
		if quoted := quotedScalar.FindString(source); quoted != "" {
			e.end = begin + len(quoted)
		}
	}
	w.add(e)
	return e.end
}
