/** Wrappers around a node's program, for known bugs that can't be expressed by replacing a single rule. */
import type { NodeId } from '@barksim/authoring';
import { wrapHost, type AnyProgram } from '@barksim/authoring/protocols';

export type Wrapper<Program> = (program: Program) => Program;

type StateOf<Program extends AnyProgram> = Parameters<Program['onMessage']>[0];
type MessageOf<Program extends AnyProgram> = Parameters<Program['onMessage']>[1];
type HostOf<Program extends AnyProgram> = Parameters<Program['onMessage']>[3];

/** Returns the message to use instead, or undefined to drop it. `peer` is its sender or receiver. */
type MessageChange<Program extends AnyProgram> = (
  message: MessageOf<Program>,
  state: StateOf<Program>,
  peer: NodeId,
  host: HostOf<Program>,
) => MessageOf<Program> | undefined;

/** Calls `around` for each message and timer. It must call `handle` to run the original handler. */
export function aroundEvents<Program extends AnyProgram>(
  around: (handle: (host: HostOf<Program>) => void, host: HostOf<Program>, state: StateOf<Program>) => void,
): Wrapper<Program> {
  return (program) => ({
    ...program,
    onMessage: (state, message, from, host) =>
      around((used) => program.onMessage(state, message, from, used), host, state),
    onTimer: (state, timer, host) => around((used) => program.onTimer(state, timer, used), host, state),
  });
}

/** Replaces members of the host while the node handles a message or a timer. `change` runs before the handler. */
export function withHost<Program extends AnyProgram>(
  change: (host: HostOf<Program>, state: StateOf<Program>) => Partial<HostOf<Program>>,
): Wrapper<Program> {
  return aroundEvents<Program>((handle, host, state) => handle(wrapHost<any, any>(host, change(host, state))));
}

/** Sends messages of one type without waiting for earlier disk writes. */
export function sendsEarly<Program extends AnyProgram>(type: MessageOf<Program>['type']): Wrapper<Program> {
  return aroundEvents<Program>((handle, host) => {
    const sendWhenDurable = (to: NodeId, message: MessageOf<Program>) =>
      message.type === type ? host.send(to, message) : host.sendWhenDurable(to, message);
    handle(wrapHost(host, { sendWhenDurable }));
  });
}

export function changesSent<Program extends AnyProgram>(change: MessageChange<Program>): Wrapper<Program> {
  return aroundEvents<Program>((handle, host, state) => {
    const changing = (method: 'send' | 'sendWhenDurable') => (to: NodeId, message: MessageOf<Program>) => {
      const changed = change(message, state, to, host);
      if (changed !== undefined) host[method](to, changed);
    };
    handle(wrapHost(host, { send: changing('send'), sendWhenDurable: changing('sendWhenDurable') }));
  });
}

export function changesReceived<Program extends AnyProgram>(change: MessageChange<Program>): Wrapper<Program> {
  return (program) => ({
    ...program,
    onMessage(state, message, from, host) {
      const changed = change(message, state, from, host);
      if (changed !== undefined) program.onMessage(state, changed, from, host);
    },
  });
}

export function afterBoot<Program extends AnyProgram>(change: (state: StateOf<Program>) => void): Wrapper<Program> {
  return (program) => ({
    ...program,
    start(host, options) {
      const state = program.start(host, options);
      change(state);
      return state;
    },
  });
}
