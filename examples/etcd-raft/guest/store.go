package main

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"

	"barksim"
	"go.etcd.io/raft/v3"
)

// A store is the replicated state machine. Any server accepts requests, and Raft forwards them to the leader. A client
// makes one request at a time, with increasing IDs.
type store struct {
	node    *raft.RawNode
	applied uint64
	values  map[string]string
	lastPut map[string]int // By client. Keeps a retry from being applied twice.

	// Requests that this server has received but not yet answered.
	puts        map[string]int  // By client.
	unconfirmed map[string]read // By ReadIndex context.
	confirmed   []read
}

type read struct {
	client string
	id     int
	key    string
	index  uint64 // The entry that must be applied first.
}

func newStore(node *raft.RawNode) *store {
	return &store{
		node:        node,
		values:      map[string]string{},
		lastPut:     map[string]int{},
		puts:        map[string]int{},
		unconfirmed: map[string]read{},
	}
}

func (s *store) put(client string, m message) error {
	s.puts[client] = m.ID
	return s.node.Propose(fmt.Appendf(nil, "%s %d %s %s", client, m.ID, m.Key, m.Value))
}

// get asks Raft which entry a linearizable read must wait for. Each call has a new context, even for a retry.
func (s *store) get(client string, m message) {
	context := strconv.FormatUint(rand.Uint64(), 36)
	s.unconfirmed[context] = read{client: client, id: m.ID, key: m.Key}
	s.node.ReadIndex([]byte(context))
}

// confirm records the index that each confirmed read must wait for.
func (s *store) confirm(states []raft.ReadState) {
	for _, state := range states {
		context := string(state.RequestCtx)
		if r, ok := s.unconfirmed[context]; ok {
			delete(s.unconfirmed, context)
			r.index = state.Index
			s.confirmed = append(s.confirmed, r)
		}
	}
}

func (s *store) answerReads() {
	for len(s.confirmed) > 0 && s.confirmed[0].index <= s.applied {
		r := s.confirmed[0]
		s.confirmed = s.confirmed[1:]
		barksim.Send(r.client, message{Type: "answer", ID: r.id, Result: s.values[r.key]})
	}
}

func (s *store) apply(e entry) {
	s.applied = e.Index
	// A new leader's first entry is empty.
	if e.Data == "" {
		return
	}
	fields := strings.SplitN(e.Data, " ", 4)
	client, key, value := fields[0], fields[2], fields[3]
	id, err := strconv.Atoi(fields[1])
	check(err)
	if id > s.lastPut[client] {
		s.values[key] = value
		s.lastPut[client] = id
	}
	if s.puts[client] == id {
		delete(s.puts, client)
		barksim.Send(client, message{Type: "answer", ID: id})
	}
}
