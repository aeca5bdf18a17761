// Raft with fixed membership and no snapshots. Section numbers refer to the paper by Ongaro and Ousterhout (2014).

package main

import (
	"encoding/json"
	"fmt"
	"log"
	"math/rand"
	"slices"
	"sync"
	"time"
)

const (
	heartbeatInterval = 100 * time.Millisecond
	maxBatch          = 4
	printedEntries    = 16
)

// An Entry without data is a no-op.
type Entry struct {
	Term int    `json:"term"`
	Data string `json:"data"`
}

type Message struct {
	Type string
	From string
	Term int
	// A candidate's last entry, or the entry before Entries. In a reply, the entry after which the leader continues.
	Index   int     `json:",omitempty"`
	LogTerm int     `json:",omitempty"`
	Entries []Entry `json:",omitempty"`
	Commit  int     `json:",omitempty"`
	// A counter of the leader's reads. Followers echo it to confirm those reads.
	Round   int  `json:",omitempty"`
	Success bool `json:",omitempty"`
}

type Config struct {
	ID              string
	Peers           []string
	ElectionTimeout time.Duration
	PrintsState     bool
	Send            func(to string, message Message)
	Apply           func(data string)
}

// What a leader knows about a follower.
type progress struct {
	next, match, round int
}

// A request waits until its index is committed and a quorum has confirmed its round.
type request struct {
	index, round int
	done         chan bool
}

type Raft struct {
	Config
	*Storage
	mutex         sync.Mutex
	role          string
	commitIndex   int
	electionTimer *time.Timer
	votes         map[string]bool
	followers     map[string]*progress
	round         int
	requests      []request
	// Messages and replies queued during the current step.
	outbox  []func()
	printed string
}

func StartRaft(config Config, storage *Storage) *Raft {
	r := &Raft{Config: config, Storage: storage, role: "follower"}
	r.step(r.resetElectionTimer)
	return r
}

// Propose appends a command. The channel yields true once it is applied, or false if the outcome is unknown.
func (r *Raft) Propose(data string) <-chan bool {
	return r.asLeader(func(done chan bool) {
		r.storeEntries(r.lastIndex()+1, Entry{r.term, data})
		r.requests = append(r.requests, request{r.lastIndex(), 0, done})
	})
}

// ConfirmRead reports true once the state machine has every write that was acknowledged before the call (§8).
func (r *Raft) ConfirmRead() <-chan bool {
	return r.asLeader(func(done chan bool) {
		r.round++
		r.requests = append(r.requests, request{r.readIndex(), r.round, done})
	})
}

func (r *Raft) Receive(m Message) {
	r.step(func() {
		if m.Term > r.term {
			r.role = "follower"
			r.writeVote(m.Term, "")
			r.sync()
		}
		switch {
		case m.Type == "vote":
			r.onVote(m)
		case m.Type == "append":
			r.onAppend(m)
		case m.Type == "vote-reply" && m.Term == r.term && r.role == "candidate":
			r.onVoteReply(m)
		case m.Type == "append-reply" && m.Term == r.term && r.role == "leader":
			r.onAppendReply(m)
		}
	})
}

// step runs an action under the lock. Nothing leaves the node before its new state is stored and printed.
func (r *Raft) step(action func()) {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	action()
	if r.role == "leader" {
		r.advanceCommitIndex()
	}
	r.requests = slices.DeleteFunc(r.requests, r.tryToAnswer)
	if r.PrintsState {
		r.printState()
	}
	for _, send := range r.outbox {
		send()
	}
	r.outbox = nil
}

func (r *Raft) send(to string, m Message) {
	m.From = r.ID
	m.Term = r.term
	r.outbox = append(r.outbox, func() { r.Send(to, m) })
}

// hasQuorum reports whether this node and the peers that agree are a majority.
func (r *Raft) hasQuorum(agrees func(peer string) bool) bool {
	count := 1
	for _, peer := range r.Peers {
		if agrees(peer) {
			count++
		}
	}
	return 2*count > len(r.Peers)+1
}

// Elections (§5.2)

func (r *Raft) resetElectionTimer() {
	if r.electionTimer != nil {
		r.electionTimer.Stop()
	}
	timeout := r.ElectionTimeout + time.Duration(rand.Int63n(int64(r.ElectionTimeout)))
	r.electionTimer = time.AfterFunc(timeout, func() { r.step(r.onElectionTimeout) })
}

func (r *Raft) onElectionTimeout() {
	r.resetElectionTimer()
	if r.role == "leader" {
		return
	}
	r.role = "candidate"
	r.votes = map[string]bool{}
	r.writeVote(r.term+1, r.ID)
	r.sync()
	log.Printf("starting an election in term %d", r.term)
	for _, peer := range r.Peers {
		r.send(peer, Message{Type: "vote", Index: r.lastIndex(), LogTerm: r.termAt(r.lastIndex())})
	}
}

func (r *Raft) onVote(m Message) {
	isFree := r.votedFor == "" || r.votedFor == m.From
	grants := m.Term == r.term && isFree && r.isUpToDate(m)
	if grants {
		r.writeVote(r.term, m.From)
		r.sync()
		r.resetElectionTimer()
		log.Printf("voted for %s in term %d", m.From, r.term)
	}
	r.send(m.From, Message{Type: "vote-reply", Success: grants})
}

// isUpToDate reports whether a candidate's log is at least as recent as this one (§5.4.1).
func (r *Raft) isUpToDate(m Message) bool {
	lastTerm := r.termAt(r.lastIndex())
	return m.LogTerm > lastTerm || (m.LogTerm == lastTerm && m.Index >= r.lastIndex())
}

func (r *Raft) onVoteReply(m Message) {
	r.votes[m.From] = m.Success
	if !r.hasQuorum(func(peer string) bool { return r.votes[peer] }) {
		return
	}
	log.Printf("became the leader of term %d", r.term)
	r.role = "leader"
	r.followers = map[string]*progress{}
	for _, peer := range r.Peers {
		r.followers[peer] = &progress{next: r.lastIndex() + 1}
	}
	r.storeEntries(r.lastIndex()+1, Entry{Term: r.term})
	r.sendHeartbeats(r.term)
}

// Replication (§5.3)

func (r *Raft) sendHeartbeats(term int) {
	if r.term != term {
		return
	}
	r.broadcast()
	time.AfterFunc(heartbeatInterval, func() { r.step(func() { r.sendHeartbeats(term) }) })
}

func (r *Raft) broadcast() {
	for _, peer := range r.Peers {
		r.sendEntries(peer)
	}
}

func (r *Raft) sendEntries(peer string) {
	previous := r.followers[peer].next - 1
	r.send(peer, Message{
		Type:    "append",
		Index:   previous,
		LogTerm: r.termAt(previous),
		Entries: slices.Clone(r.entries[previous:min(previous+maxBatch, r.lastIndex())]),
		Commit:  r.commitIndex,
		Round:   r.round,
	})
}

func (r *Raft) onAppend(m Message) {
	if m.Term < r.term {
		r.send(m.From, Message{Type: "append-reply", Index: r.lastIndex()})
		return
	}
	r.role = "follower"
	r.resetElectionTimer()
	if m.Index > r.lastIndex() || r.termAt(m.Index) != m.LogTerm {
		r.send(m.From, Message{Type: "append-reply", Index: min(m.Index-1, r.lastIndex()), Round: m.Round})
		return
	}
	for offset, entry := range m.Entries {
		index := m.Index + 1 + offset
		if index > r.lastIndex() || r.termAt(index) != entry.Term {
			r.storeEntries(index, m.Entries[offset:]...)
			break
		}
	}
	match := m.Index + len(m.Entries)
	r.commitUpTo(min(m.Commit, match))
	r.send(m.From, Message{Type: "append-reply", Success: true, Index: match, Round: m.Round})
}

func (r *Raft) onAppendReply(m Message) {
	follower := r.followers[m.From]
	follower.round = max(follower.round, m.Round)
	before := follower.next
	if m.Success {
		follower.match = max(follower.match, m.Index)
		follower.next = follower.match + 1
	} else {
		follower.next = max(follower.match+1, min(follower.next, m.Index+1))
	}
	if follower.next != before && follower.next <= r.lastIndex() {
		r.sendEntries(m.From)
	}
}

// advanceCommitIndex counts replicas only for entries from the current term (§5.4.2).
func (r *Raft) advanceCommitIndex() {
	for index := r.lastIndex(); index > r.commitIndex && r.termAt(index) == r.term; index-- {
		if r.hasQuorum(func(peer string) bool { return r.followers[peer].match >= index }) {
			r.commitUpTo(index)
		}
	}
}

func (r *Raft) commitUpTo(index int) {
	for ; r.commitIndex < index; r.commitIndex++ {
		if data := r.entries[r.commitIndex].Data; data != "" {
			r.Apply(data)
		}
	}
}

// Clients (§8)

func (r *Raft) asLeader(accept func(done chan bool)) <-chan bool {
	done := make(chan bool, 1)
	r.step(func() {
		if r.role != "leader" {
			done <- false
			return
		}
		accept(done)
		r.broadcast()
	})
	return done
}

// readIndex returns an index that covers all committed entries, even if a new leader's commit index is behind.
func (r *Raft) readIndex() int {
	if r.termAt(r.commitIndex) != r.term {
		return r.lastIndex()
	}
	return r.commitIndex
}

func (r *Raft) tryToAnswer(waiting request) bool {
	isLeader := r.role == "leader"
	confirms := func(peer string) bool { return r.followers[peer].round >= waiting.round }
	if isLeader && (r.commitIndex < waiting.index || !r.hasQuorum(confirms)) {
		return false
	}
	r.outbox = append(r.outbox, func() { waiting.done <- isLeader })
	return true
}

// printState prints the node's state for barksim's Raft kit whenever it changes.
func (r *Raft) printState() {
	skipped := max(0, r.lastIndex()-printedEntries)
	state := map[string]any{
		"term":        r.term,
		"role":        r.role,
		"votedFor":    nil,
		"commitIndex": r.commitIndex,
		"firstIndex":  skipped + 1,
		"log":         r.entries[skipped:],
	}
	if r.votedFor != "" {
		state["votedFor"] = r.votedFor
	}
	if line := string(must(json.Marshal(state))); line != r.printed {
		r.printed = line
		fmt.Println("barksim-raft", line)
	}
}
