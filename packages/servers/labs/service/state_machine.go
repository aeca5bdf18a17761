//go:build go1.27

package main

// This file reads applyCh. It reports mistakes that one server can see, and exposes the applied commands so that
// lab-checks.ts can compare the servers.

import (
	"bytes"
	"cmp"
	"encoding/gob"
	"fmt"
	"reflect"

	"lab/barksim"
)

// mistakes describes the first mistake of each kind.
type mistakes struct {
	Order    string `json:"order,omitempty"`
	Snapshot string `json:"snapshot,omitempty"`
}

var reported mistakes

func report(found mistakes) {
	reported.Order = cmp.Or(reported.Order, found.Order)
	reported.Snapshot = cmp.Or(reported.Snapshot, found.Snapshot)
	barksim.Expose("mistakes", reported)
}

type stateMachine struct {
	commands []any            // The command with index i is at i-1.
	offset   int              // Makes the servers take their snapshots at different indexes, as in the next lab.
	promised map[string]int   // The index that Start returned for each command that it accepted.
	fields   map[string][]int // The positions of ApplyMsg's fields, because looking them up by name is slow.

	appliedAsLeader int
	lacksSnapshot   bool // Whether the persister has a snapshot in which we can't find ours.
}

func newStateMachine(offset int) *stateMachine {
	barksim.Expose("mistakes", mistakes{})
	barksim.Expose("snapshotIndex", 0)
	barksim.Expose("hasTakenSnapshot", false)
	barksim.Expose("appliedAsLeader", 0)
	barksim.Expose("hasAcceptedAfterFaults", false)
	machine := &stateMachine{offset: offset, promised: map[string]int{}}
	machine.show(0)
	return machine
}

func (m *stateMachine) apply(rf server, message reflect.Value) {
	if m.fields == nil {
		m.fields = map[string][]int{}
		for _, field := range reflect.VisibleFields(message.Type()) {
			m.fields[field.Name] = field.Index
		}
	}
	field := func(name string) reflect.Value { return message.FieldByIndex(m.fields[name]) }
	number := func(name string) int { return int(field(name).Convert(reflect.TypeFor[int]()).Int()) }
	if field("SnapshotValid").Bool() {
		m.install(rf, number("SnapshotTerm"), number("SnapshotIndex"), field("Snapshot").Bytes())
	} else if field("CommandValid").Bool() {
		m.execute(rf, number("CommandIndex"), field("Command").Interface())
	}
}

func (m *stateMachine) execute(rf server, index int, command any) {
	last := len(m.commands)
	promised, isOwn := m.promised[fmt.Sprint(command)]
	if index < 1 && isOwn {
		text := "applyCh delivers %q at index %d, but the lab counts from 1"
		report(mistakes{Order: fmt.Sprintf(text, command, index)})
	}
	if index == last+1 {
		if isOwn && promised != index {
			text := "applyCh delivers %q at index %d, but Start returned index %d"
			report(mistakes{Order: fmt.Sprintf(text, command, index, promised)})
		}
		m.commands = append(m.commands, command)
		m.show(last)
		if isLeading {
			m.appliedAsLeader++
			barksim.Expose("appliedAsLeader", m.appliedAsLeader)
		}
		if options.SnapshotInterval > 0 && (index+m.offset)%options.SnapshotInterval == 0 {
			barksim.Expose("hasTakenSnapshot", true)
			rf.Snapshot(index, m.snapshot())
		}
		return
	}
	text := fmt.Sprintf("applyCh delivers %#v at index %d after index %d", command, index, last)
	if m.lacksSnapshot && last == 0 {
		text += ". The saved snapshot doesn't contain the bytes from Snapshot(), so the service couldn't load it"
	}
	// The lab's tester ignores a dummy entry at index 0, and only objects to repeats in its snapshot tests.
	mayRepeat := allowsRepeats || options.SnapshotInterval == 0
	if index > last || index > 0 && (!mayRepeat || !reflect.DeepEqual(command, m.commands[index-1])) {
		report(mistakes{Order: text})
	} else if index > 0 {
		barksim.Warn("a command is applied twice", text)
	}
}

// gobInteger follows the length of a gob message that holds an int. It's the type's id, and a zero.
var gobInteger = []byte{4, 0}

// recover loads the persister's snapshot. If the lab's tester never reads that, a solution may wrap it in its own data,
// or deliver it on applyCh instead.
func (m *stateMachine) recover(snapshot []byte) {
	if !readsSavedSnapshot {
		for start := range snapshot {
			if bytes.HasPrefix(snapshot[start+1:], gobInteger) && m.restore(snapshot[start:]) {
				return
			}
		}
		m.lacksSnapshot = true
	} else if !m.restore(snapshot) {
		text := "the persister has a snapshot of %d bytes that was never passed to Snapshot()"
		report(mistakes{Snapshot: fmt.Sprintf(text, len(snapshot))})
	}
}

func (m *stateMachine) install(rf server, term, index int, snapshot []byte) {
	old, canAsk := rf.(interface{ CondInstallSnapshot(int, int, []byte) bool })
	if asksToInstall && canAsk && !old.CondInstallSnapshot(term, index, snapshot) {
		return
	}
	if last := len(m.commands); index < last {
		// The lab's text forbids this, but its tests allow it.
		text := fmt.Sprintf("applyCh delivers snapshot %d after index %d", index, last)
		barksim.Warn("a snapshot undoes commands", text)
	}
	if !m.restore(snapshot) {
		text := "applyCh delivers a snapshot of %d bytes that was never passed to Snapshot()"
		report(mistakes{Snapshot: fmt.Sprintf(text, len(snapshot))})
	} else if len(m.commands) != index {
		text := "applyCh delivers the snapshot for index %d with SnapshotIndex %d"
		report(mistakes{Snapshot: fmt.Sprintf(text, len(m.commands), index)})
	}
}

// snapshot starts with the last index, as in the lab's tester, because some solutions read it.
func (m *stateMachine) snapshot() []byte {
	var buffer bytes.Buffer
	encoder := gob.NewEncoder(&buffer)
	check(encoder.Encode(len(m.commands)))
	check(encoder.Encode(m.commands))
	return buffer.Bytes()
}

// restore reports whether the snapshot is readable.
func (m *stateMachine) restore(snapshot []byte) bool {
	decoder := gob.NewDecoder(bytes.NewReader(snapshot))
	var index int
	var commands []any
	if decoder.Decode(&index) != nil || decoder.Decode(&commands) != nil {
		return false
	}
	m.commands = commands
	barksim.Expose("snapshotIndex", index)
	m.show(0)
	return true
}

// show exposes all but the first keep commands.
func (m *stateMachine) show(keep int) {
	var texts []string
	for _, command := range m.commands[keep:] {
		texts = append(texts, fmt.Sprint(command))
	}
	barksim.Splice("applied", keep, texts)
}
