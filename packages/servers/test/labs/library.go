// Package raft puts the lab's API on top of etcd/raft, which makes it a correct program but not a solution.
package raft

import (
	"encoding/json"
	"io"
	"log"
	"math"
	"sync"
	"time"

	"6.5840/labrpc"
	etcd "go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

type Raft struct {
	mu        sync.Mutex
	node      *etcd.RawNode
	storage   storage
	peers     []*labrpc.ClientEnd
	persister *Persister
	applies   chan ApplyMsg
}

type storage struct {
	*etcd.MemoryStorage
	members pb.ConfState
}

func (s storage) InitialState() (pb.HardState, pb.ConfState, error) {
	hard, _, err := s.MemoryStorage.InitialState()
	return hard, s.members, err
}

func (s storage) contents() (c contents, snapshot []byte) {
	c.Hard, _, _ = s.InitialState()
	whole, _ := s.Snapshot()
	last, _ := s.LastIndex()
	c.Snapshot = whole.Metadata
	c.Entries, _ = s.Entries(c.Snapshot.Index+1, last+1, math.MaxUint64)
	return c, whole.Data
}

type contents struct {
	Hard     pb.HardState
	Snapshot pb.SnapshotMetadata
	Entries  []pb.Entry
}

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	rf := &Raft{peers: peers, persister: persister, applies: make(chan ApplyMsg, 1000)}
	rf.storage.MemoryStorage = etcd.NewMemoryStorage()
	for peer := range peers {
		rf.storage.members.Voters = append(rf.storage.members.Voters, uint64(peer+1))
	}
	var saved contents
	json.Unmarshal(persister.ReadRaftState(), &saved)
	rf.storage.ApplySnapshot(pb.Snapshot{Metadata: saved.Snapshot, Data: persister.ReadSnapshot()})
	rf.storage.SetHardState(saved.Hard)
	rf.storage.Append(saved.Entries)
	rf.node, _ = etcd.NewRawNode(&etcd.Config{
		ID:                        uint64(me + 1),
		ElectionTick:              4,
		HeartbeatTick:             1,
		Storage:                   rf.storage,
		MaxSizePerMsg:             math.MaxUint64,
		MaxInflightMsgs:           16,
		DisableProposalForwarding: true,
		Logger:                    &etcd.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	})
	go func() {
		for message := range rf.applies {
			applyCh <- message
		}
	}()
	go func() {
		for range time.Tick(100 * time.Millisecond) {
			rf.update(rf.node.Tick)
		}
	}()
	return rf
}

// update changes the node, and then saves, sends and applies whatever results from that.
func (rf *Raft) update(change func()) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	change()
	for rf.node.HasReady() {
		ready := rf.node.Ready()
		if snapshot := ready.Snapshot; !etcd.IsEmptySnap(snapshot) {
			rf.storage.ApplySnapshot(snapshot)
			rf.applies <- ApplyMsg{SnapshotValid: true, Snapshot: snapshot.Data, SnapshotIndex: int(snapshot.Metadata.Index)}
		}
		if !etcd.IsEmptyHardState(ready.HardState) {
			rf.storage.SetHardState(ready.HardState)
		}
		rf.storage.Append(ready.Entries)
		saved, snapshot := rf.storage.contents()
		state, _ := json.Marshal(saved)
		rf.persister.Save(state, snapshot)
		for _, message := range ready.Messages {
			go rf.send(message)
		}
		for _, entry := range ready.CommittedEntries {
			rf.applies <- ApplyMsg{CommandValid: true, Command: string(entry.Data), CommandIndex: int(entry.Index)}
		}
		rf.node.Advance(ready)
	}
}

func (rf *Raft) send(message pb.Message) {
	rf.peers[message.To-1].Call("Raft.Step", &message, new(bool))
	if message.Type == pb.MsgSnap {
		rf.update(func() { rf.node.ReportSnapshot(message.To, etcd.SnapshotFailure) })
	}
}

func (rf *Raft) Step(message *pb.Message, _ *bool) {
	rf.update(func() { rf.node.Step(*message) })
}

func (rf *Raft) Start(command interface{}) (index, term int, isLeader bool) {
	rf.update(func() {
		last, _ := rf.storage.LastIndex()
		index, term = int(last)+1, int(rf.node.BasicStatus().Term)
		isLeader = rf.node.Propose([]byte(command.(string))) == nil
	})
	return
}

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.update(func() {
		if _, err := rf.storage.CreateSnapshot(uint64(index), &rf.storage.members, snapshot); err == nil {
			rf.storage.Compact(uint64(index))
		}
	})
}

func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	status := rf.node.BasicStatus()
	return int(status.Term), status.RaftState == etcd.StateLeader
}

func (rf *Raft) BarksimView() map[string]interface{} {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	status := rf.node.BasicStatus()
	saved, _ := rf.storage.contents()
	return map[string]interface{}{
		"term":        status.Term,
		"role":        []string{"follower", "candidate", "leader"}[status.RaftState],
		"votedFor":    int(status.Vote) - 1,
		"log":         append([]pb.Entry{}, saved.Entries...),
		"firstIndex":  saved.Snapshot.Index + 1,
		"commitIndex": status.Commit,
	}
}
