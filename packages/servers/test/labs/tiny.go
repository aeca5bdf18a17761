// Package raft isn't Raft at all: server 0 always leads. The variable MISTAKE picks what else it does.
package raft

import (
	"bytes"
	"encoding/gob"
	"encoding/json"
	"fmt"
	"math/rand"
	"os"
	"strings"
	"sync"
	"time"

	"6.5840/labrpc"
)

type Raft struct {
	mu        sync.Mutex
	me        int
	applyCh   chan ApplyMsg
	index     int
	persister *Persister
	counter
}

type counter struct{}

func (counter) Count(_ Fields, reply *Fields) { reply.Zero = 1 }

type Fields struct {
	Zero   int
	hidden int
	Any    interface{}
}

type NoOp struct{ Term int }

// Notify isn't an RPC, although it looks like one. gob can't encode its arguments.
func (rf *Raft) Notify(chan int, *sync.Mutex) {}

var mistake = os.Getenv("MISTAKE")

var (
	boots     int
	generator = rand.New(rand.NewSource(rand.Int63()))
)

func init() {
	if mistake == "remembers" {
		fmt.Println("init")
	}
	if mistake == "prepares" {
		time.Sleep(time.Minute)
		_, openError := os.Open("optional.conf")
		_, zoneError := time.LoadLocation("Asia/Shanghai")
		fmt.Println(os.IsNotExist(openError), zoneError)
	}
}

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg, _ ...int) *Raft {
	rf := &Raft{me: me, applyCh: applyCh, persister: persister}
	if persister.ReadSnapshot() != nil {
		rf.index = map[string]int{"wraps-snapshot": 1, "wraps-in-json": 1, "wraps-and-skips": 2}[mistake]
	}
	if mistake == "blocks" {
		applyCh <- ApplyMsg{}
	}
	// A node that restarts is healthy.
	if mistake == "deadlocks" && len(persister.ReadRaftState()) > 0 {
		return rf
	}
	go func() {
		time.Sleep(time.Second)
		switch mistake {
		case "panics":
			_ = peers[len(peers)]
		case "recurses":
			rf.recurse(0)
		case "deadlocks":
			persister.Save([]byte("x"), []byte("x"))
			rf.mu.Lock()
			applyCh <- <-make(chan ApplyMsg)
		case "spins":
			for rf.index <= len(peers)/2 {
			}
		case "jumps":
		again:
			goto again
		case "storms":
			for peers[me].Call("Raft.Echo", Fields{}, &Fields{}) || true {
			}
		case "misspells":
			peers[me].Call("Raft.Eco", Fields{}, &Fields{})
		case "misspells-service":
			peers[me].Call("raft.Echo", Fields{}, &Fields{})
		case "passes-pointer":
			peers[me].Call("Raft.Echo", &Fields{}, &Fields{})
		case "calls-embedded":
			var reply Fields
			peers[me].Call("Raft.Count", Fields{}, &reply)
			fmt.Println(reply.Zero)
		case "saves-twice":
			for _, text := range []string{"old", "new"} {
				persister.Save([]byte(text), []byte(text))
			}
		case "errs-twice":
			applyCh <- ApplyMsg{SnapshotValid: true}
			fallthrough
		case "skips-index":
			applyCh <- ApplyMsg{CommandValid: true, CommandIndex: 2}
		case "wraps-snapshot", "wraps-in-json", "wraps-and-skips":
			for index := rf.index + 1; index <= 3; index++ {
				applyCh <- ApplyMsg{CommandValid: true, Command: "n1a-99999", CommandIndex: index}
			}
		case "only-applies", "never-accepts":
			// The command's name says that it was started long after the faults.
			for index := 1; index <= 10; index++ {
				applyCh <- ApplyMsg{CommandValid: true, Command: "n1a-99999", CommandIndex: index}
			}
		case "repeats":
			for range [2]int{} {
				applyCh <- ApplyMsg{CommandValid: true, Command: "n1a-99999", CommandIndex: 1}
			}
		case "calls-with-lock":
			rf.mu.Lock()
			peers[(me+1)%len(peers)].Call("Raft.Lock", Fields{}, &Fields{})
			rf.mu.Unlock()
		case "compares-times":
			start := time.Now()
			isLater := time.Now().After(start)
			start = time.Now()
			time.Sleep(time.Millisecond)
			fmt.Println(isLater, time.Since(start) > time.Millisecond)
		case "seeds":
			rand.Seed(42)
			fmt.Println(rand.Int())
		case "remembers":
			boots++
			// Go assumes that new memory is zero, and it has to collect garbage to get through this.
			stale := 0
			for range 40 {
				block := make([]byte, 1<<20)
				stale += len(block) - bytes.Count(block, []byte{0})
				copy(block, "dirt")
			}
			fmt.Println(boots, stale, generator.Int(), rand.Int())
		case "invents-snapshot":
			applyCh <- ApplyMsg{SnapshotValid: true, Snapshot: []byte("oops")}
		case "logs":
			file, _ := os.Create("debug.log")
			fmt.Fprintln(file, "to a file")
			file.Sync()
			file.Stat()
			file.Close()
		case "calls":
			gob.Register(NoOp{})
			// Only the first message with a NoOp would describe it, and the second goes to another server.
			for at, value := range []interface{}{"text", NoOp{1}, NoOp{2}} {
				reply := Fields{Zero: 7}
				peers[at].Call("Raft.Echo", Fields{hidden: 1, Any: value}, &reply)
				fmt.Println(reply)
			}
		}
	}()
	return rf
}

func (rf *Raft) recurse(depth int) int { return 1 + rf.recurse(depth+1) }

func (rf *Raft) Echo(args Fields, reply *Fields) {
	*reply = args
}

func (rf *Raft) Lock(Fields, *Fields) {
	rf.GetState()
}

func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return 1, rf.me == 0 || mistake == "all-lead"
}

func (rf *Raft) Start(command interface{}) (int, int, bool) {
	if mistake == "applies-alone" {
		fmt.Println("first line\nlast line")
		rf.index++
		rf.applyCh <- ApplyMsg{CommandValid: true, Command: command, CommandIndex: rf.index}
		return rf.index, 1, rf.me == 0
	}
	if mistake == "counts-from-zero" {
		go func() { rf.applyCh <- ApplyMsg{CommandValid: true, Command: command} }()
		return 0, 1, rf.me == 0
	}
	if mistake == "miscounts" && rf.me == 0 {
		go func() { rf.applyCh <- ApplyMsg{CommandValid: true, Command: command, CommandIndex: 1} }()
		return 2, 1, true
	}
	return 1, 1, mistake == "always-accepts" || rf.me == 0 && mistake != "never-accepts"
}

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	if index == 1 && strings.HasPrefix(mistake, "wraps") {
		var wrapped bytes.Buffer
		var encoder interface{ Encode(interface{}) error } = gob.NewEncoder(&wrapped)
		if mistake == "wraps-in-json" {
			encoder = json.NewEncoder(&wrapped)
		}
		encoder.Encode(index)
		encoder.Encode(snapshot)
		rf.persister.Save([]byte("x"), wrapped.Bytes())
	}
}
