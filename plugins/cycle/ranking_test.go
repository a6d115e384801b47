// SPDX-License-Identifier: Apache-2.0

package cycle

import (
	"encoding/json"
	"maps"
	"strings"
	"testing"

	"github.com/go-logr/logr/funcr"
	v1 "k8s.io/api/core/v1"
	"k8s.io/klog/v2"
	"k8s.io/klog/v2/textlogger"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"
)

// The log has the chosen node first, and kube-scheduler's own points for each node.
func TestRankingIsLogged(t *testing.T) {
	s, p, _ := searchScene(t, "")
	type line struct {
		Node                string
		Chosen              bool
		Rank, FeasibleNodes int
		Score               int64
		Points              map[string]int64
	}
	logged := func(verbosity int) (lines []line) {
		s.left(klog.NewContext(t.Context(), funcr.NewJSON(func(text string) {
			var one line
			if json.Unmarshal([]byte(text), &one) == nil && one.Rank > 0 {
				lines = append(lines, one)
			}
		}, funcr.Options{Verbosity: verbosity})), p)
		return lines
	}
	if lines := logged(9); len(lines) > 0 {
		t.Errorf("verbosity 9 logs %v", lines)
	}
	lines := logged(10)
	if len(lines) != 5 || lines[0].Node != "node-77" || !lines[0].Chosen || lines[1].Node != "node-101" || lines[1].Chosen || lines[0].FeasibleNodes != 170 {
		t.Fatalf("verbosity 10 logs %+v", lines)
	}
	profile, state := s.Profiles[v1.DefaultSchedulerName], framework.NewCycleState()
	profile.RunPreFilterPlugins(t.Context(), state, p)
	var nodes []fwk.NodeInfo
	for _, one := range lines {
		info, _ := profile.SnapshotSharedLister().NodeInfos().Get(one.Node)
		nodes = append(nodes, info)
	}
	answers, err := (&observer{decider: &decider{handle: profile}}).upstream(t.Context(), state, p, nodes)
	if err != nil {
		t.Fatal(err)
	}
	for i, one := range lines {
		want := map[string]int64{}
		for _, plugin := range answers[i].why.([]fwk.PluginScore) {
			if _, isLogged := one.Points[plugin.Name]; isLogged || plugin.Score != 0 {
				want[plugin.Name] = plugin.Score
			}
		}
		if !maps.Equal(one.Points, want) || one.Score != answers[i].total {
			t.Errorf("%+v, want %d from %v", one, answers[i].total, want)
		}
	}
}

func TestRankingAloneCanBeTurnedOn(t *testing.T) {
	s, p, _ := searchScene(t, "")
	var text strings.Builder
	config := textlogger.NewConfig(textlogger.Output(&text))
	if err := config.VModule().Set("ranking=10"); err != nil {
		t.Fatal(err)
	}
	s.left(klog.NewContext(t.Context(), textlogger.NewLogger(config)), p)
	if got := strings.Count(text.String(), "ranked a node"); got != loggedNodes {
		t.Errorf("the log has %d nodes: %s", got, &text)
	}
}
