/** Bugs that a scenario contains on request. They show that its faults and properties find something. */
import { checkName, ContractError, type PlantedBug } from '@barksim/sim-core';
import { checkProgram, type GroupProgram, type Programs } from './groups.ts';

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

  /** Throws ContractError if a bug is invalid. */
  constructor(bugs: KnownBugs) {
    this.#bugs = Array.isArray(bugs)
      ? bugs
      : Object.entries(bugs).map(([id, programs]) => ({ id, programs: () => programs }));
    const ids = this.#bugs.map((bug) => bug?.id);
    if (this.#bugs.some((bug) => typeof bug?.id !== 'string' || typeof bug.programs !== 'function'))
      throw new ContractError('invalid list of `bugs`: expected entries such as { id, programs: () => ({ server }) }');
    const repeated = ids.find((id, position) => ids.indexOf(id) < position);
    if (repeated !== undefined) throw new ContractError(`two bugs have the id '${repeated}': expected different ids`);
  }

  /** A bug may violate any of the scenario's properties, unless it says otherwise. */
  describe(listProperties: () => readonly string[]): PlantedBug[] {
    return this.#bugs.map(
      ({ id, summary = id, source = '', expectedProperties = listProperties(), replaces = [], needs = [] }) => ({
        id,
        summary,
        source,
        expectedProperties,
        replaces,
        needs,
      }),
    );
  }

  /** Throws ContractError if the bug is unknown, or changes none of the `groups`. `scenario` is a name. */
  programsOf(id: string, scenario: string, groups: readonly string[]): Programs {
    const bug = this.#bugs.find((each) => each.id === id);
    if (bug === undefined) {
      const known = this.#bugs.map((each) => each.id).join(', ') || 'none';
      throw new ContractError(`${scenario} has no bug '${id}': expected one of ${known}`);
    }
    if (!this.#programs.has(id)) this.#programs.set(id, bug.programs() as Programs);
    return checkBuggyPrograms(id, this.#programs.get(id)!, () => groups);
  }
}

/** Throws ContractError unless the bug replaces the programs of some of the groups in the result of `findGroups`. */
export function checkBuggyPrograms(
  id: string,
  programs: Programs,
  findGroups: (wanted: string) => readonly string[],
): Programs {
  const replaced = Object.entries(programs ?? {});
  if (replaced.length === 0) throw new ContractError(`the bug '${id}' has no programs: expected programs by group`);
  for (const [group, program] of replaced) {
    checkName(group, findGroups(group), `group '${group}' in the bug '${id}'`);
    checkProgram(program, group);
  }
  return programs;
}
