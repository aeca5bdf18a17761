/** Decides which services the drawn faults affect, from the options of a scenario and from a run without faults. */
import type { Cluster, FaultPlan, FaultTargets } from '@barksim/authoring/internal';
import type { FaultKind, NodeFeature, NodeId, RunOptions, RunReport } from '@barksim/sim-core';
import { TEST_NODE } from '../planned-steps.ts';
import { findIdlePaths, type GroupPath } from './idle-paths.ts';

/** A group of processes to which others connect. */
export interface Dependency {
  readonly nodes: readonly NodeId[];
  readonly callers: readonly NodeId[];
}

/** The cluster, as far as the faults of services depend on it. */
export interface ServiceTargets extends Pick<FaultTargets, 'deployed' | 'paths' | 'dateReaders' | 'dateChanges'> {
  /** Whether `dateChanges` has those of another time zone than UTC. */
  readonly usesLocalTime?: boolean;
  /** The groups to which the user's programs connect. */
  readonly dependencies?: readonly Dependency[];
}

/** A run without faults, and a way to repeat it with other options. */
interface QuietRun {
  readonly report: RunReport;
  readonly runAgain: (options: RunOptions) => RunReport;
}

const OBSERVED_KINDS: readonly FaultKind[] = [
  'deploy',
  'idle-drop',
  'refused-connections',
  'clock-correction',
  'start-date',
];

/** Whether the targets of the faults depend on what the nodes do. */
export function needsQuietRun(faults: FaultPlan, cluster: Cluster): boolean {
  const hasProcesses = groupsWith('signals', cluster).length > 0;
  return faults.isDefault || (hasProcesses && OBSERVED_KINDS.some((kind) => faults.allows(kind)));
}

/** Remembers groups and not nodes, because the settings of a run may change their sizes. */
export class TargetFinder {
  readonly #faults: FaultPlan;
  readonly #run: QuietRun;
  /** The time zones whose calendar the start of a run may follow. */
  readonly #zones: readonly string[];
  #idlePaths: readonly GroupPath[] | undefined;
  #dateChanges: ServiceTargets['dateChanges'];

  constructor(faults: FaultPlan, run: QuietRun, hasStartDate: boolean) {
    this.#faults = faults;
    this.#run = run;
    const zones = Object.values(run.report.processes).flatMap(({ timeZones }) => timeZones);
    this.#zones = hasStartDate || !faults.allows('start-date') ? [] : [...new Set(zones)];
  }

  find(cluster: Cluster): ServiceTargets {
    const { on } = this.#faults;
    const readyMade = cluster.readyMadeGroups;
    // The user does not deploy a server such as Redis, and relies on its clock.
    const own = on ?? cluster.serverGroups?.filter((name) => !readyMade.includes(name)) ?? [];
    const readers = own.filter((group) => this.#timeZonesOf(group).length > 0);
    return {
      deployed: cluster.deployedGroups(own),
      paths: this.#faults.allows('idle-drop') ? this.#findPaths(cluster) : [],
      dependencies: this.#faults.allows('refused-connections') ? this.#findDependencies(cluster) : [],
      dateReaders: readers.flatMap((group) => cluster.roster.groups[group] ?? []),
      dateChanges: (this.#dateChanges ??= this.#findDateChanges(cluster)),
      usesLocalTime: this.#zones.some((zone) => zone !== 'UTC'),
    };
  }

  /** Only the user's programs count as callers. An outage that only the test or a load balancer meets tests nothing. */
  #findDependencies(cluster: Cluster): Dependency[] {
    const { roster, readyMadeGroups } = cluster;
    const groups = groupsWith('connections', cluster);
    const own = groups.filter((name) => name !== TEST_NODE && !readyMadeGroups.includes(name));
    return groups.flatMap((to) => {
      const callers = own.filter((from) => this.#connects(from, to, cluster)).flatMap((from) => roster.groups[from]!);
      return callers.length === 0 ? [] : [{ nodes: roster.groups[to]!, callers }];
    });
  }

  #connects(from: string, to: string, { roster }: Cluster): boolean {
    const isUsed = Object.values(this.#run.report.tested.nodes[from] ?? {}).some(({ requests }) => to in requests);
    const isOpen = this.#statusesOf(from).some(({ idleMicros }) =>
      roster.groups[to]!.some((peer) => roster.names[peer]! in idleMicros),
    );
    return isUsed || isOpen;
  }

  /** Leaves out servers such as Redis. Their originals send probes or pings, or close idle connections. */
  #findPaths(cluster: Cluster): NonNullable<ServiceTargets['paths']> {
    const { report, runAgain } = this.#run;
    const { roster, readyMadeGroups } = cluster;
    const groups = groupsWith('connections', cluster).filter((name) => !readyMadeGroups.includes(name));
    const candidates = groups.flatMap((from) => groups.map((to): GroupPath => [from, to]));
    const idle = (this.#idlePaths ??= findIdlePaths(candidates, report, runAgain));
    return candidates.flatMap(([from, to]) => {
      const staysIdle = idle.some((path) => path[0] === from && path[1] === to);
      return this.#connects(from, to, cluster)
        ? roster.groups[from]!.map((node) => ({ node, peers: roster.groups[to]!, staysIdle }))
        : [];
    });
  }

  #findDateChanges({ nodeKinds }: Cluster): NonNullable<ServiceTargets['dateChanges']> {
    return [...new Set(nodeKinds)].flatMap((kind) => this.#zones.flatMap((zone) => kind.findDateChanges?.(zone) ?? []));
  }

  #timeZonesOf(group: string): string[] {
    return this.#statusesOf(group).flatMap(({ timeZones }) => timeZones);
  }

  #statusesOf(group: string): RunReport['processes'][string][] {
    const { tested, processes } = this.#run.report;
    return Object.keys(tested.nodes[group] ?? {}).flatMap((name) => processes[name] ?? []);
  }
}

function groupsWith(feature: NodeFeature, { roster, nodeKinds }: Cluster): string[] {
  const groups = Object.entries(roster.groups);
  return groups.filter(([, ids]) => ids.some((id) => nodeKinds[id]!.features.includes(feature))).map(([name]) => name);
}
