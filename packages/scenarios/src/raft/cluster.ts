/**
 * Builds the world of a Raft scenario: Raft nodes `n1…`, clients `c1…`, operators `o1…`, and all properties of Raft.
 */
import {
  makeKeyValueClient,
  makeRaftProgram,
  raftOperator,
  type KeyValueClientOptions,
  type OperatorOptions,
  type RaftOptions,
} from '@barksim/barkfs-nodes/raft';
import type { NodeSpec, Plan, ProgramVersion, WorldSpec } from '@barksim/authoring/faults';
import type { AnyProgram } from '@barksim/authoring/nodes';
import { checkCounts } from '../count-limit.ts';
import { raftDeadlines, stableFromMicros } from './deadlines.ts';
import { raftLivenessDemand } from './liveness.ts';
import { raftObserver } from './properties/raft-observer.ts';
import { keyValueClientNarrator, raftNarrator } from './narrator/raft-narrator.ts';
import { raftRoles } from './roles.ts';
import type { RaftSettings } from './settings.ts';
import { raftZoo } from './zoo/index.ts';
import type { PlantedRaftBug } from './zoo/planted-raft-bug.ts';

/** The version that a node runs after a rolling upgrade. */
export const NEXT_VERSION = 'next';

interface Programs {
  readonly server: AnyProgram;
  readonly client: AnyProgram;
}

/** Programs by bug id. The key without a bug is empty. All runs share them. */
const programs = new Map<string, Programs>();

/** Throws if the zoo has no bug `bugId`. `testers` are additional clients with their own programs. */
export function buildRaftWorld(plan: Plan, bugId?: string, testers: readonly NodeSpec[] = []): WorldSpec {
  const settings = plan.settings as RaftSettings;
  const { clusterSize } = settings.raft;
  checkCounts({ clusterSize, clientCount: settings.clientCount, keyCount: settings.client.keyCount });
  const { server, client } = programsOf(bugId);
  const nodes: NodeSpec[] = [];
  const versions = { [NEXT_VERSION]: nextVersion(server, settings.raft) };
  for (let node = 0; node < clusterSize; node += 1) {
    const { capacity } = settings;
    const clock = settings.clocks[node] ?? {};
    nodes.push({
      name: `n${node + 1}`,
      program: server,
      options: settings.raft,
      clock,
      versions,
      narrator: raftNarrator,
      ...(capacity === undefined ? {} : { capacity }),
    });
  }
  for (let slot = 0; slot < settings.clientCount; slot += 1) {
    const options: KeyValueClientOptions = { ...settings.client, serverCount: clusterSize, slot };
    const clock = settings.clocks[clusterSize + slot] ?? {};
    nodes.push({ name: `c${slot + 1}`, program: client, options, clock, narrator: keyValueClientNarrator });
  }
  nodes.push(...testers);
  settings.operators.forEach((operator, at) => {
    const options: OperatorOptions = { ...operator, serverCount: clusterSize };
    nodes.push({ name: `o${at + 1}`, program: raftOperator, options, clock: {} });
  });
  // In runs with a liveness phase, some faults never end.
  const hasQuietTime = plan.liveness === undefined;
  return {
    nodes,
    network: settings.network,
    disk: settings.disk,
    roles: raftRoles(clusterSize),
    observer: raftObserver({
      clusterSize,
      spareCount: settings.raft.spareCount,
      clientCount: settings.clientCount + testers.length,
      changesMembers: settings.operators.length > 0,
      sessions: settings.raft,
      quietFromMicros: hasQuietTime ? (settings.quietFromMicros ?? Infinity) : Infinity,
      stableFromMicros: hasQuietTime ? stableFromMicros(settings) : Infinity,
      catchUpMicros: settings.progressBoundMicros,
    }),
    liveness: raftLivenessDemand(settings),
    deadlines: raftDeadlines(settings),
    quietFromMicros: settings.quietFromMicros,
  };
}

function programsOf(bugId: string | undefined): Programs {
  const id = bugId ?? '';
  let made = programs.get(id);
  if (made === undefined) {
    const bug = bugId === undefined ? undefined : findBug(bugId);
    const server = makeRaftProgram(bug?.rules);
    made = { server: bug?.wrap?.(server) ?? server, client: makeKeyValueClient(bug?.clientRules) };
    programs.set(id, made);
  }
  return made;
}

function findBug(bugId: string): PlantedRaftBug {
  const bug = raftZoo.find((known) => known.id === bugId);
  if (bug === undefined) {
    throw new Error(`unknown bug '${bugId}': expected one of ${raftZoo.map((known) => known.id).join(', ')}`);
  }
  return bug;
}

/** The same protocol with other timing and batch sizes, which may differ between the nodes of a cluster. */
function nextVersion(program: AnyProgram, raft: RaftOptions): ProgramVersion {
  const options: RaftOptions = {
    ...raft,
    heartbeatMicros: Math.ceil(raft.heartbeatMicros / 2),
    maxEntriesPerMessage: Math.ceil(raft.maxEntriesPerMessage / 2),
  };
  return { program, options };
}
