//go:build go1.27

package main

// This file puts the student's persister on the simulated disk. As the lab promises, each save is atomic, and durable
// by the time it returns.

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"reflect"
	"sync"

	"lab/barksim"
	"lab/barksim/hooks"
)

type saved struct {
	State    []byte `json:"state"`
	Snapshot []byte `json:"snapshot"`
}

// hooked has the methods that ../compiler adds to the persister.
type hooked interface {
	// BarksimOpen returns a new persister, and pointers to its contents.
	BarksimOpen() (persister any, state, snapshot *[]byte)
	BarksimIsLocked() bool
}

// savesInProgress counts the goroutines that are waiting for the disk.
var savesInProgress int

// openPersister returns a persister with the contents that survived the last crash, and their snapshot.
func openPersister(pointerType reflect.Type, node barksim.Node) (reflect.Value, []byte) {
	var current saved
	if len(node.Saved) > 0 {
		check(json.Unmarshal(node.Saved, &current))
	}
	if !node.IsDurable {
		barksim.Sync()
	}
	barksim.Expose("hasSavedSnapshot", len(current.Snapshot) > 0)
	persister, state, snapshot := reflect.Zero(pointerType).Interface().(hooked).BarksimOpen()
	// A new persister holds nil, and some solutions test for that.
	*state = append([]byte(nil), current.State...)
	*snapshot = append([]byte(nil), current.Snapshot...)
	waitUntilDurable := func() {}
	hooks.AfterPersisterCall = func() {
		// One method has called another. The lab's tester would wait for the lock before it copied the contents.
		if persister.(hooked).BarksimIsLocked() {
			return
		}
		if !bytes.Equal(*state, current.State) || !bytes.Equal(*snapshot, current.Snapshot) {
			if hasSnapshot := len(*snapshot) > 0; hasSnapshot != (len(current.Snapshot) > 0) {
				barksim.Expose("hasSavedSnapshot", hasSnapshot)
			}
			current = saved{bytes.Clone(*state), bytes.Clone(*snapshot)}
			barksim.Save(current.marshal())
			waitUntilDurable = sync.OnceFunc(barksim.Sync)
		}
		// Wait even if nothing changed, because another goroutine may have just saved the same contents.
		savesInProgress++
		waitUntilDurable()
		savesInProgress--
	}
	return reflect.ValueOf(persister), current.Snapshot
}

// marshal is several times as fast as json.Marshal.
func (s saved) marshal() json.RawMessage {
	text := append(make([]byte, 0, 2*(len(s.State)+len(s.Snapshot))+32), `{"state":"`...)
	text = append(base64.StdEncoding.AppendEncode(text, s.State), `","snapshot":"`...)
	return append(base64.StdEncoding.AppendEncode(text, s.Snapshot), `"}`...)
}
