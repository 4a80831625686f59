// Replays the tour of lru.spec against HashiCorp's LRU cache.
package example

import (
	"encoding/json"
	"os"
	"path/filepath"
	"reflect"
	"testing"

	"github.com/hashicorp/golang-lru/simplelru"
)

const capacity = 2 // as in the spec's instance

// An option of ITF. Its tag is "Some" or "None".
type option struct {
	Tag   string
	Value any
}

// A state of the spec, with the step that has led to it.
type state struct {
	Action string `json:"mbt::actionTaken"`
	Picks  struct {
		Key, Value, Evicts option
		Result             struct{ Value option } // an argument that is an option itself
	} `json:"mbt::nondetPicks"`
	Keys []any
}

func TestTour(t *testing.T) {
	files, _ := filepath.Glob("testdata/*.itf.json")
	if len(files) == 0 {
		t.Fatal("first run: spectrace drive lru.spec --write-tour testdata")
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) { replay(t, file) })
	}
}

func replay(t *testing.T, file string) {
	var trace struct{ States []state }
	text, err := os.ReadFile(file)
	if err == nil {
		err = json.Unmarshal(text, &trace)
	}
	if err != nil {
		t.Fatal(err)
	}
	cache, _ := simplelru.NewLRU(capacity, nil)
	for i, s := range trace.States {
		expect := func(what string, got, want any) {
			if !reflect.DeepEqual(got, want) {
				t.Fatalf("step %d, %s: %s %v, not %v", i, s.Action, what, got, want)
			}
		}
		key := s.Picks.Key.Value
		switch s.Action {
		case "init":
		case "Add":
			expect("evicted is", cache.Add(key, s.Picks.Value.Value), s.Picks.Evicts.Value)
		case "Get":
			value, found := cache.Get(key)
			result := s.Picks.Result.Value
			expect("found is", found, result.Tag == "Some")
			if found {
				expect("the value is", value, result.Value)
			}
		case "Remove":
			cache.Remove(key)
		default:
			t.Fatalf("unknown action %s", s.Action)
		}
		expect("the keys are", cache.Keys(), s.Keys)
	}
}
