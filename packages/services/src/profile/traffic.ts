/** Learns which node groups connect to each other, and which of them read the wall clock. */
import type { Cluster } from '@barksim/authoring/internal';
import { IDLE_LIMITS, SECOND, type Micros, type NodeFeature, type NodeId } from '@barksim/sim-core';
import type { OpenRun } from '@barksim/sim-core/internal';
import { TEST_NODE } from '../workload/planned-steps.ts';

/** The group that opens connections, and the group that accepts them. */
export type GroupPath = readonly [from: string, to: string];

export interface Traffic {
  readonly paths: readonly GroupPath[];
  /** Pairs of node groups whose connections sit idle for minutes, long enough for a real NAT gateway to drop them. */
  readonly idlePaths: readonly GroupPath[];
  /** Each group's own time zone, plus any that it passed to `Intl`. Empty for groups that never read the date. */
  readonly timeZones: Readonly<Record<string, readonly string[]>>;
}

/** How long to watch for idle connections. The short waits rule out those that close after HTTP keep-alive. */
const EXTENSIONS: readonly Micros[] = [SECOND, 2 * SECOND, 5 * SECOND, 15 * SECOND, IDLE_LIMITS.real + 15 * SECOND];
/** The search for idle connections gives up after this many extra events. */
const SPARE_EVENTS = 20_000;

/** Call this at the end of a run without faults. It may advance the run to find idle connections. */
export function learnTraffic(run: OpenRun, cluster: Cluster, findsIdlePaths: boolean): Traffic {
  const { processes, tested } = run;
  const statusesOf = (group: string) => namesIn(group, cluster).flatMap((name) => processes[name] ?? []);
  const groups = groupsWith('connections', cluster);
  const paths = groups
    .flatMap((from) => groups.map((to): GroupPath => [from, to]))
    .filter(([from, to]) => {
      const isUsed = Object.values(tested.nodes[from] ?? {}).some(({ requests }) => to in requests);
      return isUsed || idleTimesOn([from, to], processes, cluster).length > 0;
    });
  const zones = Object.entries(cluster.roster.groups).map(([group, ids]) => {
    // A Linux program reads its clocks without a system call, so we assume that it does.
    const isBlackBox = ids.some((id) => cluster.nodeKinds[id]!.isBlackBox === true);
    return [group, isBlackBox ? ['UTC'] : statusesOf(group).flatMap(({ timeZones }) => timeZones)];
  });
  // Waiting for the test's own connections to close would cost seconds of a Linux cluster's heartbeats.
  const candidates = paths.filter(([from]) => from !== TEST_NODE || !cluster.hasOnlyBlackBoxes);
  const idlePaths = findsIdlePaths ? findIdlePaths(run, withoutReadyMade(candidates, cluster), cluster) : [];
  return { paths, idlePaths, timeZones: Object.fromEntries(zones) };
}

/** Drops the group pairs that include a built-in server like Redis, since those ping or close idle connections. */
export function withoutReadyMade(paths: readonly GroupPath[], { offTheShelfGroups }: Cluster): GroupPath[] {
  return paths.filter((path) => !path.some((group) => offTheShelfGroups.includes(group)));
}

/** Returns the sets of built-in servers that connect to each other, such as a Redis primary and its replicas. */
export function findReplicated({ paths }: Pick<Traffic, 'paths'>, { readyMadeGroups, roster }: Cluster): NodeId[][] {
  let sets: string[][] = [];
  for (const path of paths.filter((each) => each.every((group) => readyMadeGroups.includes(group)))) {
    const joined = sets.filter((groups) => path.some((group) => groups.includes(group)));
    sets = [...sets.filter((groups) => !joined.includes(groups)), [...new Set([...joined.flat(), ...path])]];
  }
  return sets.map((groups) => groups.flatMap((group) => roster.groups[group]!)).filter((nodes) => nodes.length > 1);
}

/** Finds the group pairs whose connections stay idle. Advances the run by minutes to rule out slow heartbeats. */
function findIdlePaths(run: OpenRun, candidates: readonly GroupPath[], cluster: Cluster): GroupPath[] {
  const endMicros = run.nowMicros;
  const maxEvents = run.events + SPARE_EVENTS;
  const isIdleFor = (leastMicros: Micros) => (path: GroupPath) => {
    const times = idleTimesOn(path, run.processes, cluster);
    return times.length > 0 && times.every((idleMicros) => idleMicros >= leastMicros);
  };
  let paths = candidates.filter(isIdleFor(IDLE_LIMITS.short));
  for (const extension of EXTENSIONS) {
    if (paths.length === 0) break;
    run.runUntil(endMicros + extension, () => run.events >= maxEvents);
    paths = paths.filter(isIdleFor(extension));
  }
  return paths;
}

function idleTimesOn([from, to]: GroupPath, processes: OpenRun['processes'], cluster: Cluster): Micros[] {
  const peers = namesIn(to, cluster);
  return namesIn(from, cluster).flatMap((name) => peers.flatMap((peer) => processes[name]?.idleMicros[peer] ?? []));
}

function namesIn(group: string, { roster }: Cluster): string[] {
  return roster.groups[group]!.map((id) => roster.names[id]!);
}

/** Returns the groups that run the user's own servers, as opposed to stubs and built-in servers like Redis. */
export function ownGroupsOf({ serverGroups = [], readyMadeGroups }: Cluster): string[] {
  return serverGroups.filter((group) => !readyMadeGroups.includes(group));
}

export function groupsWith(feature: NodeFeature, { roster, nodeKinds }: Cluster): string[] {
  const groups = Object.entries(roster.groups);
  return groups.filter(([, ids]) => ids.some((id) => nodeKinds[id]!.features.includes(feature))).map(([name]) => name);
}
