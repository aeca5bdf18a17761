module go-raft

go 1.27
