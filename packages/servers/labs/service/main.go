//go:build go1.27

// This command is the service on top of a student's Raft. Like the lab's tester, it only uses the public API: it starts
// commands, reads applyCh and takes snapshots.
//
// It only compiles inside a lab checkout. See build-lab.ts, which also rewrites the import paths.
package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"lab/barksim"
	"lab/labrpc"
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
	AsksToInstall     bool // Whether the lab's tester calls CondInstallSnapshot.
}

const maxFinalPauseMillis = 200

// A server is the part of the API that is the same in every year.
type server interface {
	GetState() (int, bool)
	Start(command any) (int, int, bool)
	Snapshot(index int, snapshot []byte)
}

func init() {
	barksim.Run(func(node barksim.Node) { serve(node, raft.Make) })
}

func main() {}

// serve is generic because the lab's types have moved between packages over the years.
func serve[Persister, ApplyMsg any, Raft server](
	node barksim.Node,
	makeRaft func([]*labrpc.ClientEnd, int, *Persister, chan ApplyMsg) Raft,
) {
	check(json.Unmarshal(node.Options, &options))
	raft.BarksimCountIteration = countIteration
	go allowSlack()

	persister, snapshot := openPersister[Persister](node)
	me := slices.Index(node.Peers, node.Name)
	machine := newStateMachine(me)
	if len(snapshot) > 0 {
		machine.restore(snapshot)
	}
	network := connect(node.Peers)
	applyCh := make(chan ApplyMsg)
	rf := makeRaft(network.ends, me, persister, applyCh)
	network.serve(rf)
	observe(rf)
	if options.PauseMillis > 0 {
		go startCommands(rf, node.Name, machine)
	}
	for message := range applyCh {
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

// startCommands calls Start at random times, whether or not this server leads. A command such as "n2a-1500" names the
// server, the position in a burst, and the millisecond of the run.
func startCommands(rf server, name string, machine *stateMachine) {
	for {
		// The run ends once a command from after the faults is applied, so don't keep it waiting.
		longest := max(options.FaultsEndMillis-elapsedMillis(), 0) + 1 + rand.Int64N(maxFinalPauseMillis)
		time.Sleep(time.Duration(min(1+rand.Int64N(2*options.PauseMillis), longest)) * time.Millisecond)
		for _, letter := range "abc"[:max(1, rand.IntN(8)-4)] {
			command := fmt.Sprintf("%s%c-%d", name, letter, elapsedMillis())
			if index, _, isLeader := rf.Start(command); isLeader {
				machine.promised[command] = index
			}
		}
	}
}

// observe exposes the student's view of the Raft state if there is one, and otherwise the term and role.
func observe(rf server) {
	view := func() any {
		term, isLeader := rf.GetState()
		role := "follower"
		if isLeader {
			role = "leader"
		}
		return struct {
			Term int    `json:"term"`
			Role string `json:"role"`
		}{term, role}
	}
	if viewer, ok := rf.(interface{ BarksimView() any }); ok {
		view = viewer.BarksimView
	}
	barksim.Expose("blockedAt", nil)
	var last []byte
	barksim.Observe(func() {
		encoded, err := json.Marshal(callWatched(view))
		check(err)
		// A GetState that takes no lock would show a half-done change during a save, which takes no time in the lab.
		if savesInProgress == 0 && !bytes.Equal(encoded, last) {
			last = encoded
			barksim.Expose("raft", json.RawMessage(encoded))
		}
	})
}

func elapsedMillis() int64 {
	return time.Now().UnixMilli() - options.StartMillis
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
