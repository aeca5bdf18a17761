/** Defines a known Raft bug by replacing one function in `RaftRules` or by wrapping the node's handlers. */
import type { AnyProgram, PlantedBug } from '@barksim/authoring/protocols';
import {
  correctClientRules,
  correctRaftRules,
  makeKeyValueClient,
  makeRaftProgram,
  type KeyValueClientRules,
  type RaftProgram,
  type RaftRules,
  type RaftState,
  type SessionExpiry,
  type Snapshot,
} from '@barksim/barkfs-nodes/raft';
import type { Wrapper } from '../../wrappers.ts';

export type RaftWrapper = Wrapper<RaftProgram>;

/** A fault or feature that a bug needs in order to show up. */
export type RaftBugNeed =
  | 'loss'
  | 'reordering'
  | 'duplication'
  | 'delay'
  | 'partition'
  | 'one-way-partition'
  | 'crash'
  | 'disk'
  | 'clock'
  | 'membership'
  | 'snapshots'
  | 'transfer'
  | 'retries'
  | 'sessions';

export interface PlantedRaftBug extends PlantedBug {
  readonly needs: readonly RaftBugNeed[];
  /** Buggy replacements for functions in `correctRaftRules`, if the bug is in the server. */
  readonly rules?: Partial<RaftRules>;
  /** Buggy replacements for functions in `correctClientRules`, if the bug is in the client. */
  readonly clientRules?: Partial<KeyValueClientRules>;
  /** Wraps the server's program, for bugs that can't be expressed by replacing a rule. See `src/wrappers.ts`. */
  readonly wrap?: RaftWrapper;
  programs(): { readonly n: AnyProgram; readonly c: AnyProgram };
}

/** Defines a known bug, deriving `replaces` and `programs` from its rules or wrapper. */
export function raftBug(bug: Omit<PlantedRaftBug, 'replaces' | 'programs'>): PlantedRaftBug {
  const { rules, clientRules, wrap } = bug;
  return {
    ...bug,
    replaces: Object.keys({ ...rules, ...clientRules }),
    programs() {
      const server = makeRaftProgram({ ...correctRaftRules, ...rules });
      return { n: wrap?.(server) ?? server, c: makeKeyValueClient({ ...correctClientRules, ...clientRules }) };
    },
  };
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
