/** The pluggable parts of a Raft node, which are passed to every handler. */
import type { RaftRules } from './rules/rules.ts';
import type { ServiceRunner } from './service.ts';
import type { StateMachine } from './state-machine.ts';

export interface RaftCore {
  readonly rules: RaftRules;
  readonly machine: StateMachine;
  /** Runs the application code that is active only on the leader. Null if there is no such code. */
  readonly service: ServiceRunner | null;
}
