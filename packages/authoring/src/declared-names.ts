/** The names that a scenario declares. If its options are functions of the settings, only some runs may have a name. */
import {
  checkArguments,
  checkName,
  rememberCaller,
  ScenarioError,
  SeededStreams,
  type RandomStreams,
} from '@barksim/sim-core';
import type { Groups } from './groups.ts';
import { PROBED_MEMBERS } from './node-view.ts';
import { forRun, type PerRun } from './per-run.ts';

/** A name is unknown if the settings of none of these seeds have it. */
const SEEDS = 200;

export class DeclaredNames {
  /**
   * The prototype of the nodes by group, as checks and roles get them. It refuses an unknown group. A known one is an own
   * property, and so is read as fast as ever.
   */
  readonly groupGuard: object;
  readonly #nodes: PerRun<Groups, any>;
  readonly #drawSettings: (streams: RandomStreams) => unknown;
  /** The groups that a check has missed in one run, but that other runs have. */
  readonly #optionalGroups = new Set<string>();

  constructor(nodes: PerRun<Groups, any>, drawSettings: (streams: RandomStreams) => unknown) {
    this.#nodes = nodes;
    this.#drawSettings = drawSettings;
    const get = (target: object, key: string | symbol): unknown => {
      if (typeof key === 'string' && !(key in target) && !PROBED_MEMBERS.includes(key)) this.#bindRead(key, get);
      return Reflect.get(target, key);
    };
    this.groupGuard = new Proxy({}, { get });
  }

  /** Returns the names that `list` has for the settings of one seed after the other, until `wanted` is among them. */
  find(wanted: string, list: (settings: unknown) => readonly string[]): string[] {
    const names = new Set<string>();
    for (let seed = 0; seed < SEEDS && !names.has(wanted); seed += 1) {
      const settings = this.#drawSettings(new SeededStreams(String(seed)));
      for (const name of list(settings)) names.add(name);
      if (settings === null) break;
    }
    return [...names];
  }

  /** Returns the groups of the option `nodes`, like `find`. */
  groups(wanted: string): string[] {
    if (typeof this.#nodes !== 'function') return Object.keys(this.#nodes);
    return this.find(wanted, (settings) => Object.keys(forRun(this.#nodes, settings)));
  }

  /** Binds the groups in the parameter of a function that a run may never call. It gets no nodes, so it may well throw. */
  bindArgument(call: (nodes: object) => unknown): void {
    try {
      call(Object.create(this.groupGuard));
    } catch (error) {
      if (error instanceof ScenarioError) throw error;
    }
  }

  #bindRead(group: string, callee: Function): void {
    if (this.#optionalGroups.has(group)) return;
    const locate = rememberCaller(callee);
    checkArguments(locate, () => checkName(group, this.groups(group), `group '${group}' in a check or a role`));
    this.#optionalGroups.add(group);
  }
}
