//go:build go1.27

package main

// This file puts the student's persister on the simulated disk. As the lab promises, each save is atomic, and durable
// by the time it returns.

import (
	"bytes"
	"encoding/json"
	"sync"

	"lab/barksim"
)

type saved struct {
	State    []byte `json:"state"`
	Snapshot []byte `json:"snapshot"`
}

// opener is the method that build-lab.ts adds to the persister.
type opener[Persister any] interface {
	BarksimOpen(state, snapshot []byte, afterSave func(state, snapshot []byte)) *Persister
}

// savesInProgress counts the goroutines that are waiting for the disk.
var savesInProgress int

// openPersister returns a persister with the contents that survived the last crash, and their snapshot.
func openPersister[Persister any](node barksim.Node) (*Persister, []byte) {
	var current saved
	if len(node.Saved) > 0 {
		check(json.Unmarshal(node.Saved, &current))
	}
	if !node.IsDurable {
		barksim.Sync()
	}
	barksim.Expose("hasSavedSnapshot", len(current.Snapshot) > 0)
	waitUntilDurable := func() {}
	afterSave := func(state, snapshot []byte) {
		if !bytes.Equal(state, current.State) || !bytes.Equal(snapshot, current.Snapshot) {
			if hasSnapshot := len(snapshot) > 0; hasSnapshot != (len(current.Snapshot) > 0) {
				barksim.Expose("hasSavedSnapshot", hasSnapshot)
			}
			current = saved{bytes.Clone(state), bytes.Clone(snapshot)}
			barksim.Save(current)
			waitUntilDurable = sync.OnceFunc(barksim.Sync)
		}
		// Wait even if nothing changed, because another goroutine may have just saved the same contents.
		savesInProgress++
		waitUntilDurable()
		savesInProgress--
	}
	state, snapshot := bytes.Clone(current.State), bytes.Clone(current.Snapshot)
	return any(new(Persister)).(opener[Persister]).BarksimOpen(state, snapshot, afterSave), current.Snapshot
}
