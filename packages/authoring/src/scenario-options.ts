/** The options of `defineScenario`. */
import type { DisabledRule, DiskOptions, LinkOptions, NetworkOptions, RandomStream } from '@barksim/sim-core';
import type { Check } from './checks/check.ts';
import type { Duration } from './duration.ts';
import type { ExploreOptions } from './explore-scope.ts';
import type { FaultChoice } from './faults.ts';
import type { Groups, ViewsOf } from './groups.ts';
import type { KnownBugs } from './known-bugs.ts';
import type { PerRun } from './per-run.ts';

declare global {
  namespace Barksim {
    /** The options that an extension adds. Its package merges them into this interface. */
    // oxlint-disable-next-line no-unused-vars -- the merged options use it
    interface ScenarioOptions<Settings> {}
  }
}

export type AddedOptions<Settings> = Barksim.ScenarioOptions<Settings>;

/** The description of a cluster, for `defineScenario`. A scenario with a `nodeProcess` also has the `WorkloadOptions`. */
export interface ScenarioOptions<G extends Groups, Settings> extends AddedOptions<NoInfer<Settings>> {
  /** The name on the command line and in failure files. */
  readonly name: string;
  /** Says what the scenario tests. Lists show the first line. Default: the groups and their sizes. */
  readonly description?: string;

  /** Draws settings from the seed, such as the number of servers. Plain JSON. Other options can be functions of them. */
  readonly settings?: (random: RandomStream) => Settings;
  /** The nodes by group: a program, or `[count, program]`. */
  readonly nodes: G | ((settings: Settings) => G);
  /** The options of all links, or `{ defaults, links }`. Default: a healthy local network. */
  readonly network?: PerRun<Partial<LinkOptions> | NetworkOptions, NoInfer<Settings>>;
  /**
   * The nodes that answer at ports of `localhost`, such as `{ 5001: 'n1', 5002: 'n2' }`. Each process then reaches them there,
   * over the simulated network. At all other ports, `localhost` is the node of the process.
   */
  readonly localhost?: Readonly<Record<number, string>>;
  /** Default: a sync takes 0.1 to 0.5 ms. */
  readonly disk?: PerRun<DiskOptions, NoInfer<Settings>>;
  /** Duration of a run. Default: 10 s, unless the scenario ends by itself; and longer if `faults.until` or the last checks need it. */
  readonly duration?: Duration;
  /**
   * The time that the system gets to recover, once the faults are over. By then, the checks at the end must
   * hold, and all requests and calls must have ended. Default: 1 minute, or 6 with processes, of which the checks of a
   * busy system may get only 2.
   */
  readonly recoversWithin?: Duration;
  /**
   * The date that processes see at the start of a run, such as `'2026-03-29T00:59:55Z'`. Default: November 14, 2023. The
   * wall clocks of other nodes always start at 0.
   */
  readonly startDate?: string | Date;

  /** `[]` for none. Default: common faults in production, such as crashes and partitions. */
  readonly faults?: FaultChoice<Extract<keyof G, string>, ViewsOf<G>, Settings>;
  /** The properties, such as `[always('no debt', (nodes) => …), linearizable()]`. The checks run in this order. */
  readonly checks?: PerRun<readonly Check<ViewsOf<NoInfer<G>>, NoInfer<Settings>>[], NoInfer<Settings>>;
  /** Adjusts the built-in rules, which apply without a check. */
  readonly rules?: RuleOptions;

  /** Known bugs by name: the programs that contain the bug, by group. Or a list of bugs. `--bug NAME` plants one. */
  readonly bugs?: KnownBugs<Extract<keyof G, string>>;
  /** The small cluster for `barksim explore`, which tries every order of events. */
  readonly explore?: ExploreOptions<Extract<keyof G, string>, ViewsOf<G>>;
}

/** The option `rules`. */
export interface RuleOptions {
  /** Built-in rules to turn off, such as `process/answers`, or `process/answers:feed` for one group. */
  readonly disable?: readonly DisabledRule[];
  /** Findings that do not fail the test: the title from the report, and your reason. A campaign names those that it misses. */
  readonly accept?: Readonly<Record<string, string>>;
  /** Whether the warnings of built-in rules fail the test too, such as a suspected leak. Default: false. */
  readonly failOnWarnings?: boolean;
  /** Coverage that a few hundred seeds should reach, such as `fault/crash`. Campaigns list the names that they miss. */
  readonly expectedCoverage?: readonly string[];
}
