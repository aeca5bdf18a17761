/** The node program behind WebAssembly nodes. It passes events to the module and performs the actions it emits. */
import {
  DiskError,
  type Host,
  type NodeKind,
  type NodeProgram,
  type RuntimeProbe,
  type Typed,
} from '@barksim/sim-core';
import { noteInput } from '../paths/real-inputs.ts';
import { GuestError, type Effect, type GuestEvent } from './protocol.ts';
import { WasmGuest, type GuestSetup } from './wasm-guest.ts';

/** The part of a WebAssembly node's state that checks can see. The module's memory is opaque. */
export interface WasmState<Exposed = any> {
  /** The values published with the `expose` and `splice` effects, keyed by name. */
  readonly exposed: Exposed;
}

/** The settings shared by all nodes in a group. */
export interface WasmGroup extends GuestSetup {
  /** The module's real path. */
  readonly file: string;
  readonly group: string;
  readonly messageTypes: readonly string[];
  readonly options: unknown;
  /** The names of all nodes, indexed by id. */
  readonly names: readonly string[];
  readonly peers: readonly string[];
}

type WasmTimer = { readonly type: 'timer'; readonly name: string } | { readonly type: 'synced' };

/** The name of the on-disk log for the module's `append` effects. */
const RECORDS = 'records';
/** The name of the on-disk cell for its `save` effects. */
const SAVED = 'saved';

const guests = new WeakMap<WasmState, WasmGuest>();

export const WASM_NODE: NodeKind<WasmState> = {
  name: 'WebAssembly node',
  canCheckpoint: false,
  runsOn: [],
  eventCost: 50,
  features: [],
  protocolAdvice: 'expected one of the `messageTypes` passed to wasmNode(). WebAssembly nodes cannot use TCP or UDP',
  inspector: {},
  dispose(state) {
    guests.get(state)?.dispose();
    guests.delete(state);
  },
};

export function createWasmProgram(group: WasmGroup): NodeProgram<WasmState, Typed, WasmTimer, unknown> {
  const { messageTypes, options, names, peers } = group;

  /**
   * Passes an event to the module. The actions that it requests are performed after it returns, because they may throw
   * exceptions that WebAssembly code can't handle.
   */
  function handle(state: WasmState, event: GuestEvent, host: Host): void {
    for (const effect of guests.get(state)!.step(event, host)) apply(effect, state, host, group);
  }

  return {
    kind: group.group,
    messageTypes,
    timerTypes: ['timer', 'synced'],
    start(host) {
      noteInput('bytes', group.file);
      const node = names[host.id]!;
      const isDurable = (host.probe as RuntimeProbe).isDiskDurable();
      const records = recoverRecords(host, isDurable);
      const saved = host.disk.cell(SAVED).read();
      // A sync doesn't cover what an earlier, failed sync has dropped, unless it's written again.
      if (!isDurable && saved !== undefined) host.disk.cell(SAVED).write(saved);
      const state = { exposed: {} };
      guests.set(state, new WasmGuest(group, node, host));
      handle(state, { event: 'start', node, peers, options, records, saved, isDurable }, host);
      return state;
    },
    onMessage: (state, message, from, host) => handle(state, { event: 'message', from: names[from]!, message }, host),
    onTimer: (state, timer, host) =>
      handle(state, timer.type === 'timer' ? { event: 'timer', name: timer.name } : { event: 'synced' }, host),
  };
}

/** Reads the log up to the first torn write. Rewrites the records, unless they are known to be durable. */
function recoverRecords({ disk }: Host, isDurable: boolean): unknown[] {
  const log = disk.log(RECORDS);
  const records: unknown[] = [];
  try {
    while (records.length < log.lastIndex) records.push(log.get(records.length + 1));
  } catch (error) {
    if (!(error instanceof DiskError) || error.code !== 'ETORN') throw error;
    log.truncateFrom(records.length + 1);
  }
  if (!isDurable) for (let index = 1; index <= records.length; index += 1) log.rewrite(index);
  return records;
}

function apply(effect: Effect, state: WasmState, host: Host, { names, messageTypes }: WasmGroup): void {
  const { exposed } = state;
  const refuse = (problem: string): never => {
    throw new GuestError(`${names[host.id]} ${problem}`);
  };
  switch (effect.effect) {
    case 'send': {
      const { to, message } = effect;
      if (!names.includes(to))
        refuse(`sent a message to the unknown node '${to}': expected one of ${names.join(', ')}`);
      if (!messageTypes.includes(message.type))
        refuse(`sent the unknown message type '${message.type}': add it to \`messageTypes\` in wasmNode()`);
      return host.send(names.indexOf(to), message);
    }
    case 'timer': {
      const { name, afterMicros } = effect;
      const { timers } = guests.get(state)!;
      if (timers.has(name) && host.resetTimer(timers.get(name)!, afterMicros)) return;
      return void timers.set(name, host.after(afterMicros, { type: 'timer', name } as WasmTimer));
    }
    case 'append':
      return void host.disk.log(RECORDS).append(effect.record);
    case 'save':
      return host.disk.cell(SAVED).write(effect.value);
    case 'sync':
      return host.whenDurable({ type: 'synced' });
    case 'warn': {
      const finding = { subject: effect.name, expected: 'no warnings', seen: `on ${names[host.id]}, ${effect.text}` };
      return (host.probe as RuntimeProbe).report({ ...finding, rule: 'node/warning', isWarning: true });
    }
    case 'expose':
      exposed[effect.name] = effect.value;
      return;
    case 'splice': {
      const { name, keep, items } = effect;
      const list = (exposed[name] ??= []);
      if (!Array.isArray(list) || list.length < keep)
        refuse(`tried to keep ${keep} items of the exposed value '${name}', which is too short or is not a list`);
      list.length = keep;
      for (const item of items) list.push(item);
    }
  }
}
