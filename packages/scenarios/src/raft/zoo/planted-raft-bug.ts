/** A known Raft bug: the correct protocol with one rule replaced, or with its program wrapped. */
import {
  correctClientRules,
  correctRaftRules,
  type KeyValueClientRules,
  type RaftRules,
} from '@barksim/barkfs-nodes/raft';
import type { PlantedBug } from '@barksim/authoring/faults';
import type { RaftWrapper } from './wrappers.ts';

/** Faults and features without which a bug has no effect. */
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
  readonly rules: RaftRules;
  readonly clientRules: KeyValueClientRules;
  /** Wraps the server's program, for bugs that no rule decides. See `wrappers.ts`. */
  readonly wrap?: RaftWrapper;
}

interface BugDefinition extends Omit<PlantedRaftBug, 'replaces' | 'rules' | 'clientRules'> {
  /** The faulty rule, for bugs of servers. */
  readonly rules?: Partial<RaftRules>;
  /** The faulty rule, for bugs of clients. */
  readonly clientRules?: Partial<KeyValueClientRules>;
}

/** Completes the rule tables with the correct rules. */
export function raftBug({ rules = {}, clientRules = {}, ...bug }: BugDefinition): PlantedRaftBug {
  return {
    ...bug,
    replaces: [...Object.keys(rules), ...Object.keys(clientRules)],
    rules: { ...correctRaftRules, ...rules },
    clientRules: { ...correctClientRules, ...clientRules },
  };
}
