/** Changes of a program that have nothing to do with a bug, as a team makes them every day. */
import {
  MILLISECOND,
  withWrappedHost,
  type AnyProgram,
  type Host,
  type NodeSpec,
  type Scenario,
  type Typed,
} from '@barksim/sim-core';

type ProgramChange = (program: AnyProgram, clusterSize: number) => AnyProgram;

const NOTE = { type: 'status-note' };
const TICK = { type: 'status-tick' };

export const HARMLESS_CHANGES: Readonly<Record<string, ProgramChange>> = {
  'no change': (program) => program,
  'a new field in the state': (program) => atBoot(program, (_host, state) => (state.addedField = 0)),
  'a new field in all messages': (program) =>
    withWrappedHost(program, (host) => ({
      send: (to, message) => host.send(to, { ...message, addedField: 'some more text' } as Typed),
      sendWhenDurable: (to, message) => host.sendWhenDurable(to, { ...message, addedField: 'some more text' } as Typed),
    })),
  'another random number at boot': (program) => atBoot(program, ({ random }) => random.next()),
  'another write at boot': (program) => atBoot(program, ({ disk }) => disk.file('version').write(0, Uint8Array.of(2))),
  'a new timer every 20 ms': (program) => everyTick(program, () => {}),
  'timers that are 10 % longer': (program) =>
    withWrappedHost(program, (host) => ({
      after: (delay, timer) => host.after(Math.ceil(delay * 1.1), timer),
      resetTimer: (timer, delay) => host.resetTimer(timer, Math.ceil(delay * 1.1)),
    })),
  'one new message to all nodes at boot': (program, size) => atBoot(program, (host) => sendToAll(host, program, size)),
  'a new heartbeat every 20 ms': (program, size) => everyTick(program, (host) => sendToAll(host, program, size)),
  'messages sent in the reverse order': sendInReverse,
  'requests and replies sent twice': (program) =>
    withWrappedHost(program, (host) => ({
      send(to, message) {
        host.send(to, message);
        host.send(to, message);
      },
    })),
};

/** Returns the scenario with the change in all of its programs. */
export function applyChange(scenario: Scenario, change: ProgramChange): Scenario {
  return {
    ...scenario,
    build(plan, bug) {
      const world = scenario.build(plan, bug);
      const changed = (node: NodeSpec): NodeSpec => ({ ...node, program: change(node.program, world.nodes.length) });
      return { ...world, nodes: world.nodes.map(changed) };
    },
  };
}

/** Returns the program with a message and a timer of its own, which it ignores. */
function atBoot(program: AnyProgram, action: (host: Host, state: any) => void): AnyProgram {
  return {
    ...program,
    messageTypes: [...program.messageTypes, NOTE.type],
    start(host, options) {
      const state: unknown = program.start(host, options);
      action(host, state);
      return state;
    },
    onMessage(state, message, from, host) {
      if (message.type !== NOTE.type) program.onMessage(state, message, from, host);
    },
  };
}

function everyTick(program: AnyProgram, action: (host: Host) => void): AnyProgram {
  const booting = atBoot(program, (host) => host.after(20 * MILLISECOND, TICK));
  return {
    ...booting,
    timerTypes: [...program.timerTypes, TICK.type],
    onTimer(state, timer, host) {
      if (timer.type !== TICK.type) {
        program.onTimer(state, timer, host);
        return;
      }
      action(host);
      host.after(20 * MILLISECOND, TICK);
    },
  };
}

function sendToAll(host: Host, { format }: AnyProgram, clusterSize: number): void {
  // A Raft server that has lost its disk must not send anything.
  if (format !== undefined && host.disk.cellNames().length === 0) return;
  for (let to = 0; to < clusterSize; to += 1) if (to !== host.id) host.send(to, NOTE);
}

/** Sends the messages of a handler when it ends, the last one first. */
function sendInReverse(program: AnyProgram): AnyProgram {
  const waiting: (() => void)[] = [];
  const flush = (): void => {
    for (const send of waiting.splice(0).reverse()) send();
  };
  const changed = withWrappedHost(program, (host) => ({
    send: (to, message) => waiting.push(() => host.send(to, message)),
  }));
  return {
    ...changed,
    start(host, options) {
      const state: unknown = changed.start(host, options);
      flush();
      return state;
    },
    onMessage(state, message, from, host) {
      changed.onMessage(state, message, from, host);
      flush();
    },
    onTimer(state, timer, host) {
      changed.onTimer(state, timer, host);
      flush();
    },
  };
}
