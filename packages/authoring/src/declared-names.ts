/**
 * Looks up the names that a scenario declares, such as group names. Options such as `nodes` can depend on the run's
 * random settings, so a name may exist in only some runs.
 */
import {
  checkArguments,
  checkName,
  rememberCaller,
  ScenarioError,
  SeededStreams,
  type RandomStreams,
} from '@barksim/sim-core';
import type { Groups } from './groups.ts';
import { watchReads } from './node-view.ts';
import { forRun, type PerRun } from './per-run.ts';

/** Names can depend on random settings, so a name only counts as unknown if none of this many seeds declares it. */
const SEEDS = 200;

export class DeclaredNames {
  /**
   * The prototype for the `nodes` object passed to checks and roles. It throws when an unknown group is read. Known
   * groups are own properties, so reading them bypasses the proxy.
   */
  readonly groupGuard: object = watchReads({}, (key, trap) => this.#bindRead(key, trap));
  readonly #nodes: PerRun<Groups, any>;
  readonly #drawSettings: (streams: RandomStreams) => unknown;
  /** Groups that were missing when a check read them, but that exist in other runs. */
  readonly #optionalGroups = new Set<string>();

  constructor(nodes: PerRun<Groups, any>, drawSettings: (streams: RandomStreams) => unknown) {
    this.#nodes = nodes;
    this.#drawSettings = drawSettings;
  }

  /** Calls `list` with the settings of successive seeds, collecting names until it finds `wanted` or gives up. */
  find(wanted: string, list: (settings: unknown) => readonly string[]): string[] {
    const names = new Set<string>();
    for (let seed = 0; seed < SEEDS && !names.has(wanted); seed += 1) {
      const settings = this.#drawSettings(new SeededStreams(String(seed)));
      for (const name of list(settings)) names.add(name);
      if (settings === null) break;
    }
    return [...names];
  }

  /** Like `find`, but for the group names in the `nodes` option. */
  groups(wanted: string): string[] {
    if (typeof this.#nodes !== 'function') return Object.keys(this.#nodes);
    return this.find(wanted, (settings) => Object.keys(forRun(this.#nodes, settings)));
  }

  /**
   * Calls a user's callback up front to catch misspelled group names, since a run might never call it. It is passed an
   * empty `nodes` object, so other errors are expected and ignored.
   */
  bindArgument(call: (nodes: object) => unknown): void {
    try {
      call(Object.create(this.groupGuard));
    } catch (error) {
      if (error instanceof ScenarioError) throw error;
    }
  }

  #bindRead(group: string, callee: Function): void {
    if (group in Object.prototype || this.#optionalGroups.has(group)) return;
    const locate = rememberCaller(callee);
    checkArguments(locate, () => checkName(group, this.groups(group), `group '${group}' in a check or a role`));
    this.#optionalGroups.add(group);
  }
}
