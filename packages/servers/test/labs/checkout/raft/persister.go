package raft

// Persister stands in for the lab's type. It only has the names that barksim relies on.
type Persister struct {
	raftstate, snapshot []byte
}

func MakePersister() *Persister { return &Persister{} }

func (p *Persister) ReadRaftState() []byte { return p.raftstate }

func (p *Persister) ReadSnapshot() []byte { return p.snapshot }

func (p *Persister) Save(state, snapshot []byte) {
	p.raftstate, p.snapshot = state, snapshot
}
