module guest

go 1.27

require (
	barksim v0.0.0
	go.etcd.io/raft/v3 v3.7.0
)

require google.golang.org/protobuf v1.36.11 // indirect

replace barksim => ../node_modules/barksim/bundle/go
