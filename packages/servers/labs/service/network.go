//go:build go1.27

package main

// This file carries labrpc's calls over the simulated network. The receiver only reads a message's "labrpc" field. The
// other fields repeat the arguments or the reply as JSON, for people to read.

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"lab/barksim"
	"lab/barksim/hooks"
	"lab/labrpc"
)

const (
	replySuffix = "Reply"
	// The message type for a method that isn't in options.Methods.
	otherType = "rpc"

	// By this time after the faults, every server has restarted and is serving.
	settleMillis  = 1000 + int64(maxMakeTime/time.Millisecond)
	foreverMillis = 3_600_000

	// In place of a method, these ask whether a call's handler is still running, and confirm that it is.
	probe        = "?"
	confirmation = "!"
	probeTimeout = 500 * time.Millisecond
)

type pendingCall struct {
	reply        chan string
	mayBeRunning bool // False while a probe is unanswered.
}

type network struct {
	peers []string
	ends  []*labrpc.ClientEnd

	lock     sync.Mutex
	service  reflect.Value            // Invalid until Make has returned.
	handlers map[string]reflect.Value // By method name.
	calls    map[string]*pendingCall  // By call id.
	running  []string                 // The ids of the calls that this server is handling.
}

func connect(peers []string) *network {
	n := &network{peers: peers, handlers: map[string]reflect.Value{}, calls: map[string]*pendingCall{}}
	for peer := range peers {
		n.ends = append(n.ends, labrpc.BarksimEnd(peer))
	}
	hooks.Call = n.call
	go func() {
		for message := range barksim.Messages {
			n.receive(message)
		}
	}()
	return n
}

// serve starts passing requests to the methods of service.
func (n *network) serve(service any) {
	n.lock.Lock()
	defer n.lock.Unlock()
	n.service = reflect.ValueOf(service)
}

// call returns false if no reply arrives in time. As in the lab, the handler can't start after that.
func (n *network) call(peer int, serviceMethod string, args, reply any) bool {
	method := n.checkCall(serviceMethod, args)
	// The caller may share the arguments with other goroutines, so copy them before waiting.
	request := encode(args)
	dampStorm(method)
	waitMillis := options.CallTimeoutMillis
	// Once no more messages are lost, a call waits for its handler however long that takes, as in the lab.
	if elapsedMillis() > options.FaultsEndMillis+settleMillis {
		waitMillis = foreverMillis
	}
	deadline := elapsedMillis() + int64(waitMillis)
	// A counter would start over after a restart, and match a reply from before it.
	id := strconv.FormatUint(rand.Uint64(), 36) + "@" + strconv.FormatInt(deadline, 10)
	pending := &pendingCall{reply: make(chan string, 1), mayBeRunning: true}
	n.lock.Lock()
	n.calls[id] = pending
	n.lock.Unlock()
	send(n.peers[peer], typeOf(method), method, id, request)

	timeout := time.NewTimer(waitMillis * time.Millisecond)
	defer timeout.Stop()
	for {
		select {
		case value := <-pending.reply:
			decode(value, reply)
			return true
		case <-timeout.C:
		}
		// Giving up would end a deadlock between servers that call each other with their locks held. In the lab, it lasts
		// for as long as they can reach each other.
		if !isLockStuck || !pending.mayBeRunning {
			return false
		}
		pending.mayBeRunning = false
		send(n.peers[peer], otherType, probe, id, remark("is "+method+" still running?"))
		timeout.Reset(probeTimeout)
	}
}

// checkCall returns the method's name. It panics at the mistakes that are fatal in the lab too.
func (n *network) checkCall(serviceMethod string, args any) string {
	service, method, _ := strings.Cut(serviceMethod, ".")
	n.lock.Lock()
	defer n.lock.Unlock()
	if !n.service.IsValid() {
		return method
	}
	if expected := reflect.Indirect(n.service).Type().Name(); service != expected {
		panic(fmt.Sprintf("unknown RPC %q: expected a name that starts with %q", serviceMethod, expected+"."))
	}
	if expected := n.findHandler(method).Type().In(1); keepsArgsType && reflect.TypeOf(args) != expected {
		panic(fmt.Sprintf("%s is called with a %T: expected a %v", serviceMethod, args, expected))
	}
	return method
}

func (n *network) receive(message barksim.Message) {
	_, envelope, _ := strings.Cut(string(message.JSON), `"labrpc":"`)
	envelope, _, _ = strings.Cut(envelope, `"`)
	parts := strings.SplitN(envelope, " ", 3)
	method, id, value := parts[0], parts[1], parts[2]

	n.lock.Lock()
	defer n.lock.Unlock()
	switch method {
	case "":
		if pending, isKnown := n.calls[id]; isKnown {
			delete(n.calls, id)
			pending.reply <- value
		}
	case probe:
		if slices.Contains(n.running, id) {
			send(message.From, otherType+replySuffix, confirmation, id, remark("the handler hasn't returned"))
		}
	case confirmation:
		if pending, isKnown := n.calls[id]; isKnown {
			pending.mayBeRunning = true
		}
	default:
		if !n.service.IsValid() || hasExpired(id) {
			return
		}
		n.running = append(n.running, id)
		handler := n.findHandler(method)
		args := reflect.New(handler.Type().In(1))
		decode(value, args.Interface())
		go n.handle(handler, args.Elem(), func(reply any) {
			n.running = slices.DeleteFunc(n.running, func(each string) bool { return each == id })
			send(message.From, typeOf(method)+replySuffix, "", id, encode(reply))
		})
	}
}

func typeOf(method string) string {
	if slices.Contains(options.Methods, method) {
		return method
	}
	return otherType
}

func hasExpired(id string) bool {
	_, text, _ := strings.Cut(id, "@")
	deadline, err := strconv.ParseInt(text, 10, 64)
	check(err)
	return elapsedMillis() >= deadline
}

// findHandler panics if there is no such handler, which is fatal in the lab too.
func (n *network) findHandler(name string) reflect.Value {
	if _, isKnown := n.handlers[name]; !isKnown {
		method, exists := n.service.Type().MethodByName(name)
		if !exists || !isHandler(method) {
			panic(fmt.Sprintf("Raft has no RPC handler %q: expected an exported method (args, *reply)", name))
		}
		n.handlers[name] = method.Func
	}
	return n.handlers[name]
}

func isHandler(method reflect.Method) bool {
	return method.Type.NumIn() == 3 && method.Type.In(2).Kind() == reflect.Pointer
}

func (n *network) handle(handler, args reflect.Value, respond func(reply any)) {
	reply := reflect.New(handler.Type().In(2).Elem())
	handler.Call([]reflect.Value{n.service, args, reply})
	respond(reply.Interface())
}

// remark explains one of our own messages to whoever reads the report.
func remark(text string) payload {
	return payload{fields: `"barksim":"` + text + `",`}
}

// send sends a call to method, or a reply if method is empty.
func send(to, messageType, method, id string, body payload) {
	envelope := method + " " + id + " " + body.gob
	// The type comes last, so that it wins if the value has a field with the same name.
	barksim.Send(to, json.RawMessage(`{`+body.fields+`"labrpc":"`+envelope+`","type":"`+messageType+`"}`))
}
