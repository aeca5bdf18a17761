//go:build !raft36

package main

import pb "go.etcd.io/raft/v3/raftpb"

// Version 3.7 uses pointers for protocol buffers and their fields, whereas 3.6 uses values.
type (
	pbConfState = *pb.ConfState
	pbEntry     = *pb.Entry
	pbHardState = *pb.HardState
	pbMessage   = *pb.Message
)

// wrap returns a protocol buffer or a field in the form that Raft expects.
func wrap[T any](pointer *T) *T { return pointer }

// unwrap returns the value of a field.
func unwrap[T any](field *T) (value T) {
	if field != nil {
		value = *field
	}
	return value
}
