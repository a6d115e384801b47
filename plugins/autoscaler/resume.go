// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"time"

	"tightfit.dev/plugins/internal/desk"
)

// longestMemory is the longest stabilization window that an autoscaler can have. What is older counts for nothing.
const longestMemory = time.Hour

// decidedLine is what a line of a record has besides the inputs of the sync.
type decidedLine struct {
	Autoscaler string
	AtMs       int64
	Written    *struct {
		AtMs  int64
		Error string
	}
}

// again decides again on a line of a record.
func (recorded *decidedLine) again(of *desk.Autoscaler, text []byte) error {
	rescale, err := of.Decide(text, time.UnixMilli(recorded.AtMs))
	if err != nil || !rescale || recorded.Written == nil {
		return err
	}
	var problem error
	if recorded.Written.Error != "" {
		problem = errors.New(recorded.Written.Error)
	}
	return of.Scaled(time.UnixMilli(recorded.Written.AtMs), problem)
}

// resume gives the syncer the memory that the controller had at the end of a record. A file that does not exist has
// none, and a last line that is cut off does not count.
func resume(syncer *Syncer, path string) error {
	file, err := os.Open(path)
	if errors.Is(err, os.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}
	defer file.Close()
	autoscalers := map[string]*desk.Autoscaler{}
	latest := map[string]time.Time{}
	defer func() {
		for _, of := range autoscalers {
			of.Close()
		}
	}()
	for lines, number := json.NewDecoder(file), 1; ; number++ {
		var text json.RawMessage
		var recorded decidedLine
		err := lines.Decode(&text)
		if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
			break
		} else if err == nil {
			err = json.Unmarshal(text, &recorded)
		}
		if err != nil {
			return fmt.Errorf("%s: entry %d: %w", path, number, err)
		}
		of := autoscalers[recorded.Autoscaler]
		if of == nil {
			if of, err = desk.New(syncer.Settings); err != nil {
				return err
			}
			autoscalers[recorded.Autoscaler] = of
		}
		if err := recorded.again(of, text); err != nil {
			return fmt.Errorf("%s: entry %d: %w", path, number, err)
		}
		latest[recorded.Autoscaler] = time.UnixMilli(recorded.AtMs)
	}
	for name, of := range autoscalers {
		if time.Since(latest[name]) > longestMemory {
			continue
		}
		memory, err := of.Memory()
		if err != nil {
			return err
		}
		resumed, err := syncer.state(name)
		if err != nil {
			return err
		}
		resumed.memory, resumed.takesOver = append([]byte(nil), memory...), true
	}
	return nil
}

// withRecommendation adds a recommendation to a memory. A controller without a memory begins with the current size,
// which holds for one stabilization window. One that takes over needs the same, however young its memory is: the
// previous leader may have recommended that size a moment ago.
func withRecommendation(memory []byte, replicas int32, at time.Time) ([]byte, error) {
	lists := map[string][][2]int64{}
	if err := json.Unmarshal(memory, &lists); err != nil {
		return nil, err
	}
	lists["recommendations"] = append(lists["recommendations"], [2]int64{int64(replicas), at.UnixMilli()})
	return json.Marshal(lists)
}
