// Runs a network, clock or TCP case from peers/ as a group of state machines, Node.js processes or Linux programs.
import assert from 'node:assert/strict';
import { always, MILLISECOND, nodeProcess, program } from 'barksim';
import { linuxServer } from 'barksim/servers';
import { FEED_RESUMES } from './cases.mjs';
import { PROTOCOLS, startRole, TICK_MILLIS } from './peers/protocols.mjs';
import { ask } from './processes.mjs';
import { PORT } from './stores/serve.mjs';

/** A state machine's wall clock starts at 0, and a real one doesn't. */
const EPOCH_MILLIS = 1e12;

function stateMachineOf(protocol, isBuggy) {
  const roles = Object.values(protocol);
  const ioOf = (state, node) => ({
    isBuggy,
    bootId: state.bootId,
    wallMillis: () => EPOCH_MILLIS + Math.floor(node.clock.wall() / MILLISECOND),
    monotonicMillis: () => Math.floor(node.clock.monotonic() / MILLISECOND),
    send: (role, message) => node.send(Object.keys(protocol).indexOf(role), message),
    save(number) {
      node.disk.cell('saved').write(number);
      node.whenDurable('saved');
    },
    load: () => node.disk.cell('saved').read() ?? 0,
    check: (holds) => void (state.holds &&= holds),
  });
  const receive = (state, message, _from, node) =>
    void roles[node.id].on[message.type](state.role, message, ioOf(state, node));
  return program({
    start(node) {
      node.after(TICK_MILLIS * MILLISECOND, 'tick');
      const state = { holds: true, bootId: node.random.int(1, 1e6) };
      return { ...state, role: startRole(roles[node.id], ioOf(state, node)) };
    },
    timers: {
      tick(state, node) {
        node.after(TICK_MILLIS * MILLISECOND, 'tick');
        roles[node.id].tick?.(state.role, ioOf(state, node));
      },
      saved() {},
    },
    on: Object.fromEntries(roles.flatMap(({ on = {} }) => Object.keys(on).map((type) => [type, receive]))),
  });
}

/** Returns the scenario's options. `env` lets the workload's process define the same scenario again. */
export function withPeers({ name, promise, messageBytes = 0 }, { kind, variant, faults, binaries, env }) {
  const protocol = PROTOCOLS[name];
  const count = protocol === undefined ? 2 : Object.keys(protocol).length;
  if (kind === 'state-machine') {
    const checks = [always(promise, ({ n }) => n.every(({ state }) => state.holds))];
    return { nodes: { n: [count, stateMachineOf(protocol, variant === 'buggy')] }, faults, checks };
  }

  const options = { env: { CASE: name, VARIANT: variant, PROMISE: promise, MESSAGE_BYTES: String(messageBytes) } };
  const linux = (more) => linuxServer({ command: `${binaries}/peers`, port: PORT, ...options, ...more });
  const node = (more) => nodeProcess(`./peers/${protocol === undefined ? 'tcp' : 'udp'}.mjs`, { ...options, ...more });
  if (name === 'correct/send-then-exit') return { nodes: { server: linux(), client: node() }, faults };

  const onError = 'report-exits';
  const peer = kind === 'linux' ? linux({ onError, args: (self) => [self.name] }) : node({ onError });
  return {
    nodes: { n: [count, peer] },
    faults,
    test: { env, steps: 8 },
    recoversWithin: '30s',
    workload: { get: ({ attempt }) => attempt(() => ask('n1', 'get')) },
    finalCheck: async () => assert.equal(await ask('n1', 'get'), 0, `expected that ${FEED_RESUMES}`),
  };
}
