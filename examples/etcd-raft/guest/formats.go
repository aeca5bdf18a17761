package main

// This file defines the message and disk record formats. They use plain JSON instead of Raft's protocol buffers, so
// that checks and the debugger can read them.

import (
	"net/url"

	pb "go.etcd.io/raft/v3/raftpb"
)

// A message is a client request, a reply to a client, or a Raft message.
type message struct {
	Type string `json:"type"`

	// get, put and answer
	ID     int    `json:"id,omitzero"`
	Key    string `json:"key,omitzero"`
	Value  string `json:"value,omitzero"`
	Result string `json:"result,omitzero"`

	// Raft
	From       uint64  `json:"from,omitzero"`
	To         uint64  `json:"to,omitzero"`
	Term       uint64  `json:"term,omitzero"`
	LogTerm    uint64  `json:"logTerm,omitzero"`
	Index      uint64  `json:"index,omitzero"`
	Entries    []entry `json:"entries,omitempty"`
	Commit     uint64  `json:"commit,omitzero"`
	Reject     bool    `json:"reject,omitzero"`
	RejectHint uint64  `json:"rejectHint,omitzero"`
	Context    string  `json:"context,omitzero"` // Escaped, because it may be binary.
}

// A record holds the data that one Ready writes to disk. Its entries overwrite the log from their first index onward.
type record struct {
	hardState
	Entries []entry `json:"entries,omitempty"`
}

type hardState struct {
	Term   uint64 `json:"term"`
	Vote   uint64 `json:"vote"`
	Commit uint64 `json:"commit"`
}

type entry struct {
	Index uint64 `json:"index,omitzero"`
	Term  uint64 `json:"term,omitzero"`
	Data  string `json:"data,omitzero"`
}

func messageFromRaft(m pbMessage) message {
	return message{
		Type:       unwrap(m.Type).String(),
		From:       unwrap(m.From),
		To:         unwrap(m.To),
		Term:       unwrap(m.Term),
		LogTerm:    unwrap(m.LogTerm),
		Index:      unwrap(m.Index),
		Entries:    entriesFromRaft(m.Entries),
		Commit:     unwrap(m.Commit),
		Reject:     unwrap(m.Reject),
		RejectHint: unwrap(m.RejectHint),
		Context:    url.QueryEscape(string(m.Context)),
	}
}

func (m message) toRaft() pbMessage {
	context, err := url.QueryUnescape(m.Context)
	check(err)
	return wrap(&pb.Message{
		Type:       wrap(new(pb.MessageType(pb.MessageType_value[m.Type]))),
		From:       wrap(&m.From),
		To:         wrap(&m.To),
		Term:       wrap(&m.Term),
		LogTerm:    wrap(&m.LogTerm),
		Index:      wrap(&m.Index),
		Entries:    entriesToRaft(m.Entries),
		Commit:     wrap(&m.Commit),
		Reject:     wrap(&m.Reject),
		RejectHint: wrap(&m.RejectHint),
		Context:    []byte(context),
	})
}

func hardStateFromRaft(h pbHardState) hardState {
	return hardState{Term: unwrap(h.Term), Vote: unwrap(h.Vote), Commit: unwrap(h.Commit)}
}

func (h hardState) toRaft() pbHardState {
	return wrap(&pb.HardState{Term: wrap(&h.Term), Vote: wrap(&h.Vote), Commit: wrap(&h.Commit)})
}

func entriesFromRaft(entries []pbEntry) []entry {
	result := make([]entry, len(entries))
	for i, e := range entries {
		result[i] = entry{Index: unwrap(e.Index), Term: unwrap(e.Term), Data: string(e.Data)}
	}
	return result
}

func entriesToRaft(entries []entry) []pbEntry {
	result := make([]pbEntry, len(entries))
	for i, e := range entries {
		result[i] = wrap(&pb.Entry{Index: wrap(&e.Index), Term: wrap(&e.Term), Data: []byte(e.Data)})
	}
	return result
}
