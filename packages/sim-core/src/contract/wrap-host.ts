/** Overrides parts of a program's host, to change its behavior without editing the program. */
import type { Typed } from '../values/ids.ts';
import type { Host, NodeProgram } from './node-contract.ts';

type HostChanges<Message extends Typed, Timer extends Typed> = Partial<Omit<Host<Message, Timer>, 'resolvesNames'>>;

/**
 * Returns a host that forwards every call to `host`, except for the members in `changes`.
 *
 * @example
 * import { wrapHost, type Host } from 'barksim/protocols';
 *
 * const muted = (host: Host) => wrapHost(host, { send() {} });
 */
export function wrapHost<Message extends Typed, Timer extends Typed>(
  host: Host<Message, Timer>,
  changes: NoInfer<HostChanges<Message, Timer>>,
): Host<Message, Timer> {
  // As class fields, these functions would keep each finished world alive (docs/internals/performance.md).
  const methods: Omit<Host<Message, Timer>, keyof ForwardingHost> = {
    send: (to, message) => host.send(to, message),
    sendWhenDurable: (to, message) => host.sendWhenDurable(to, message),
    whenDurable: (timer) => host.whenDurable(timer),
    after: (delay, timer) => host.after(delay, timer),
    resetTimer: (id, delay) => host.resetTimer(id, delay),
    cancelTimer: (id) => host.cancelTimer(id),
    exit: (code) => host.exit(code),
  };
  return Object.assign(new ForwardingHost(host), methods, changes);
}

/** The non-method members of a wrapped host. It's a class because object literals with getters are slow in V8. */
class ForwardingHost {
  readonly id: Host['id'];
  readonly clock: Host['clock'];
  readonly random: Host['random'];
  readonly disk: Host['disk'];
  readonly probe: Host['probe'];
  readonly history: Host['history'];
  readonly #host: Host;

  constructor(host: Host) {
    this.#host = host;
    this.id = host.id;
    this.clock = host.clock;
    this.random = host.random;
    this.disk = host.disk;
    this.probe = host.probe;
    this.history = host.history;
  }

  get resolvesNames(): boolean {
    return this.#host.resolvesNames ?? true;
  }
}

/**
 * Returns a program whose handlers all receive a wrapped host. `changesOf` runs once for each host.
 *
 * @example
 * import { withWrappedHost, type AnyProgram } from 'barksim/protocols';
 *
 * const withEarlyReplies = (program: AnyProgram) =>
 *   withWrappedHost(program, (host) => ({ sendWhenDurable: (to, message) => host.send(to, message) }));
 */
export function withWrappedHost<State, Message extends Typed, Timer extends Typed, Options>(
  program: NodeProgram<State, Message, Timer, Options>,
  changesOf: NoInfer<(host: Host<Message, Timer>) => HostChanges<Message, Timer>>,
): NodeProgram<State, Message, Timer, Options> {
  const hosts = new WeakMap<Host<Message, Timer>, Host<Message, Timer>>();
  const wrapped = (host: Host<Message, Timer>): Host<Message, Timer> => {
    if (!hosts.has(host)) hosts.set(host, wrapHost(host, changesOf(host)));
    return hosts.get(host)!;
  };
  return {
    ...program,
    // The wrapper may keep a message, or send it twice.
    sendsCopies: false,
    start: (host, options) => program.start(wrapped(host), options),
    onMessage: (state, message, from, host) => program.onMessage(state, message, from, wrapped(host)),
    onTimer: (state, timer, host) => program.onTimer(state, timer, wrapped(host)),
    ...(program.onSyncFailed && {
      onSyncFailed: (state, error, host) => program.onSyncFailed!(state, error, wrapped(host)),
    }),
  };
}
