package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"io"
	"os"
)

// Storage keeps Raft's durable state in one append-only file. Each line has a checksum and a record.
type Storage struct {
	file     *os.File
	term     int
	votedFor string
	entries  []Entry
}

// A record overwrites the log starting at Index. A record without an index sets the term and vote.
type record struct {
	Term     int     `json:",omitempty"`
	VotedFor string  `json:",omitempty"`
	Index    int     `json:",omitempty"`
	Entries  []Entry `json:",omitempty"`
}

// OpenStorage reads the file in the working directory and truncates any torn write at the end.
func OpenStorage() *Storage {
	s := &Storage{file: must(os.OpenFile("raft.wal", os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o644)), entries: []Entry{}}
	intactBytes := 0
	for _, line := range bytes.SplitAfter(must(io.ReadAll(s.file)), []byte("\n")) {
		_, body, _ := bytes.Cut(line, []byte(" "))
		var stored record
		if json.Unmarshal(body, &stored) != nil || !bytes.Equal(line, encode(stored)) {
			break
		}
		s.load(stored)
		intactBytes += len(line)
	}
	check(s.file.Truncate(int64(intactBytes)))
	s.sync()
	directory := must(os.Open("."))
	defer directory.Close()
	check(directory.Sync())
	return s
}

func (s *Storage) lastIndex() int {
	return len(s.entries)
}

func (s *Storage) termAt(index int) int {
	if index == 0 {
		return 0
	}
	return s.entries[index-1].Term
}

// writeVote writes the term and vote, which only become durable after the next sync.
func (s *Storage) writeVote(term int, votedFor string) {
	s.write(record{Term: term, VotedFor: votedFor})
}

// storeEntries durably overwrites the log starting at index.
func (s *Storage) storeEntries(index int, entries ...Entry) {
	s.write(record{Index: index, Entries: entries})
	s.sync()
}

func (s *Storage) sync() {
	check(s.file.Sync())
}

func (s *Storage) write(change record) {
	must(s.file.Write(encode(change)))
	s.load(change)
}

func (s *Storage) load(change record) {
	if change.Index > 0 {
		s.entries = append(s.entries[:change.Index-1], change.Entries...)
		return
	}
	s.term = change.Term
	s.votedFor = change.VotedFor
}

func encode(change record) []byte {
	body := must(json.Marshal(change))
	return fmt.Appendf(nil, "%08x %s\n", crc32.ChecksumIEEE(body), body)
}
