/**
 * A run driven step by step by its caller, who can look at it along the way and continue it after its end. Used to
 * learn a scenario's ports, calls and timeouts before any faults are injected.
 */
import { WorldSource } from './build-world.ts';
import { boot, format } from '../engine/node/boot.ts';
import { beginOutage } from '../engine/node/node-life.ts';
import { runningProcesses, testedBy } from '../engine/report-tested.ts';
import type { World } from '../engine/world.ts';
import type { NodeId } from '../values/ids.ts';
import type { WorldView } from '../properties/observer.ts';
import { execute, reportEndedRun } from './run-seed.ts';
import type { RunOptions, RunReport } from './run.ts';
import type { Scenario } from './scenario.ts';
import type { Micros } from '../values/time.ts';

/** A run that its caller advances step by step. Methods do nothing after a violation. Call `dispose` when done. */
export class OpenRun {
  readonly #source: WorldSource;
  readonly #world: World;
  #thrown: unknown;

  constructor(scenario: Scenario, seed: string, options: Pick<RunOptions, 'plan' | 'watchesFields'>) {
    this.#source = new WorldSource(scenario, seed, options);
    this.#world = this.#source.create();
  }

  /** Boots every node except `absent`, which stays powered off. */
  boot(absent?: NodeId): void {
    const world = this.#world;
    this.#execute(() => {
      for (const node of world.nodes) {
        format(node, world);
        if (node.id === absent) beginOutage(node, { loss: 'power' }, world);
        else boot(node, world);
      }
    });
  }

  /** Runs to the planned end, and returns the same report as `runSeed`. The run can still continue. */
  finish(): RunReport {
    const world = this.#world;
    this.#execute(() => {
      world.runUntil(this.#source.untilMicros);
      world.finish();
    });
    return reportEndedRun({ source: this.#source, world, thrown: this.#thrown, codeCoverage: {} }, {});
  }

  /** Cuts the node's power and leaves it down. */
  crash(node: NodeId): void {
    this.#execute(() => beginOutage(this.#world.nodes[node]!, { loss: 'power' }, this.#world));
  }

  /** Continues until this time, or until `isDone` returns true after an event. */
  runUntil(untilMicros: Micros, isDone: () => boolean = () => false): void {
    const world = this.#world;
    this.#execute(() => {
      while (world.step(untilMicros)) if (isDone()) return;
      world.runUntil(Math.max(untilMicros, world.nowMicros));
    });
  }

  get hasFailed(): boolean {
    return this.#world.results.findings.firstViolation !== null;
  }

  get view(): WorldView {
    return this.#world.view;
  }

  get nowMicros(): Micros {
    return this.#world.nowMicros;
  }

  get events(): number {
    return this.#world.eventCount;
  }

  /** The node that handles the current event. */
  get eventNode(): NodeId {
    return this.#world.queue.node;
  }

  /** The length of the message chain that led to the current event. */
  get hops(): number {
    return this.#world.queue.hops;
  }

  get extraWork(): RunReport['extraWork'] {
    return Math.ceil(this.#world.results.tally.extraWork);
  }

  get fingerprint(): string {
    return this.#world.fingerprint.toString();
  }

  get processes(): RunReport['processes'] {
    return runningProcesses(this.#world.nodes);
  }

  get tested(): RunReport['tested'] {
    return testedBy(this.#world, false);
  }

  dispose(): void {
    this.#world.dispose();
  }

  #execute(body: () => void): void {
    if (this.hasFailed) return;
    try {
      this.#thrown = execute(this.#world, body);
    } catch (error) {
      this.#world.results.secrets.maskError(error);
      throw error;
    }
  }
}
