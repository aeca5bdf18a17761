/** Types for the parts of the Go program's JSON that the scenario reads. */
import type { WasmState } from 'barksim';

interface Entry {
  readonly index: number;
  readonly term: number;
  readonly data?: string;
}

interface HardState {
  readonly term: number;
  readonly vote: number;
  readonly commit: number;
}

interface Exposed {
  readonly status: HardState & { role: 'follower' | 'pre-candidate' | 'candidate' | 'leader'; leader: number };
  readonly log?: readonly Entry[];
}

export type State = WasmState<Exposed>;

export interface DiskRecord extends HardState {
  readonly entries?: readonly Entry[];
}

/** A message from the Go program, which omits fields that are 0 or false. */
export interface Message {
  readonly type: string;
  readonly key?: string;
  readonly term?: number;
  readonly index?: number;
  readonly logTerm?: number;
  readonly entries?: readonly Entry[];
  readonly reject?: boolean;
  readonly context?: string;
}
