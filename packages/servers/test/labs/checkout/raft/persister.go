package raft

import "sync"

// Persister stands in for the lab's type. It only has the names that barksim relies on.
type Persister struct {
	mu                  sync.Mutex
	raftstate, snapshot []byte
}

func MakePersister() *Persister { return &Persister{} }

func (p *Persister) ReadRaftState() []byte { return p.raftstate }

func (p *Persister) ReadSnapshot() []byte { return p.snapshot }

// Save uses a second method, as some students' versions do. It's still atomic, because it holds the lock.
func (p *Persister) Save(state, snapshot []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.setState(state)
	p.snapshot = snapshot
}

func (p *Persister) setState(state []byte) { p.raftstate = state }
