/** Bugs that a scenario contains on request. They show that its faults and properties find something. */
import { ContractError, type PlantedBug } from '@barksim/sim-core';
import type { GroupProgram, Programs } from './groups.ts';

/** The programs that contain a bug, by group. */
export type BuggyPrograms<Name extends string = string> = { readonly [Group in Name]?: GroupProgram };

/** A known bug with its description, for `barksim list`. Only `id` and `programs` are required. */
export interface KnownBug<Name extends string = string> extends Partial<PlantedBug> {
  readonly id: string;
  /** Runs once, when the bug is first planted. */
  programs(): BuggyPrograms<Name>;
}

/** Programs by the name of the bug, or a list of described bugs. */
export type KnownBugs<Name extends string = string> =
  | Readonly<Record<string, BuggyPrograms<NoInfer<Name>>>>
  | readonly KnownBug<NoInfer<Name>>[];

export class BugList {
  readonly #bugs: readonly KnownBug[];
  readonly #programs = new Map<string, Programs>();

  constructor(bugs: KnownBugs) {
    this.#bugs = Array.isArray(bugs)
      ? bugs
      : Object.entries(bugs).map(([id, programs]) => ({ id, programs: () => programs }));
  }

  /** A bug may violate any of `properties`, unless it says otherwise. */
  describe(properties: readonly string[]): PlantedBug[] {
    return this.#bugs.map(
      ({ id, summary = id, source = '', expectedProperties = properties, replaces = [], needs = [] }) => ({
        id,
        summary,
        source,
        expectedProperties,
        replaces,
        needs,
      }),
    );
  }

  /** Throws ContractError if the bug is unknown. `scenario` is a name. */
  programsOf(id: string, scenario: string): Programs {
    const bug = this.#bugs.find((each) => each.id === id);
    if (bug === undefined) {
      const known = this.#bugs.map((each) => each.id).join(', ') || 'none';
      throw new ContractError(`${scenario} has no bug '${id}': expected one of ${known}`);
    }
    if (!this.#programs.has(id)) this.#programs.set(id, bug.programs() as Programs);
    return this.#programs.get(id)!;
  }
}
