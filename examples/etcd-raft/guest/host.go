// Command guest is a replicated key-value store built on etcd/raft. It runs in barksim as a WebAssembly node.
//
// This file is the interface to the simulator: events come in, and effects go out, both as JSON.
package main

import (
	"encoding/json"
	"time"
	"unsafe"
)

// An event is the input of one step. Kind says which other fields are set.
type event struct {
	Kind string `json:"event"`

	// start
	Node    string   `json:"node"`
	Peers   []string `json:"peers"`
	Options options  `json:"options"`
	Records []record `json:"records"`

	// message
	From    string  `json:"from"`
	Message message `json:"message"`
}

// An effect is one output of a step. Kind says which other fields are set.
type effect struct {
	Kind        string   `json:"effect"`
	To          string   `json:"to,omitzero"`
	Message     *message `json:"message,omitzero"`
	Name        string   `json:"name,omitzero"`
	AfterMicros int64    `json:"afterMicros,omitzero"`
	Record      *record  `json:"record,omitzero"`
	Value       any      `json:"value,omitzero"`
	Keep        *uint64  `json:"keep,omitzero"`
	Items       any      `json:"items,omitzero"`
}

var (
	input   []byte
	current *server
)

// main never runs, because the module is a library.
func main() {}

// inbox allocates the buffer that the host writes the next event into.
//
//go:wasmexport inbox
func inbox(size int32) unsafe.Pointer {
	input = make([]byte, size)
	return unsafe.Pointer(unsafe.SliceData(input))
}

// step handles the event in the inbox.
//
//go:wasmexport step
func step() {
	var e event
	check(json.Unmarshal(input, &e))
	switch e.Kind {
	case "start":
		current = startServer(e.Node, e.Peers, e.Options, e.Records)
	case "timer":
		current.tick()
	case "message":
		current.receive(e.From, e.Message)
	case "synced":
		current.synced()
	}
	current.handleReadies()
}

//go:wasmimport barksim emit
func emitBytes(data unsafe.Pointer, size int32)

func emit(e effect) {
	data, err := json.Marshal(e)
	check(err)
	emitBytes(unsafe.Pointer(unsafe.SliceData(data)), int32(len(data)))
}

func send(to string, m message) {
	emit(effect{Kind: "send", To: to, Message: &m})
}

func setTimer(name string, delay time.Duration) {
	emit(effect{Kind: "timer", Name: name, AfterMicros: delay.Microseconds()})
}

func appendRecord(r record) {
	emit(effect{Kind: "append", Record: &r})
}

func syncRecords() {
	emit(effect{Kind: "sync"})
}

func expose(name string, value any) {
	emit(effect{Kind: "expose", Name: name, Value: value})
}

// splice replaces all but the first keep items of an exposed list.
func splice(name string, keep uint64, items any) {
	emit(effect{Kind: "splice", Name: name, Keep: &keep, Items: items})
}

// check turns an unexpected error into a panic, which barksim reports.
func check(err error) {
	if err != nil {
		panic(err)
	}
}
