/** The node program behind every simulated process. It forwards messages and timers to the node's machine. */
import type { Host, NodeKind, NodeProgram } from '@barksim/sim-core';
import { findDateChanges } from '../globals/date-changes.ts';
import type { Device } from '../guest/device.ts';
import type { GuestOptions } from '../guest/guest-options.ts';
import type { Guest } from '../guest/guest.ts';
import type { TaskTimer } from '../guest/ipc/tasks.ts';
import type { ProcessTimer } from '../guest/process-timer.ts';
import { findShownChanges } from '../isolation/own-changes.ts';
import { processRealm } from '../realm/realm.ts';
import { passToOrphan } from '../tcp/orphans.ts';
import { replyWithoutConnection, SEGMENT_TYPES, type Segment } from '../tcp/segment.ts';
import type { Datagram } from '../udp/udp-stack.ts';
import { createInspector } from './inspector.ts';
import { Machine } from './machine.ts';
import { startPrograms } from './programs.ts';

/** The part of a process's state that checks can see. The rest of its memory is opaque. */
export interface ProcessState {
  /** The values that the process has published with `expose`, keyed by name. */
  exposed: Readonly<Record<string, unknown>>;
}

const machines = new WeakMap<ProcessState, Machine>();

export const MESSAGE_TYPES = [...SEGMENT_TYPES, 'udp'] as const;

export const NODE_PROCESS: NodeKind<ProcessState> = {
  name: 'Node.js process',
  canCheckpoint: false,
  runsOn: [],
  eventCost: 50,
  features: ['dns', 'connections', 'signals', 'dates', 'partial-writes', 'long-timeouts'],
  handshakeType: 'syn',
  datagramType: 'udp',
  protocolAdvice:
    'expected TCP or UDP. Write the sender as a nodeProcess() too. ' +
    'If it is a client, it can still record its operations with `history` from barksim/inside',
  countsActions: true,
  realm: processRealm,
  inspector: createInspector(findMachine),
  onProcessEnd: (state, host) => machines.get(state)?.closeAll(host),
  hasListened: (state) => machines.get(state)?.hasListened === true,
  onMessageAfterEnd(message, from, host) {
    if (message.type === 'udp' || passToOrphan(message as Segment, from, host)) return;
    const reply = replyWithoutConnection(message as Segment);
    if (reply !== undefined) host.send(from, reply);
  },
  onMessageDuringPause(state, message, from, host) {
    const machine = machines.get(state);
    const segment = message as Segment;
    if (machine === undefined || message.type === 'udp') return;
    const isFor = ({ tcp }: Guest): boolean =>
      segment.type === 'syn' ? tcp.accepts(from, segment.port) : tcp.hasConnection(from, segment);
    const { tcp } = machine.guests.find(isFor) ?? machine.main;
    const reply = tcp.replyDuringPause(from, segment);
    if (reply !== undefined) host.send(from, reply);
  },
  breakConnection: (state, how) => machines.get(state)?.guests.forEach(({ tcp }) => tcp.breakNextTransfer(how)),
  resetAcceptedConnections(state) {
    for (const guest of machines.get(state)?.guests ?? [])
      guest.machine.tasks.wake(guest, () => guest.tcp.resetAccepted());
  },
  dropIdleConnections: (state, idle) =>
    (machines.get(state)?.guests ?? []).map(({ tcp }) => tcp.dropIdleConnections(idle)).includes(true),
  findDateChanges,
  askToStop: (state) => machines.get(state)?.askToStop(),
  dispose: (state) => machines.get(state)?.dispose(),
};

/** Returns a node's machine, or undefined if the state belongs to another kind of node. */
export function findMachine(state: ProcessState): Machine | undefined {
  return machines.get(state);
}

/** If the node runs a real server such as PostgreSQL, returns the object that its latest process uses to reach it. */
export function findDevice(state: ProcessState): Device | undefined {
  return machines.get(state)?.main.device;
}

export function emitInProcess(state: ProcessState, event: string): void {
  const { tasks, main } = machines.get(state)!;
  tasks.wake(main, () => main.enter(() => main.process.emit(event)));
}

/** Passes an event to the machine, then stops the node if its main process has exited. */
function handle(state: ProcessState, host: Host, body: (machine: Machine) => void): void {
  const machine = machines.get(state)!;
  try {
    machine.handleEvent(host, () => body(machine));
    for (const guest of machine.guests) if (guest.exposed.size > 0) machine.exposedQueue.add(guest.readExposed());
    machine.exposedQueue.publish(state, machine.main.isDead);
  } finally {
    // Undo the process's changes before the loop, because it might have patched the array iterator.
    findShownChanges()?.hide();
    for (const guest of machine.guests) {
      guest.changes.endEvent();
      guest.topLevelCalls.stop();
    }
  }
  const guest = machine.main;
  if (guest.exitCode === undefined) return;
  // A real process would have finished its blocking syncs, and sent the messages after them, before it exits.
  guest.probe.finishBlockingSyncs();
  guest.probe.sendSyncedMessages();
  machine.closeAll(host);
  guest.listener.onEnd?.();
  host.exit(guest.exitCode);
}

export function createProcessProgram(
  kind: string,
  options: GuestOptions,
): NodeProgram<ProcessState, Segment | Datagram, ProcessTimer | TaskTimer, unknown> {
  return {
    kind,
    messageTypes: MESSAGE_TYPES,
    timerTypes: ['setTimeout', 'setImmediate', 'system-call', 'durable', 'tcp', 'ipc'],
    start(host) {
      const machine = new Machine(host as Host, options);
      const state: ProcessState = { exposed: {} };
      machines.set(state, machine);
      try {
        handle(state, host as Host, startPrograms);
      } catch (error) {
        machine.dispose();
        throw error;
      }
      return state;
    },
    onMessage: (state, message, from, host) => handle(state, host as Host, (machine) => machine.receive(from, message)),
    onTimer: (state, timer, host) => handle(state, host as Host, (machine) => machine.onTimer(timer)),
    nodeKind: NODE_PROCESS,
  };
}
