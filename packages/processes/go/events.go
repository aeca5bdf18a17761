//go:build go1.27

package barksim

// This file exchanges events and effects with the simulator. After each event, it lets all goroutines run until they
// block, and then asks to be woken up when Go's next timer is due.

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"math/rand/v2"
	"os"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"time"
	"unsafe"
)

// Without a minimum, a loop that sleeps for nanoseconds would cost a million events per second.
const minPollingDelay = time.Millisecond

var (
	onStart  func(Node)
	messages = make(chan Message)
	changes  chan struct{}   // Wakes up the goroutine that Observe starts.
	syncs    []chan struct{} // One for each sync in progress, oldest first.

	input, output []byte // Reused for each event and each effect.

	hasEffect bool      // Whether the current event has led to an effect.
	wakeup    time.Time // When the Go timer that barksim is waiting for is due.

	// Reading this file blocks until Go's scheduler has nothing else to do.
	idleFile = os.NewFile(3, "idle")
)

// runsGoroutines tells barksim that the module uses this package.
//
//go:wasmexport runs_goroutines
func runsGoroutines() {}

//go:wasmexport inbox
func inbox(size int32) unsafe.Pointer {
	input = slices.Grow(input[:0], int(size))[:size]
	return unsafe.Pointer(unsafe.SliceData(input))
}

//go:wasmexport step
func step() {
	hasEffect = false
	isTimer := dispatch()
	delay := waitUntilIdle()
	isPolling := isTimer && !hasEffect
	if !isPolling && wakeObserver() {
		delay = waitUntilIdle()
	}
	due := time.Now().Add(delay)
	if delay < 0 || due.Equal(wakeup) {
		return
	}
	wakeup = due
	if isPolling {
		if delay < TimerSlack {
			delay += rand.N(2 * TimerSlack)
		}
		delay = max(delay, minPollingDelay)
	}
	// A real sleep always takes longer than requested, and programs that compare times count on that.
	micros := delay.Microseconds() + 1
	emit("timer", field{"name", "wakeup"}, field{"afterMicros", int(micros)})
}

// wakeObserver returns false if there is no observer, or if it already has a change to look at.
func wakeObserver() bool {
	select {
	case changes <- struct{}{}:
		return true
	default:
		return false
	}
}

// dispatch passes the event in the inbox to the goroutines. It reports whether the event is a timer.
func dispatch() bool {
	// Decoding JSON is slow, so the frequent events rely on the documented order of their fields.
	kind, rest, _ := bytes.Cut(input[len(`{"event":"`):], []byte(`"`))
	switch string(kind) {
	case "start":
		start()
	case "message":
		from, message, _ := bytes.Cut(rest[len(`,"from":"`):len(rest)-1], []byte(`","message":`))
		deliver(Message{string(from), bytes.Clone(message)})
	case "synced":
		close(syncs[0])
		syncs = syncs[1:]
	case "timer":
		wakeup = time.Time{}
		return true
	}
	return false
}

// deliver only needs a goroutine if no receiver is waiting.
func deliver(message Message) {
	select {
	case messages <- message:
	default:
		go func() { messages <- message }()
	}
}

func start() {
	if onStart == nil {
		panic("nothing to run: call barksim.Run from an init function, because main never runs")
	}
	var node Node
	check(json.Unmarshal(input, &node))
	// A node only lives for one run, so trade memory for speed.
	debug.SetGCPercent(400)
	go onStart(node)
}

// waitUntilIdle lets the other goroutines run. It returns the time until the next timer, or -1 if there is none.
func waitUntilIdle() time.Duration {
	var nanos [8]byte
	_, err := idleFile.Read(nanos[:])
	check(err)
	return time.Duration(binary.LittleEndian.Uint64(nanos[:]))
}

type field struct {
	name  string
	value any
}

//go:wasmimport barksim emit
func emitBytes(data unsafe.Pointer, size int32)

func emit(effect string, fields ...field) {
	// Take the buffer, because a value's MarshalJSON method may block.
	text := append(append(append(output[:0], `{"effect":"`...), effect...), '"')
	output = nil
	for _, each := range fields {
		text = append(append(append(text, `,"`...), each.name...), `":`...)
		text = appendJSON(text, each.value)
	}
	text = append(text, '}')
	hasEffect = true
	emitBytes(unsafe.Pointer(unsafe.SliceData(text)), int32(len(text)))
	output = text
}

func appendJSON(text []byte, value any) []byte {
	switch value := value.(type) {
	case json.RawMessage:
		return append(text, value...)
	case string:
		// Most strings are names, and json.Marshal is slow.
		if !strings.ContainsFunc(value, func(r rune) bool { return r < ' ' || r > '~' || r == '"' || r == '\\' }) {
			return append(append(append(text, '"'), value...), '"')
		}
	case bool:
		return strconv.AppendBool(text, value)
	case int:
		return strconv.AppendInt(text, int64(value), 10)
	}
	encoded, err := json.Marshal(value)
	check(err)
	return append(text, encoded...)
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
