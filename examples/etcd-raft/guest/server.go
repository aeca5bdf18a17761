package main

import (
	"errors"
	"io"
	"log"
	"slices"
	"time"

	"barksim"
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

const tickInterval = 50 * time.Millisecond

// options come from the scenario.
type options struct {
	PreVote     bool `json:"preVote"`
	CheckQuorum bool `json:"checkQuorum"`
}

// status is the server state that checks can see, apart from the log.
type status struct {
	hardState
	Role   string `json:"role"`
	Leader uint64 `json:"leader"`
}

var roles = map[raft.StateType]string{
	raft.StateFollower:     "follower",
	raft.StatePreCandidate: "pre-candidate",
	raft.StateCandidate:    "candidate",
	raft.StateLeader:       "leader",
}

// A server drives a RawNode with asynchronous storage writes. It consumes each Ready immediately, so checks see every
// change in the event that caused it. A Ready's messages are held back until its data is durable.
type server struct {
	id      uint64
	peers   []string // peers[i] has Raft ID i+1.
	node    *raft.RawNode
	storage *raft.MemoryStorage
	store   *store
	status  status
	queue   []pendingReady // Oldest first. The first one awaits a sync.
	syncs   chan struct{}  // Receives a value for each completed sync.
}

type pendingReady struct {
	raft.Ready
	awaitsSync bool
}

// fixedVoters is the storage of a cluster whose members never change.
type fixedVoters struct {
	*raft.MemoryStorage
	voters []uint64
}

func (s fixedVoters) InitialState() (pbHardState, pbConfState, error) {
	hard, _, err := s.MemoryStorage.InitialState()
	return hard, wrap(&pb.ConfState{Voters: s.voters}), err
}

func startServer(name string, peers []string, opts options, records []record) *server {
	s := &server{peers: peers, storage: raft.NewMemoryStorage(), status: status{Role: roles[raft.StateFollower]}}
	s.syncs = make(chan struct{})
	s.id = uint64(slices.Index(peers, name) + 1)
	s.restore(records)

	voters := make([]uint64, len(peers))
	for i := range voters {
		voters[i] = uint64(i + 1)
	}
	var err error
	s.node, err = raft.NewRawNode(&raft.Config{
		ID:                 s.id,
		AsyncStorageWrites: true,
		ElectionTick:       5,
		HeartbeatTick:      1,
		Storage:            fixedVoters{s.storage, voters},
		MaxSizePerMsg:      256,
		MaxInflightMsgs:    16,
		PreVote:            opts.PreVote,
		CheckQuorum:        opts.CheckQuorum,
		Logger:             &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	})
	check(err)
	s.store = newStore(s.node)

	// After a kill, the records may exist only in the page cache, so send nothing until they are durable.
	s.queue = []pendingReady{{awaitsSync: true}}
	s.startSync()
	return s
}

// restore replays the records written before the last restart.
func (s *server) restore(records []record) {
	var entries []entry
	for _, r := range records {
		s.status.hardState = r.hardState
		if len(r.Entries) > 0 {
			entries = append(entries[:r.Entries[0].Index-1], r.Entries...)
		}
	}
	check(s.storage.SetHardState(s.status.toRaft()))
	check(s.storage.Append(entriesToRaft(entries)))
	s.show(entries)
}

// show exposes the status and any new log entries to the checks.
func (s *server) show(entries []entry) {
	barksim.Expose("status", s.status)
	if len(entries) > 0 {
		barksim.Splice("log", int(entries[0].Index-1), entries)
	}
}

func (s *server) receive(from string, m message) {
	switch m.Type {
	case "get":
		s.store.get(from, m)
	case "put":
		ignoreDropped(s.store.put(from, m))
	default:
		ignoreDropped(s.node.Step(m.toRaft()))
	}
}

// ignoreDropped tolerates proposals that Raft drops when there is no known leader, because the client will retry.
func ignoreDropped(err error) {
	if !errors.Is(err, raft.ErrProposalDropped) {
		check(err)
	}
}

// handleReadies processes Readies until there are none left.
func (s *server) handleReadies() {
	for s.node.HasReady() {
		ready := s.node.Ready()

		before := s.status
		if ready.SoftState != nil {
			s.status.Role, s.status.Leader = roles[ready.RaftState], ready.Lead
		}
		if !raft.IsEmptyHardState(ready.HardState) {
			s.status.hardState = hardStateFromRaft(ready.HardState)
		}
		entries := entriesFromRaft(ready.Entries)
		if s.status != before || len(entries) > 0 {
			s.show(entries)
		}

		// Nothing needs to be stored if only the commit index changed.
		if ready.MustSync {
			barksim.Append(record{s.status.hardState, entries})
			s.startSync()
		}
		s.queue = append(s.queue, pendingReady{ready, ready.MustSync})
		s.release()
	}
}

func (s *server) startSync() {
	go func() {
		barksim.Sync()
		s.syncs <- struct{}{}
	}()
}

func (s *server) synced() {
	s.queue[0].awaitsSync = false
	s.release()
}

// release acts on the Readies that are durable.
func (s *server) release() {
	for len(s.queue) > 0 && !s.queue[0].awaitsSync {
		ready := s.queue[0]
		s.queue = s.queue[1:]
		s.deliver(ready.Messages)
		s.store.confirm(ready.ReadStates)
	}
	s.store.answerReads()
}

func (s *server) deliver(messages []pbMessage) {
	for _, m := range messages {
		switch to := unwrap(m.To); to {
		case raft.LocalAppendThread:
			check(s.storage.Append(m.Entries))
			s.deliver(m.Responses)
		case raft.LocalApplyThread:
			for _, e := range entriesFromRaft(m.Entries) {
				s.store.apply(e)
			}
			s.deliver(m.Responses)
		case s.id:
			check(s.node.Step(m))
		default:
			barksim.Send(s.peers[to-1], messageFromRaft(m))
		}
	}
}
