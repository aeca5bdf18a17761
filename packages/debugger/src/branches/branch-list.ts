/** The branches of a run, by name. */
import type { Timeline } from '@barksim/sim-core';
import type { BranchChange } from './change.ts';
import { openBranch, runBranch, type Branch } from './run-branch.ts';

export class BranchList {
  readonly #timeline: Timeline;
  readonly #branches = new Map<string, Branch>();

  constructor(timeline: Timeline) {
    this.#timeline = timeline;
  }

  /** Runs a branch. The name says what has changed, such as `drop-357`. Throws ChangeError if nothing can change. */
  run(change: BranchChange): string {
    const branch = runBranch(this.#timeline, change);
    const name = this.#nameOf(change);
    this.#branches.set(name, branch);
    return name;
  }

  #nameOf(change: BranchChange): string {
    const { plan, scenario, bug } = this.#timeline;
    switch (change.action) {
      case 'without':
        if (typeof change.fault === 'string') return `without-${change.fault}`;
        return `without-${plan.faults[change.fault]!.kind}-${change.fault}`;
      case 'crash':
        return `crash-${scenario.build(plan, bug).nodes[change.node]!.name}-${change.event}`;
      default:
        return `${change.action}-${change.event}`;
    }
  }

  get names(): string[] {
    return [...this.#branches.keys()];
  }

  find(name: string): Branch | undefined {
    return this.#branches.get(name);
  }

  /** Returns the events of a branch. */
  open(branch: Branch): Timeline {
    return openBranch(this.#timeline, branch);
  }
}
