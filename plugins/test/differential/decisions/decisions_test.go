// SPDX-License-Identifier: Apache-2.0

// Package decisions compares whole scheduling decisions of the library with those of upstream's
// scheduler in the same process, over random clusters, configurations and pods.
package decisions

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"tightfit.dev/plugins/test/built"
	"tightfit.dev/plugins/test/differential/decisions/decision"
	"tightfit.dev/plugins/test/differential/decisions/engine"
	"tightfit.dev/plugins/test/differential/decisions/randomscene"
	"tightfit.dev/plugins/test/differential/decisions/scene"
	"tightfit.dev/plugins/test/differential/decisions/upstream"
	"tightfit.dev/plugins/test/long"
)

var (
	budget   = flag.Int("tightfit.decisions", 12_000, "decisions to compare, at least")
	seedFlag = flag.Uint64("tightfit.seed", 1, "seed of the first random scene, each further one has the next; 0 takes the clock")
	nodes    = flag.Int("tightfit.nodes", 0, "nodes of each scene; 0 leaves them to chance")
)

// decide returns the decisions for a scene that are compared with upstream's.
type decide func(*scene.Scene) ([]decision.Decision, error)

func TestDecisionsEqualUpstream(t *testing.T) {
	long.Test(t)
	upstream.Set(t, false)
	opened, err := engine.Open(built.Decisions(t))
	if err != nil {
		t.Fatal(err)
	}
	seed := *seedFlag
	if seed == 0 {
		seed = uint64(time.Now().UnixNano())
	}
	t.Logf("reproduce with -args -tightfit.seed=%d", seed)
	var seen coverage
	var scenes atomic.Uint64
	var workers sync.WaitGroup
	for range runtime.GOMAXPROCS(0) {
		workers.Go(func() {
			for seen.total() < *budget && !t.Failed() {
				one := seed + scenes.Add(1) - 1
				s := randomscene.New(one, *nodes)
				answer, difference, err := compareWithAll(t, one, s, opened.Decide)
				switch {
				case errors.Is(err, upstream.ErrRefused):
					seen.add(refused)
				case err != nil:
					t.Errorf("-tightfit.seed=%d: %v", one, err)
				case difference != "":
					t.Errorf("-tightfit.seed=%d -tightfit.decisions=1: %s", one, difference)
					t.Log(reduced(s, opened.Decide, difference))
				default:
					seen.count(s, answer)
				}
			}
		})
	}
	workers.Wait()
	t.Logf("%d decisions compared, 0 differences, in %d scenes\n%s", seen.total(), scenes.Load(), &seen)
	if missing := seen.missing(); *budget >= 12_000 && len(missing) > 0 {
		t.Errorf("no decision with: %q", missing)
	}
}

// compare returns the first difference from upstream's answer.
func compare(s *scene.Scene, ours decide) (*upstream.Answer, string, error) {
	want, err := upstream.Decide(s)
	if err != nil {
		return nil, "", err
	}
	got, err := ours(s)
	if err != nil {
		return nil, fmt.Sprintf("no answer: %v", err), nil
	}
	for i, want := range want.Decisions {
		if i == len(got) {
			return nil, fmt.Sprintf("%d decisions, the next is about %s", len(got), want.Pod), nil
		}
		if difference := decision.Difference(got[i], want); difference != "" {
			return nil, fmt.Sprintf("decision %d, %s", i+1, difference), nil
		}
	}
	if extra := len(got) - len(want.Decisions); extra > 0 && !want.Random {
		return nil, fmt.Sprintf("%d decisions too many", extra), nil
	}
	return want, "", nil
}

// mostAnswers is how often upstream is asked before an answer of ours counts as a difference.
const mostAnswers = 20

// compareWithAll is compare for scenes in which upstream's answer may depend on the order of a Go map. Ours must be one
// of those that it gives.
func compareWithAll(t *testing.T, seed uint64, s *scene.Scene, ours decide) (answer *upstream.Answer, difference string, err error) {
	got := sync.OnceValues(func() ([]decision.Decision, error) { return ours(s) })
	for try := range mostAnswers {
		before := difference
		answer, difference, err = compare(s, func(*scene.Scene) ([]decision.Decision, error) { return got() })
		if err != nil || difference == "" {
			if try > 0 {
				t.Logf("-tightfit.seed=%d: upstream has several answers: %s", seed, before)
			}
			break
		}
	}
	return answer, difference, err
}

var kindOfLine = regexp.MustCompile(`refused|nominated|is feasible,|victims|preempted|next start|message|$`)

// aspect returns what a difference is about: the kind of line, and the plugin whose score it is. A scene that is
// made smaller must still show the same one.
func aspect(difference string) string {
	kind := kindOfLine.FindString(difference)
	if _, lines, found := strings.Cut(difference, "\ngot "); found {
		got, want, _ := strings.Cut(lines, "\nwant ")
		ours, theirs := strings.Split(got, ", "), strings.Split(want, ", ")
		for i := range min(len(ours), len(theirs)) {
			if ours[i] != theirs[i] && i > 0 {
				a, _, _ := strings.Cut(ours[i], " ")
				b, _, _ := strings.Cut(theirs[i], " ")
				return kind + a + b
			}
		}
	}
	return kind
}

// mostReduction bounds the time for making a scene smaller. Some have thousands of fields that all matter.
const mostReduction = 2 * time.Minute

// reduced writes files with which the command line can reproduce a difference, and returns their content.
func reduced(s *scene.Scene, ours decide, found string) string {
	end := time.Now().Add(mostReduction)
	small, err := scene.Reduce(s, func(s *scene.Scene) bool {
		if time.Now().After(end) {
			return false
		}
		_, difference, err := compare(s, ours)
		return err == nil && difference != "" && aspect(difference) == aspect(found)
	})
	if err != nil {
		return err.Error()
	}
	_, difference, err := compare(small, ours)
	folder, ioErr := os.MkdirTemp("", "tightfit-difference-")
	if err := errors.Join(err, ioErr, small.Write(folder)); err != nil {
		return err.Error()
	}
	return fmt.Sprintf("reduced to %s:\n%s\n%s", filepath.Join(folder, "*"), difference, small)
}
