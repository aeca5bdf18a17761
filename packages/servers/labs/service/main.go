//go:build go1.27

// In the lab, the servers share one random generator. Here, a constant seed would give them all the same timeouts.
//go:debug randseednop=1

// This command is the service on top of a student's Raft. Like the lab's tester, it only uses the public API: it starts
// commands, reads applyCh and takes snapshots.
//
// It only compiles inside a lab checkout. See ../compiler, and build-lab.ts, which rewrites the import paths.
package main

import (
	"bytes"
	"encoding/json"
	"reflect"
	"runtime/debug"
	"slices"
	"strconv"
	"time"
	_ "time/tzdata" // There are no files to load a time zone from.

	"lab/barksim"
	"lab/barksim/hooks"
	raft "lab/raft"
)

// The options come from lab-scenario.ts.
var options struct {
	StartMillis       int64 // The Unix time at which the run starts.
	CallTimeoutMillis time.Duration
	PauseMillis       int64 // The average time between commands, or 0 for no commands.
	SnapshotInterval  int   // In commands, or 0 for no snapshots.
	SlackMillis       time.Duration
	FaultsEndMillis   int64
	Methods           []string // The RPCs that have a message type of their own.
}

// A server is the part of the API that is the same in every year.
type server interface {
	GetState() (int, bool)
	Start(command any) (int, int, bool)
	Snapshot(index int, snapshot []byte)
}

// This makes the compiler check the API, which serve only reaches through reflection.
func _() server { return raft.Make(nil, 0, nil, nil) }

func init() {
	if variablesAddress() != nil {
		warmUp()
	}
	debug.SetMaxStack(maxStackBytes)
	barksim.Run(serve)
}

func main() {}

// serve uses reflection because the lab's types have moved between packages over the years.
func serve(node barksim.Node) {
	reseed()
	check(json.Unmarshal(node.Options, &options))
	hooks.CountIteration = countIteration
	go allowSlack()

	makeRaft := reflect.ValueOf(raft.Make)
	persister, snapshot := openPersister(makeRaft.Type().In(2), node)
	me := slices.Index(node.Peers, node.Name)
	machine := newStateMachine(me)
	if len(snapshot) > 0 {
		machine.recover(snapshot)
	}
	network := connect(node.Peers)
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, makeRaft.Type().In(3).Elem()), 0)
	onReturn := watchMake()
	args := []reflect.Value{reflect.ValueOf(network.ends), reflect.ValueOf(me), persister, applyCh}
	rf := makeRaft.Call(args)[0].Interface().(server)
	onReturn()
	network.serve(rf)
	client := client{rf: rf, name: node.Name, promised: machine.promised}
	observe(rf, client.onElected)
	go client.run()
	for message := range applyCh.Seq() {
		machine.apply(rf, message)
	}
}

// allowSlack lets timers fire late, but only while there are faults. Afterward, a Raft that counts ticks must recover.
func allowSlack() {
	if remaining := options.FaultsEndMillis - elapsedMillis(); remaining > 0 {
		barksim.TimerSlack = options.SlackMillis * time.Millisecond
		time.Sleep(time.Duration(remaining) * time.Millisecond)
		barksim.TimerSlack = 0
	}
}

// isLeading is what GetState returned after the last event.
var isLeading bool

// observe exposes the student's view of the Raft state if there is one, and otherwise the term and role.
func observe(rf server, onElected func()) {
	// Reflection accepts any return type.
	viewer := reflect.ValueOf(rf).MethodByName("BarksimView")
	hasView := viewer.IsValid()
	if hasView && (viewer.Type().NumIn() != 0 || viewer.Type().NumOut() != 1) {
		panic("BarksimView has the wrong signature: expected BarksimView() interface{}")
	}
	watch := newWatchdog()
	var last []byte
	barksim.Observe(func() {
		var term int
		var isLeader bool
		var view any
		watch(func() {
			term, isLeader = rf.GetState()
			if hasView {
				view = viewer.Call(nil)[0].Interface()
			}
		})
		// A GetState that takes no lock would show a half-done change during a save, which takes no time in the lab.
		if savesInProgress > 0 {
			return
		}
		encoded := encodeRole(term, isLeader)
		if hasView {
			var err error
			encoded, err = json.Marshal(view)
			check(err)
		}
		if !bytes.Equal(encoded, last) {
			last = encoded
			barksim.Expose("raft", json.RawMessage(encoded))
		}
		if isLeader && !isLeading {
			go onElected()
		}
		isLeading = isLeader
	})
}

func encodeRole(term int, isLeader bool) []byte {
	role := "follower"
	if isLeader {
		role = "leader"
	}
	return []byte(`{"term":` + strconv.Itoa(term) + `,"role":"` + role + `"}`)
}

func elapsedMillis() int64 {
	return time.Now().UnixMilli() - options.StartMillis
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
