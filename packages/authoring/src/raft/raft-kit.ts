/** `raftKit`: ready-made checks, faults and report text for any Raft implementation. */
import { checkArguments, checkName, ContractError, rememberCaller } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import { defineCheck, type Check } from '../checks/check.ts';
import { areProcesses, serversOf, type Kit } from '../checks/kit.ts';
import { DURATION, toMicros } from '../duration.ts';
import type { NodeView, Role } from '../node-view.ts';
import { isLeader, raftMoments, raftMomentsOf } from './moments.ts';
import { lastIndexOf } from './narration/words.ts';
import { raftNarrator } from './narrator.ts';
import { HARMS_OF_RAFT, PROPERTIES, PROPERTY_NAMES, type RaftProperty } from './properties.ts';
import { observeStates, RaftObserver } from './raft-observer.ts';
import { replicaReader } from './replicas.ts';
import { electionTimeoutOf, listSituations } from './situations.ts';
import { withKitSpelling } from './spellings.ts';
import type { KitOptions, RaftDiskView, RaftKitOptions, RaftView } from './views.ts';

/** The minimum numeric election timeout. A smaller number was probably meant as milliseconds, not microseconds. */
const MIN_NUMERIC_TIMEOUT = 20_000;

const DISK = s.object<RaftDiskView>(
  { hardState: s.callable(), termAt: s.callable(), snapshotIndex: s.callable() },
  { required: ['hardState'] },
);

const OPTIONS = s.object<RaftKitOptions>(
  {
    group: s.nonBlank("a name such as 'server'"),
    view: s.callable(),
    viewLags: s.trueOrFalse,
    termOf: s.callable(),
    contentOf: s.callable(),
    disk: s.either([s.oneOf(['none']), DISK], "'none', or the functions { hardState, termAt, snapshotIndex }"),
    message: s.callable(),
    ids: s.anObject('an object such as { n1: 1, n2: 2, n3: 3 }'),
    roles: s.object({ follower: s.anything, 'pre-candidate': s.anything, candidate: s.anything, leader: s.anything }),
    frameLength: s.callable(),
    describe: s.callable(),
    story: s.object({
      event: s.callable(),
      entry: s.callable(),
      role: s.callable(),
      message: s.callable(),
      isRoutine: s.callable(),
    }),
    electionTimeout: DURATION,
    followsFigure2: s.trueOrFalse,
    except: s.listOf(s.text, 'a list of properties'),
  },
  { required: ['group'] },
);

/** A cluster gets at least this many election timeouts to recover. */
const RECOVERY_TIMEOUTS = 100;
/** A cluster can be declared stuck before its time limit, but only after this many events without recovering. */
const RECOVERY_EVENTS = 30_000;

/**
 * Checks any Raft implementation for durability, recovery and the Raft paper's safety properties. It also adds faults
 * that target the leader, and makes reports describe terms, votes and entries. Your own faults can target the `leader`,
 * `best-follower` and `worst-follower` roles.
 *
 * @example
 * import { defineScenario, nodeProcess } from 'barksim';
 * import { raftKit } from 'barksim/raft';
 *
 * // In server.js: expose('raft', () => ({ term, role, votedFor, log, commitIndex }));
 * export default defineScenario({
 *   name: 'my-raft',
 *   nodes: { n: [3, nodeProcess('./server.js')] },
 *   checks: [raftKit({ group: 'n' })],
 * });
 */
export function raftKit<State = any, Entry = any, Message = any>(
  options: RaftKitOptions<State, Entry, Message>,
): Check {
  const locate = rememberCaller(raftKit);
  checkArguments(locate, () => checkOptions(options));
  const spelled = withKitSpelling({ ...options, view: options.view ?? readExposedView });
  const { group, view, disk, electionTimeout } = spelled;
  const electionMicros = electionTimeout === undefined ? undefined : toMicros(electionTimeout, '`electionTimeout`');
  const kit = { ...spelled, electionMicros, locate };
  const guide: Kit = {
    group,
    roles: {
      leader: findBest(kit, isLeader, ({ term }) => term),
      // The most likely next leader.
      'best-follower': findBest(kit, isVotingFollower, lastIndexOf),
      // This follower must not become the next leader if it lacks committed entries.
      'worst-follower': findBest(kit, isVotingFollower, (each) => -lastIndexOf(each)),
    },
    epoch(state) {
      const { role, term } = (state === undefined ? undefined : view(state)) ?? {};
      return `${role} ${term}`;
    },
    moments: raftMomentsOf(view),
    narrate: (servers, own) => raftNarrator(kit, servers, own),
    replica: replicaReader(kit),
    listSituations: (cluster) => listSituations(cluster, electionMicros, disk !== 'none'),
    triggerMoments: raftMoments,
    timeoutOf: (cluster) => electionTimeoutOf(cluster, electionMicros),
    // A node without a disk cannot be safe after a restart.
    survives: (kind) => disk !== 'none' || !['crash', 'kill', 'deploy'].includes(kind),
  };
  return defineCheck(() => ({
    propertyNames: PROPERTY_NAMES,
    harms: Object.fromEntries(
      Object.entries(HARMS_OF_RAFT).filter(([name]) => !kit.except?.includes(name as RaftProperty)),
    ),
    kit: guide,
    observe(world, report, { plan, cluster, facts, faultsEnd }) {
      const servers = serversOf(guide, cluster.roster);
      const viewsArePrinted = servers.some((id) => cluster.nodeKinds[id]?.isBlackBox === true);
      const run = {
        servers,
        hasProcesses: areProcesses(servers, cluster.nodeKinds),
        viewsArePrinted,
        viewsLag: viewsArePrinted || kit.viewLags === true,
        faultsEndMicros: faultsEnd ? facts.faultsEndMicros : null,
        isExplored: plan.isExplored === true,
      };
      return run.isExplored ? observeStates(kit, world, report, run) : new RaftObserver(kit, world, report, run);
    },
    ...(kit.except?.includes('raft/recovery') !== true && {
      deadline: ({ facts, gracePeriod }, observerOf) => ({
        property: 'raft/recovery',
        expected: PROPERTIES['raft/recovery'].expected,
        atMicros: facts.durationMicros,
        isEventOnlyIfMissed: true,
        gracePeriod: gracePeriod.isExplicit
          ? gracePeriod
          : {
              ...gracePeriod,
              limitMicros: Math.max(gracePeriod.limitMicros, RECOVERY_TIMEOUTS * (electionMicros ?? 0)),
              isExhausted: (world, waitedMicros, events) =>
                events >= RECOVERY_EVENTS &&
                waitedMicros >= RECOVERY_TIMEOUTS * (observerOf(world) as RaftObserver).electionMicros,
            },
        check(world) {
          const observer = observerOf(world);
          return observer instanceof RaftObserver ? observer.describeNoRecovery() : undefined;
        },
      }),
    }),
  }));
}

function checkOptions(options: RaftKitOptions): void {
  s.checkOptions(options, OPTIONS, 'raftKit()');
  const { electionTimeout, except = [] } = options;
  if (typeof electionTimeout === 'number' && electionTimeout < MIN_NUMERIC_TIMEOUT)
    throw new ContractError(
      `\`electionTimeout\` is ${electionTimeout} microseconds: expected a unit, as in '${electionTimeout}ms'`,
    );
  for (const name of except) checkName(name, PROPERTY_NAMES, `property '${name}' in \`except\``);
}

function readExposedView(state: any): RaftView | undefined {
  return state?.exposed?.raft;
}

function isVotingFollower({ role, members }: RaftView, { id, name }: NodeView): boolean {
  const voters = members === undefined ? [id] : [...members.voters, ...(members.outgoing ?? [])];
  return role !== 'leader' && (voters.includes(id) || voters.includes(name));
}

/** Returns a function that picks the running node with the highest score. Ties go to the first node. */
function findBest(
  kit: KitOptions,
  applies: (view: RaftView, node: NodeView) => boolean,
  scoreOf: (view: RaftView) => number,
): Role {
  return (groups) => {
    const nodes: readonly NodeView[] = [groups[kit.group]].flat();
    const scored = nodes.flatMap((node) => {
      const view = node.isUp && node.state !== undefined ? kit.view(node.state) : undefined;
      return view && applies(view, node) ? [{ node, score: scoreOf(view) }] : [];
    });
    return scored.toSorted((one, other) => other.score - one.score)[0]?.node;
  };
}
