/** Types for the `defineScenario` options. */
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

/** Options for `defineScenario`. A scenario with a `nodeProcess` also accepts `WorkloadOptions`. */
export interface ScenarioOptions<G extends Groups, Settings> extends AddedOptions<NoInfer<Settings>> {
  /** Identifies the scenario on the command line and in failure files. */
  readonly name: string;
  /** Describes what the scenario tests. Listings show the first line. Default: the groups and their sizes. */
  readonly description?: string;

  /** Generates a run's settings as plain JSON, such as the number of servers. Other options can depend on them. */
  readonly settings?: (random: RandomStream) => Settings;
  /** The nodes by group: a program, or `[count, program]`. */
  readonly nodes: G | ((settings: Settings) => G);
  /** Options for all network links, or `{ defaults, links }`. Default: a healthy local network. */
  readonly network?: PerRun<Partial<Omit<LinkOptions, 'fifo'>> | NetworkOptions, NoInfer<Settings>>;
  /**
   * Maps `localhost` ports to nodes, such as `{ 5001: 'n1', 5002: 'n2' }`. Connections to these ports go over the
   * simulated network. On all other ports, `localhost` is the process's own node.
   */
  readonly localhost?: Readonly<Record<number, string>>;
  /** Disk latencies. By default, a sync takes 0.1 to 0.5 ms. */
  readonly disk?: PerRun<DiskOptions, NoInfer<Settings>>;
  /**
   * How long a run lasts. Default: 10 s, or longer if `faults.until` or the final checks need more time. With a
   * workload, the default depends on how long the workload takes.
   */
  readonly duration?: Duration;
  /**
   * How long the system has to recover after the faults end. By then, the final checks must hold, and all requests and
   * calls must have finished. Default: 1 minute, or 6 minutes with processes. The 6-minute default can drop to 2
   * minutes if the system keeps generating many events.
   */
  readonly recoversWithin?: Duration;
  /**
   * The date that processes see at the start of a run, such as `'2026-03-29T00:59:55Z'`. Default: November 14, 2023. On
   * nodes that aren't processes, the wall clock always starts at 0.
   */
  readonly startDate?: string | Date;

  /** The faults to inject, or `[]` for none. Default: common production faults, such as crashes and partitions. */
  readonly faults?: FaultChoice<Extract<keyof G, string>, ViewsOf<G>, Settings>;
  /** The checks to run, in order, such as `[always('no debt', (nodes) => …), linearizable()]`. */
  readonly checks?: PerRun<readonly Check<ViewsOf<NoInfer<G>>, NoInfer<Settings>>[], NoInfer<Settings>>;
  /** Configures the built-in rules, which apply even if you don't write any checks. */
  readonly rules?: RuleOptions;

  /**
   * Known bugs to turn on with `--bug NAME`. Map each name to the buggy programs that its node groups should run, as in
   * `{ 'no-sync': { server: buggyServer } }`, or pass a list of `KnownBug` objects.
   */
  readonly bugs?: KnownBugs<Extract<keyof G, string>>;
  /** The cluster size and limits for `barksim explore`, which tries every possible order of events. */
  readonly explore?: ExploreOptions<Extract<keyof G, string>, ViewsOf<G>>;
}

/** Options for the built-in rules. */
export interface RuleOptions {
  /** Built-in rules to turn off, such as `process/answers`, or `process/answers:feed` for one group. */
  readonly disable?: readonly DisabledRule[];
  /**
   * Findings that shouldn't fail the test. Map each finding's title to your reason for accepting it. After fuzzing,
   * barksim lists the titles that matched no finding.
   */
  readonly accept?: Readonly<Record<string, string>>;
  /** Whether warnings from built-in rules also fail the test. Default: false. */
  readonly failOnWarnings?: boolean;
  /**
   * Coverage points that a few hundred seeds should hit, such as `fault/crash`. Campaigns list any that they missed.
   */
  readonly expectedCoverage?: readonly string[];
}
