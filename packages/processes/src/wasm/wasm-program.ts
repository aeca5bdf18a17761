/** The node program behind WebAssembly nodes. It passes events to the module and performs the actions it emits. */
import { DiskError, type Host, type Micros, type NodeKind, type NodeProgram, type Typed } from '@barksim/sim-core';
import { GuestError, type Effect, type GuestEvent } from './protocol.ts';
import { WasmGuest } from './wasm-guest.ts';

/** The part of a WebAssembly node's state that checks can see. The module's memory is opaque. */
export interface WasmState<Exposed = any> {
  /** The values published with the `expose` and `splice` effects, keyed by name. */
  readonly exposed: Exposed;
}

/** The settings shared by all nodes in a group. */
export interface WasmGroup {
  readonly group: string;
  readonly module: WebAssembly.Module;
  readonly messageTypes: readonly string[];
  readonly options: unknown;
  /** The names of all nodes, indexed by id. */
  readonly names: readonly string[];
  readonly peers: readonly string[];
  readonly epochMicros: Micros;
}

type WasmTimer = { readonly type: 'timer'; readonly name: string } | { readonly type: 'synced' };

/** The name of the on-disk log for the module's `append` effects. */
const RECORDS = 'records';

const guests = new WeakMap<WasmState, WasmGuest>();

export const WASM_NODE: NodeKind<WasmState> = {
  name: 'WebAssembly node',
  canCheckpoint: false,
  runsOn: [],
  eventCost: 50,
  features: [],
  protocolAdvice: 'expected one of the `messageTypes` passed to wasmNode(). WebAssembly nodes cannot use TCP or UDP',
  inspector: {},
  dispose: (state) => void guests.delete(state),
};

export function createWasmProgram(group: WasmGroup): NodeProgram<WasmState, Typed, WasmTimer, unknown> {
  const { module, messageTypes, options, names, peers, epochMicros } = group;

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
      const node = names[host.id]!;
      const records = recoverRecords(host);
      const state = { exposed: {} };
      guests.set(state, new WasmGuest(module, node, host, epochMicros));
      handle(state, { event: 'start', node, peers, options, records }, host);
      return state;
    },
    onMessage: (state, message, from, host) => handle(state, { event: 'message', from: names[from]!, message }, host),
    onTimer: (state, timer, host) =>
      handle(state, timer.type === 'timer' ? { event: 'timer', name: timer.name } : { event: 'synced' }, host),
  };
}

/** Reads the log up to the first torn write. Rewrites the records, in case they weren't durable before the restart. */
function recoverRecords({ disk }: Host): unknown[] {
  const log = disk.log(RECORDS);
  const records: unknown[] = [];
  try {
    while (records.length < log.lastIndex) records.push(log.get(records.length + 1));
  } catch (error) {
    if (!(error instanceof DiskError) || error.code !== 'ETORN') throw error;
    log.truncateFrom(records.length + 1);
  }
  for (let index = 1; index <= records.length; index += 1) log.rewrite(index);
  return records;
}

function apply(effect: Effect, { exposed }: WasmState, host: Host, { names, messageTypes }: WasmGroup): void {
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
    case 'timer':
      return void host.after(effect.afterMicros, { type: 'timer', name: effect.name } as WasmTimer);
    case 'append':
      return void host.disk.log(RECORDS).append(effect.record);
    case 'sync':
      return host.whenDurable({ type: 'synced' });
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
