/** Changes what a program does through its host, without changing the program. */
import type { Host, NodeProgram, Typed } from './node-contract.ts';

/**
 * Returns a host that passes every call on to `host`, except for the members in `changes`.
 *
 * @example
 * import { wrapHost, type Host } from 'barksim/nodes';
 *
 * const muted = (host: Host) => wrapHost(host, { send() {} });
 */
export function wrapHost<Message extends Typed, Timer extends Typed>(
  host: Host<Message, Timer>,
  changes: NoInfer<Partial<Host<Message, Timer>>>,
): Host<Message, Timer> {
  const { id, clock, random, disk, probe, history } = host;
  return {
    id,
    clock,
    random,
    disk,
    probe,
    history,
    get resolvesNames() {
      return host.resolvesNames ?? true;
    },
    send: (to, message) => host.send(to, message),
    sendWhenDurable: (to, message) => host.sendWhenDurable(to, message),
    whenDurable: (timer) => host.whenDurable(timer),
    after: (delay, timer) => host.after(delay, timer),
    resetTimer: (timer, delay) => host.resetTimer(timer, delay),
    cancelTimer: (timer) => host.cancelTimer(timer),
    exit: (code) => host.exit(code),
    ...changes,
  };
}

/**
 * Returns a program whose handlers all get a wrapped host. `changesOf` runs once for each host.
 *
 * @example
 * import { withWrappedHost, type AnyProgram } from 'barksim/nodes';
 *
 * const withEarlyReplies = (program: AnyProgram) =>
 *   withWrappedHost(program, (host) => ({ sendWhenDurable: (to, message) => host.send(to, message) }));
 */
export function withWrappedHost<State, Message extends Typed, Timer extends Typed, Options>(
  program: NodeProgram<State, Message, Timer, Options>,
  changesOf: NoInfer<(host: Host<Message, Timer>) => Partial<Host<Message, Timer>>>,
): NodeProgram<State, Message, Timer, Options> {
  const hosts = new WeakMap<Host<Message, Timer>, Host<Message, Timer>>();
  const wrapped = (host: Host<Message, Timer>): Host<Message, Timer> => {
    if (!hosts.has(host)) hosts.set(host, wrapHost(host, changesOf(host)));
    return hosts.get(host)!;
  };
  return {
    ...program,
    start: (host, options) => program.start(wrapped(host), options),
    onMessage: (state, message, from, host) => program.onMessage(state, message, from, wrapped(host)),
    onTimer: (state, timer, host) => program.onTimer(state, timer, wrapped(host)),
    ...(program.onSyncFailed && {
      onSyncFailed: (state, error, host) => program.onSyncFailed!(state, error, wrapped(host)),
    }),
  };
}
