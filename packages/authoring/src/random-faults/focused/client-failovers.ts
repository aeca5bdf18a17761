/**
 * Generates runs that test the clients of replicated servers. These alternate with the runs from `drawFailovers`.
 *
 * | type of run | finds clients that |
 * |---|---|
 * | `lost-member` | wait for a member to return, and do not move to another one |
 * | `seed-outage` | give up, or forget the cluster, while the one member that they know is unreachable |
 */
import { SECOND, type Fault, type Micros, type RandomStream } from '@barksim/sim-core';
import type { MemberGroup } from '../fault-targets.ts';
import { takeTurn, type Turn } from '../run-mix.ts';
import { RESTART_MICROS, type FocusOptions } from './focused-runs.ts';

/** Returns the faults for one type of run. `turn` is the number of earlier runs of that type. */
type DrawTurn = (random: RandomStream, turn: number) => Fault[];

export interface FailoverOptions extends Pick<FocusOptions, 'servers' | 'stops' | 'endMicros' | 'draws'> {
  readonly memberGroups: readonly MemberGroup[];
}

/** Probability that a replica is partitioned before it fails for good, so that it takes unreplicated data with it. */
const CUT_OFF_PPM = 400_000;
/** Probability that the clients restart, which makes them forget every address except the configured ones. */
const RESTART_PPM = 500_000;

/** Returns a fault generator for each client failover test that the scenario supports. */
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

/** Removes a member permanently, early enough that most of the workload runs without it. */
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

/** Makes one node refuse connections. Starts with the first node, which clients usually contact first. */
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
