package main

import (
	"encoding/json"
	"net"
	"syscall"
	"time"
)

const (
	raftPort    = ":7000"
	peerTimeout = time.Second
	queueLength = 16
	// Linux's TCP_USER_TIMEOUT option, which the syscall package doesn't define.
	tcpUserTimeout = 18
)

// Transport sends JSON messages over one TCP connection per peer. Delivery is not guaranteed.
type Transport map[string]*link

type link struct {
	queue chan Message
}

func StartTransport(peers []string) Transport {
	t := Transport{}
	for _, peer := range peers {
		t[peer] = &link{queue: make(chan Message, queueLength)}
		go t[peer].deliver(peer + raftPort)
	}
	return t
}

// Send never blocks.
func (t Transport) Send(to string, message Message) {
	select {
	case t[to].queue <- message:
	default:
	}
}

func (t Transport) Listen(receive func(Message)) {
	listener := must(net.Listen("tcp", raftPort))
	for {
		go t.read(must(listener.Accept()), receive)
	}
}

func (t Transport) read(connection net.Conn, receive func(Message)) {
	defer connection.Close()
	decoder := json.NewDecoder(connection)
	for {
		var message Message
		if decoder.Decode(&message) != nil {
			return
		}
		receive(message)
	}
}

// dialer makes a connection fail if its data goes unacknowledged. Otherwise, TCP would retransmit for 15 minutes after
// a NAT has forgotten the connection, and would back off during a partition.
var dialer = net.Dialer{
	Timeout: peerTimeout,
	Control: func(_, _ string, socket syscall.RawConn) error {
		return socket.Control(func(fd uintptr) {
			syscall.SetsockoptInt(int(fd), syscall.IPPROTO_TCP, tcpUserTimeout, int(peerTimeout.Milliseconds()))
		})
	},
}

// deliver reconnects after an error.
func (l *link) deliver(address string) {
	var connection net.Conn
	for message := range l.queue {
		if connection != nil && json.NewEncoder(connection).Encode(message) == nil {
			continue
		}
		if connection != nil {
			connection.Close()
		}
		connection, _ = dialer.Dial("tcp", address)
		if connection != nil {
			json.NewEncoder(connection).Encode(message)
		}
	}
}
