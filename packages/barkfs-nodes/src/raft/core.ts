/** The parts of a Raft program. */
import type { RaftRules } from './rules/rules.ts';
import type { ServiceRunner } from './service.ts';
import type { StateMachine } from './state-machine.ts';

export interface RaftCore {
  readonly rules: RaftRules;
  readonly machine: StateMachine;
  /** Runs the service's leader program. Null if there isn't one. */
  readonly service: ServiceRunner | null;
}
