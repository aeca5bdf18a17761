// A replicated key-value store on hashicorp/raft. It keeps its files in the working directory.
package main

import (
	"encoding/json"
	"errors"
	"flag"
	"io"
	"log"
	"maps"
	"net"
	"net/http"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
)

const raftPort = ":7000"

type command struct{ Key, Value string }

// store is the state machine that Raft replicates.
type store struct {
	mutex  sync.Mutex
	values map[string]string
}

func (s *store) get(key string) (string, bool) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	value, found := s.values[key]
	return value, found
}

func (s *store) Apply(entry *raft.Log) any {
	var put command
	if err := json.Unmarshal(entry.Data, &put); err != nil {
		log.Fatal(err)
	}
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.values[put.Key] = put.Value
	log.Printf("applied index=%d command=%s", entry.Index, entry.Data)
	return nil
}

func (s *store) Snapshot() (raft.FSMSnapshot, error) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return snapshot(maps.Clone(s.values)), nil
}

func (s *store) Restore(source io.ReadCloser) error {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	clear(s.values)
	return json.NewDecoder(source).Decode(&s.values)
}

type snapshot map[string]string

func (s snapshot) Persist(sink raft.SnapshotSink) error {
	if err := json.NewEncoder(sink).Encode(s); err != nil {
		return errors.Join(err, sink.Cancel())
	}
	return sink.Close()
}

func (snapshot) Release() {}

func startRaft(id string, peers []string, state *store) *raft.Raft {
	config := raft.DefaultConfig()
	config.LocalID, config.LogLevel = raft.ServerID(id), "info"
	db := must(raftboltdb.NewBoltStore("raft.db"))
	snapshots := must(raft.NewFileSnapshotStore(".", 2, os.Stderr))
	address := must(net.ResolveTCPAddr("tcp", id+raftPort))
	transport := must(raft.NewTCPTransport(raftPort, address, 3, 10*time.Second, os.Stderr))
	node := must(raft.NewRaft(config, state, db, db, snapshots, transport))

	var servers []raft.Server
	for _, peer := range peers {
		servers = append(servers, raft.Server{ID: raft.ServerID(peer), Address: raft.ServerAddress(peer + raftPort)})
	}
	// After a restart, the node already has a configuration.
	err := node.BootstrapCluster(raft.Configuration{Servers: servers}).Error()
	if err != nil && !errors.Is(err, raft.ErrCantBootstrap) {
		log.Fatal(err)
	}
	return node
}

// await waits for an operation and reports whether it succeeded. On failure, such as on a follower, it sends a 503.
func await(w http.ResponseWriter, operation raft.Future) bool {
	err := operation.Error()
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
	}
	return err == nil
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	id := flag.String("id", "localhost", "host name of this node")
	peers := flag.String("peers", "localhost", "host names of all nodes, separated by commas")
	httpAddress := flag.String("http", ":8000", "address for clients")
	flag.Parse()
	state := &store{values: map[string]string{}}
	node := startRaft(*id, strings.Split(*peers, ","), state)

	http.HandleFunc("PUT /keys/{key}", func(w http.ResponseWriter, r *http.Request) {
		value, err := io.ReadAll(r.Body)
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		await(w, node.Apply(must(json.Marshal(command{r.PathValue("key"), string(value)})), time.Second))
	})
	http.HandleFunc("GET /keys/{key}", func(w http.ResponseWriter, r *http.Request) {
		// The barrier proves that this node is still the leader and has applied all earlier writes.
		if !await(w, node.Barrier(time.Second)) {
			return
		}
		if value, found := state.get(r.PathValue("key")); found {
			io.WriteString(w, value)
		} else {
			http.NotFound(w, r)
		}
	})
	http.HandleFunc("POST /transfer", func(w http.ResponseWriter, r *http.Request) {
		if to := r.FormValue("to"); to != "" {
			await(w, node.LeadershipTransferToServer(raft.ServerID(to), raft.ServerAddress(to+raftPort)))
		} else {
			await(w, node.LeadershipTransfer())
		}
	})
	http.HandleFunc("POST /snapshot", func(w http.ResponseWriter, _ *http.Request) { await(w, node.Snapshot()) })
	log.Fatal(http.ListenAndServe(*httpAddress, nil))
}
