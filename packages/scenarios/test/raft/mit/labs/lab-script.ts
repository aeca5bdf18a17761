/**
 * Builds a lab test as a sequence of commands, faults and assertions. The script has its own clock: each method acts at
 * the current time, and `wait` advances it.
 *
 * The MIT tests poll each condition for up to ten seconds. Here, a condition (`Demand`) must hold at a fixed time.
 */
import { MILLISECOND, SECOND, type Fault, type Micros, type RandomStream } from '@barksim/authoring';
import type { Target } from '@barksim/authoring/protocols';
import type { RaftSettings } from '../../../../src/raft/settings.ts';
import type { Budget, Counted, Demand, LabSettings } from './lab-settings.ts';
import type { TesterStep } from './tester.ts';

/** Time allowed to elect a leader and commit a command after a fault. The lab allows ten seconds. */
export const ELECTION_MICROS: Micros = 2 * SECOND;
/** Time allowed for all followers to apply a command when there are no faults. */
export const AGREEMENT_MICROS: Micros = 250 * MILLISECOND;
/** Separates consecutive steps, so that a step sees the effects of the previous one. */
const STEP_MICROS: Micros = 2 * MILLISECOND;

/** A fault that `LabScript.end` can end. */
export interface ActiveFault {
  readonly fault: Fault;
}

export interface BudgetLimits {
  readonly atLeast?: number;
  readonly atMost?: number;
}

interface OpenEndedFault extends ActiveFault {
  fault: Fault & { until?: Micros };
}

export class LabScript {
  readonly random: RandomStream;
  readonly servers: number;
  readonly #faults: OpenEndedFault[] = [];
  readonly #steps: TesterStep[] = [];
  readonly #demands: Demand[] = [];
  readonly #budgets: Budget[] = [];
  #at: Micros = 0;
  #sequence = 0;
  #quietFrom: Micros = 0;

  constructor(servers: number, random: RandomStream) {
    this.servers = servers;
    this.random = random;
  }

  get now(): Micros {
    return this.#at;
  }

  wait(micros: Micros): void {
    this.#at += micros;
  }

  waitBetween(minMicros: Micros, maxMicros: Micros): void {
    this.wait(this.random.int(minMicros, maxMicros));
  }

  /** Sends one command. `by` servers must apply it within `withinMicros`, and the tester must receive the reply. */
  agree(by: number = this.servers, withinMicros: Micros = AGREEMENT_MICROS): void {
    this.#steps.push({ do: 'agree', atMicros: this.#at });
    this.#sequence += 1;
    this.#at += withinMicros;
    this.#demands.push({ kind: 'agreed', atMicros: this.#at, sequence: this.#sequence, by });
  }

  /** Sends commands without waiting for replies. Returns the sequence number of the last one. */
  start(count: number, to: 'leader' | 'everyone' | number = 'leader'): number {
    this.#steps.push({ do: 'start', atMicros: this.#at, count, to });
    this.#sequence += count;
    this.#at += STEP_MICROS;
    return this.#sequence;
  }

  /** Assigns the current leader the role `remembered-1` on the first call, `remembered-2` on the second, and so on. */
  rememberLeader(): void {
    this.#steps.push({ do: 'remember-leader', atMicros: this.#at });
    this.#at += STEP_MICROS;
  }

  /** Isolates each of the nodes. The tester can still reach them, because the original lab calls servers directly. */
  disconnect(...nodes: Target[]): ActiveFault {
    return this.#begin((at) => ({ kind: 'isolation', nodes, except: ['tester'], at }));
  }

  /** Partitions the servers into groups. Clients can still reach every group. */
  partition(...groups: Target[][]): ActiveFault {
    return this.#begin((at) => ({ kind: 'partition', groups, at }));
  }

  /** Cuts power to the nodes, discarding their unsynced writes. */
  crash(...nodes: Target[]): ActiveFault {
    return this.#begin((at) => ({ kind: 'crash', nodes, at }));
  }

  /** Starts a fault just after any assertions scheduled for the current time. */
  #begin(faultAt: (at: Micros) => Fault): ActiveFault {
    this.#at += STEP_MICROS;
    const active = { fault: faultAt(this.#at) };
    this.#faults.push(active);
    this.#at += STEP_MICROS;
    return active;
  }

  end(...ended: ActiveFault[]): void {
    this.#at += STEP_MICROS;
    for (const active of ended) {
      const open = this.#faults.find((known) => known === active)!;
      open.fault = { ...open.fault, until: this.#at };
    }
    this.#quietFrom = this.#at;
    this.#at += STEP_MICROS;
  }

  demandLeader(followers: number): void {
    this.#demands.push({ kind: 'leader', atMicros: this.#at, followers });
  }

  demandNoLeader(): void {
    this.#demands.push({ kind: 'no-leader', atMicros: this.#at });
  }

  demandApplied(sequence: number, by: number): void {
    this.#demands.push({ kind: 'applied', atMicros: this.#at, sequence, by });
  }

  demandNotApplied(sequence: number): void {
    this.#demands.push({ kind: 'not-applied', atMicros: this.#at, sequence });
  }

  demandCommitted(entries: number): void {
    this.#demands.push({ kind: 'committed', atMicros: this.#at, entries });
  }

  /** Limits the number of messages sent from `fromMicros` to `untilMicros`, which defaults to the current time. */
  budget(
    name: string,
    counts: Counted,
    fromMicros: Micros,
    limits: BudgetLimits,
    untilMicros: Micros = this.#at,
  ): void {
    const { atLeast = 0, atMost = null } = limits;
    this.#budgets.push({ name, counts, fromMicros, untilMicros, atLeast, atMost });
  }

  get faults(): Fault[] {
    return this.#faults.map(({ fault }) => fault);
  }

  /** Returns the run's settings. Throws if the script outlasts the run, which would skip its last assertions. */
  settings(base: RaftSettings, durationMicros: Micros): LabSettings {
    if (this.#at >= durationMicros)
      throw new RangeError(
        `the script takes ${this.#at} us: expected it to end before the run, which takes ${durationMicros} us`,
      );
    const isEndless = this.#faults.some(({ fault }) => fault.until === undefined);
    return {
      ...base,
      quietFromMicros: isEndless || base.quietFromMicros === null ? null : this.#quietFrom,
      progressBoundMicros: durationMicros - this.#quietFrom,
      steps: this.#steps,
      demands: this.#demands,
      budgets: this.#budgets,
      maxLogEntries: null,
      maxSnapshotChars: null,
    };
  }
}
