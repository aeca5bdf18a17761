/**
 * The runs that test the clients of replicated servers. They take turns with the outages of `drawFailovers`.
 *
 * | sort | finds clients that |
 * |---|---|
 * | `lost-member` | wait for a member to return, and do not move to another one |
 * | `seed-outage` | give up, or forget the cluster, while the one member that they know is away |
 */
import { takeTurn, type Cluster, type DrawTurn, type Turn } from '@barksim/authoring/internal';
import { SECOND, type Fault, type Micros, type NodeId, type RandomStream } from '@barksim/sim-core';
import type { Traffic } from '../../profile/traffic.ts';
import { RESTART_MICROS, type FocusOptions } from './focused-runs.ts';

/** A server whose nodes take over from each other. */
export interface ReplicatedProgram {
  /** Returns the nodes of which any one may be lost, because the others then serve its clients. */
  listReplaceable(group: string, cluster: Pick<Cluster, 'roster' | 'programs'>): readonly NodeId[];
}

/** One group of a replicated server. */
export interface MemberGroup {
  readonly nodes: readonly NodeId[];
  /** The nodes of all groups of the server. */
  readonly members: readonly NodeId[];
  /** Those of `nodes` that may be lost. */
  readonly replaceable: readonly NodeId[];
  /** The other nodes that connect to the group, also the test. */
  readonly clients: readonly NodeId[];
}

export interface FailoverOptions extends Pick<FocusOptions, 'servers' | 'stops' | 'endMicros' | 'draws'> {
  readonly memberGroups: readonly MemberGroup[];
}

/** The member then has data that the others lack. */
const CUT_OFF_PPM = 400_000;
/** A process that starts has only the addresses that it was given. */
const RESTART_PPM = 500_000;

export function findMemberGroups(
  replicated: readonly (readonly NodeId[])[],
  { paths }: Traffic,
  cluster: Cluster,
): MemberGroup[] {
  const { groups } = cluster.roster;
  const replaceable = Object.entries(cluster.programs).flatMap(
    ([group, program]) => (program as Partial<ReplicatedProgram>).listReplaceable?.(group, cluster) ?? [],
  );
  return Object.entries(groups).flatMap(([group, nodes]) => {
    const members = replicated.find((each) => each.includes(nodes[0]!));
    if (members === undefined) return [];
    const callers = paths.flatMap(([from, to]) => (to === group ? (groups[from] ?? []) : []));
    return {
      nodes,
      members,
      replaceable: nodes.filter((node) => replaceable.includes(node)),
      clients: callers.filter((node) => !members.includes(node)),
    };
  });
}

/** Returns the sorts that the scenario can have. */
export function listFailovers(options: FailoverOptions): DrawTurn[] {
  const { memberGroups, servers, draws } = options;
  const losable = memberGroups.filter(({ replaceable }) => replaceable.some((node) => servers.includes(node)));
  const seeded = memberGroups.filter(({ clients }) => clients.length > 0);
  const sorts: DrawTurn[] = [];
  if (draws('lost-member') && losable.length > 0)
    sorts.push((random, turn) => drawLoss(random, takeTurn(losable, turn), options));
  if (draws('refused-connections') && seeded.length > 0)
    sorts.push((random, turn) => drawSeedOutage(random, takeTurn(seeded, turn), options));
  return sorts;
}

/** Most steps come after the loss. */
function drawLoss(random: RandomStream, { item: group, turn }: Turn<MemberGroup>, options: FailoverOptions): Fault[] {
  const member = takeTurn(group.replaceable, turn).item;
  const at = drawTime(random, options);
  const others = group.members.filter((node) => node !== member);
  const cut: Fault = { kind: 'partition', groups: [[member], others], at: Math.floor(at / 2), until: at };
  return [
    ...(options.draws('partition') && random.chance(CUT_OFF_PPM) ? [cut] : []),
    { kind: 'lost-member', nodes: [member], at },
    ...(random.chance(RESTART_PPM) ? restartClients(group, options.endMicros - RESTART_MICROS, options) : []),
  ];
}

/** A client with one address usually has that of the first node. It needs the address again when it starts. */
function drawSeedOutage(
  random: RandomStream,
  { item: group, turn }: Turn<MemberGroup>,
  options: FailoverOptions,
): Fault[] {
  const seed = takeTurn(group.nodes, Math.floor(turn / 2)).item;
  const at = drawTime(random, options);
  const until = Math.min(at + random.int(2 * SECOND, 5 * SECOND), options.endMicros);
  const restarts = turn % 2 === 0 ? [] : restartClients(group, at, options);
  return [{ kind: 'refused-connections', nodes: [seed], at, until }, ...restarts];
}

function restartClients({ clients }: MemberGroup, at: Micros, { servers, stops }: FailoverOptions): Fault[] {
  const nodes = clients.filter((node) => servers.includes(node));
  return nodes.length > 0 && stops.includes('kill') ? [{ kind: 'kill', nodes, at, until: at + RESTART_MICROS }] : [];
}

function drawTime(random: RandomStream, { endMicros }: FailoverOptions): Micros {
  return random.int(Math.ceil(endMicros / 10), Math.ceil(endMicros / 2));
}
