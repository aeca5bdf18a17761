/** Extends the Raft settings with a lab test's steps, timed assertions and message budgets. */
import type { RaftOptions } from '@barksim/barkfs-nodes/raft';
import { MICROSECOND, MILLISECOND, type Micros } from '@barksim/authoring';
import { QUIET_LINK, type NetworkOptions } from '@barksim/authoring/protocols';
import type { RaftSettings } from '../../../../src/raft/settings.ts';
import type { TesterStep } from './tester.ts';

/** A condition that must hold at a given time. `sequence` numbers the tester's commands, starting at 1. */
export type Demand =
  /** A leader is followed by at least `followers` servers in its term, itself included. */
  | { readonly kind: 'leader'; readonly atMicros: Micros; readonly followers: number }
  /** No leader is followed by a majority. */
  | { readonly kind: 'no-leader'; readonly atMicros: Micros }
  /** At least `by` servers have applied the command and all earlier ones. */
  | { readonly kind: 'applied'; readonly atMicros: Micros; readonly sequence: number; readonly by: number }
  /** Like `applied`, but the tester must also have received the reply. */
  | { readonly kind: 'agreed'; readonly atMicros: Micros; readonly sequence: number; readonly by: number }
  | { readonly kind: 'not-applied'; readonly atMicros: Micros; readonly sequence: number }
  /** Exactly `entries` entries are committed: one per command, plus the leader's initial no-op. */
  | { readonly kind: 'committed'; readonly atMicros: Micros; readonly entries: number };

/**
 * Messages that a budget can count:
 *
 * - `requests`: requests between servers, heartbeats included. Replies are not counted, because the lab counts RPCs.
 * - `entries`: copies of client commands sent between servers.
 * - `refusals`: replies that reject AppendEntries.
 * - `snapshots`: snapshots sent.
 * - `answers`: replies to clients.
 */
export type Counted = 'requests' | 'entries' | 'refusals' | 'snapshots' | 'answers';

export interface Budget {
  /** The count is reported in coverage as `mit/<name>`. */
  readonly name: string;
  readonly counts: Counted;
  readonly fromMicros: Micros;
  readonly untilMicros: Micros;
  readonly atLeast: number;
  /** Null means no limit. */
  readonly atMost: number | null;
}

export interface LabSettings extends RaftSettings {
  readonly steps: readonly TesterStep[];
  readonly demands: readonly Demand[];
  readonly budgets: readonly Budget[];
  /** Maximum number of entries in a server's log. Null means no limit. */
  readonly maxLogEntries: number | null;
  /** Maximum length of a snapshot as JSON. Null means no limit. */
  readonly maxSnapshotChars: number | null;
}

/** The lab's unreliable network: messages take up to 27 ms, and one in ten is lost. */
export const UNRELIABLE: NetworkOptions = {
  defaults: {
    ...QUIET_LINK,
    delay: { kind: 'uniform', minMicros: 200 * MICROSECOND, maxMicros: 27 * MILLISECOND },
    lossPpm: 100_000,
  },
};

/**
 * A network with heavy reordering. The lab delays two in three replies by up to 2.2 s. Our election timeouts are
 * shorter, so we delay one in five messages by up to 600 ms.
 */
export const LONG_REORDERING: NetworkOptions = {
  defaults: { ...UNRELIABLE.defaults, reorderPpm: 200_000, reorderWindowMicros: 600 * MILLISECOND },
};

/** Election timeouts for the unreliable network: followers must tolerate several lost heartbeats (§5.6). */
export const SLOW_ELECTIONS: Partial<RaftOptions> = {
  electionTimeoutMinMicros: 300 * MILLISECOND,
  electionTimeoutMaxMicros: 600 * MILLISECOND,
  heartbeatMicros: 50 * MILLISECOND,
};
