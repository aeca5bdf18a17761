/** Bugs that can be planted in a scenario to confirm that its faults and checks catch them. */
import { checkName, ContractError, type PlantedBug } from '@barksim/sim-core';
import { checkProgram, type GroupProgram, type Programs } from './groups.ts';

/** The programs that contain a bug, by group. */
export type BuggyPrograms<Name extends string = string> = { readonly [Group in Name]?: GroupProgram };

/** A known bug with its description, for `barksim list`. Only `id` and `programs` are required. */
export interface KnownBug<Name extends string = string> extends Partial<PlantedBug> {
  readonly id: string;
  /** Returns the buggy programs by group. Called once, when the bug is first planted. */
  programs(): BuggyPrograms<Name>;
}

/** The `bugs` option: buggy programs by bug name, or a list of bugs with descriptions. */
export type KnownBugs<Name extends string = string> =
  | Readonly<Record<string, BuggyPrograms<NoInfer<Name>>>>
  | readonly KnownBug<NoInfer<Name>>[];

export class BugList {
  readonly #bugs: readonly KnownBug[];
  readonly #programs = new Map<string, Programs>();

  /** Throws ContractError if two bugs have the same id. */
  constructor(bugs: KnownBugs) {
    this.#bugs = Array.isArray(bugs)
      ? bugs
      : Object.entries(bugs).map(([id, programs]) => ({ id, programs: () => programs }));
    const ids = this.#bugs.map((bug) => bug.id);
    const repeated = ids.find((id, position) => ids.indexOf(id) < position);
    if (repeated !== undefined) throw new ContractError(`two bugs have the id '${repeated}': give each a unique id`);
  }

  /** Returns the bugs with defaults filled in. By default, a bug may violate any of the scenario's properties. */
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

  /** Returns a bug's programs. Throws ContractError if the bug is unknown or refers to a group outside `groups`. */
  programsOf(id: string, scenario: string, groups: readonly string[]): Programs {
    const bug = this.#bugs.find((each) => each.id === id);
    if (bug === undefined) {
      const known = this.#bugs.map((each) => each.id).join(', ');
      const hint = known === '' ? "it doesn't define any bugs" : `expected one of ${known}`;
      throw new ContractError(`${scenario} has no bug '${id}': ${hint}`);
    }
    if (!this.#programs.has(id)) this.#programs.set(id, bug.programs() as Programs);
    return checkBuggyPrograms(id, this.#programs.get(id)!, () => groups);
  }
}

/** Throws ContractError unless the bug replaces at least one program, and all of its groups and programs are valid. */
export function checkBuggyPrograms(
  id: string,
  programs: Programs,
  findGroups: (wanted: string) => readonly string[],
): Programs {
  const replaced = Object.entries(programs ?? {});
  if (replaced.length === 0) throw new ContractError(`the bug '${id}' has no programs: list them by group name`);
  for (const [group, program] of replaced) {
    checkName(group, findGroups(group), `group '${group}' in the bug '${id}'`);
    checkProgram(program, group);
  }
  return programs;
}
