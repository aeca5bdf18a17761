/** Wrappers around a server's program, for bugs that can't be expressed by replacing a single rule. */
import type {
  RaftHost,
  RaftMessage,
  RaftProgram,
  RaftState,
  SessionExpiry,
  Snapshot,
} from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import { wrapHost } from '@barksim/authoring/protocols';

export type RaftWrapper = (program: RaftProgram) => RaftProgram;

/** Replaces members of the host while the node handles a message or a timer. `change` runs before the handler. */
export function withHost(change: (host: RaftHost, state: RaftState) => Partial<RaftHost>): RaftWrapper {
  return (program) => ({
    ...program,
    onMessage: (state, message, from, host) =>
      program.onMessage(state, message, from, wrapHost(host, change(host, state))),
    onTimer: (state, timer, host) => program.onTimer(state, timer, wrapHost(host, change(host, state))),
  });
}

/** Sends messages of one type without waiting for earlier disk writes. */
export function sendsEarly(type: RaftMessage['type']): RaftWrapper {
  return withHost((host) => ({
    sendWhenDurable: (to, message) =>
      message.type === type ? host.send(to, message) : host.sendWhenDurable(to, message),
  }));
}

/** Passes each outgoing message through `change`, and drops it if `change` returns undefined. */
export function changesSent(
  change: (message: RaftMessage, state: RaftState, to: NodeId) => RaftMessage | undefined,
): RaftWrapper {
  return withHost((host, state) => ({
    send(to, message) {
      const changed = change(message, state, to);
      if (changed !== undefined) host.send(to, changed);
    },
    sendWhenDurable(to, message) {
      const changed = change(message, state, to);
      if (changed !== undefined) host.sendWhenDurable(to, changed);
    },
  }));
}

/** Drops incoming messages that match `isIgnored` before the node sees them. */
export function ignores(isIgnored: (message: RaftMessage, state: RaftState) => boolean): RaftWrapper {
  return (program) => ({
    ...program,
    onMessage(state, message, from, host) {
      if (!isIgnored(message, state)) program.onMessage(state, message, from, host);
    },
  });
}

/** Changes the state at the end of each boot. */
export function afterBoot(change: (state: RaftState) => void): RaftWrapper {
  return (program) => ({
    ...program,
    start(host, options) {
      const state = program.start(host, options);
      change(state);
      return state;
    },
  });
}

/** Changes the state after an unchunked snapshot is installed. `before` holds the node's previous sessions. */
export function afterInstall(
  change: (state: RaftState, snapshot: Snapshot, before: SessionExpiry) => void,
): RaftWrapper {
  return (program) => ({
    ...program,
    onMessage(state, message, from, host) {
      const { snapshotIndex, expiry } = state;
      program.onMessage(state, message, from, host);
      if (message.type === 'install-snapshot' && state.snapshotIndex !== snapshotIndex)
        change(state, message.snapshot, expiry);
    },
  });
}
