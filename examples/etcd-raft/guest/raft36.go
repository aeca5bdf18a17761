//go:build raft36

package main

import pb "go.etcd.io/raft/v3/raftpb"

// See raft37.go.
type (
	pbConfState = pb.ConfState
	pbEntry     = pb.Entry
	pbHardState = pb.HardState
	pbMessage   = pb.Message
)

func wrap[T any](pointer *T) T { return *pointer }

func unwrap[T any](field T) T { return field }
