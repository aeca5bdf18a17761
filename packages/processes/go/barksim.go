//go:build go1.27

// Package barksim runs ordinary Go code as a WebAssembly node. Goroutines, channels, locks, timers and random numbers
// work as usual, and the seed determines all of them. Use this package for the network and the disk.
//
// Build with GOOS=wasip1 GOARCH=wasm go build -buildmode=c-shared. The result is a library, so main never runs: call
// Run from an init function instead.
package barksim

import (
	"encoding/json"
	"time"
)

// A Node describes one boot of the program.
type Node struct {
	Name    string            `json:"node"`
	Peers   []string          // The names of all nodes in the group, including this one.
	Options json.RawMessage   // The options passed to wasmNode.
	Records []json.RawMessage // The records that survived from earlier calls to Append.
	Saved   json.RawMessage   // The last surviving value from Save. Empty if there is none.

	// After a kill, Records and Saved may only be in the page cache. Unless this is true, Sync before relying on them.
	IsDurable bool
}

// A Message is a JSON object from another node.
type Message struct {
	From string
	JSON json.RawMessage
}

// Messages delivers the incoming messages in order. They queue up until they are received.
var Messages <-chan Message = messages

// TimerSlack lets timers fire up to twice this late while the node is only polling, which saves most of a polling
// program's events. It slows down any program that measures time by counting ticks.
var TimerSlack time.Duration

// Run registers start, which each boot calls in a new goroutine.
func Run(start func(Node)) {
	onStart = start
}

// Observe calls expose whenever the other goroutines have handled an event, unless that was a timer without any
// effect, and at least once a second. It may block, for example on a lock. Calls never overlap.
func Observe(expose func()) {
	changes = make(chan struct{}, 1)
	go func() {
		for {
			expose()
			<-changes
		}
	}()
	go func() {
		for range time.Tick(time.Second) {
			wakeObserver()
		}
	}()
}

// Send sends a message, which must marshal to a JSON object with a "type" field. It may be lost.
func Send(to string, message any) {
	emit("send", field{"to", to}, field{"message", message})
}

// Append adds a record to the disk. A power loss can remove it until Sync returns.
func Append(record any) {
	emit("append", field{"record", record})
}

// Save atomically replaces the saved value. A power loss can bring back an earlier one until Sync returns.
func Save(value any) {
	emit("save", field{"value", value})
}

// Sync blocks until everything that has been appended or saved is durable.
func Sync() {
	done := make(chan struct{})
	syncs = append(syncs, done)
	emit("sync")
	<-done
}

// Expose shows a value to checks and the debugger, as state.exposed[name].
func Expose(name string, value any) {
	emit("expose", field{"name", name}, field{"value", value})
}

// Splice replaces all but the first keep items of an exposed list.
func Splice[Item any](name string, keep int, items []Item) {
	emit("splice", field{"name", name}, field{"keep", keep}, field{"items", append([]Item{}, items...)})
}

// Warn reports something suspicious without failing the run. A campaign shows one warning for each name.
func Warn(name, text string) {
	emit("warn", field{"name", name}, field{"text", text})
}
