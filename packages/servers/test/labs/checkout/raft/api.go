package raft

// ApplyMsg stands in for the lab's type.
type ApplyMsg struct {
	CommandValid, SnapshotValid               bool
	Command                                   interface{}
	Snapshot                                  []byte
	CommandIndex, SnapshotTerm, SnapshotIndex int
}
