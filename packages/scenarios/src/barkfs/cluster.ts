/** Builds the world of a BarkFS scenario from its settings. Nodes are named `m1`…, `cs1`…, `c1`…. */
import { makeBarkfsOptions, type BarkfsOptions, type MasterOptions } from '@barksim/barkfs-nodes/barkfs';
import { DEFAULT_RAFT_OPTIONS } from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import type { NodeClockOptions, NodeSpec, Plan, WorldSpec } from '@barksim/authoring/faults';
import { checkCounts } from '../count-limit.ts';
import { barkfsDeadlines } from './deadlines.ts';
import { barkfsLivenessDemand } from './liveness.ts';
import { chunkServerNarrator } from './narrators/chunk-server-narrator.ts';
import { masterNarrator } from './narrators/master-narrator.ts';
import { fileClientNarrator } from './narrators/words.ts';
import { barkfsObserver } from './properties/barkfs-observer.ts';
import type { BarkfsPrograms } from './programs.ts';
import { makeBarkfsPrograms } from './programs.ts';
import { barkfsRoles } from './roles.ts';
import type { BarkfsSettings } from './settings.ts';
import { barkfsZoo } from './zoo/index.ts';
import type { PlantedBarkfsBug } from './zoo/planted-barkfs-bug.ts';
import type { WorkloadOptions } from './workload/client-program.ts';

export function clusterOptions(settings: BarkfsSettings): BarkfsOptions {
  const { masterCount, chunkServerCount } = settings;
  checkCounts({ masterCount, chunkServerCount });
  const masters = Array.from({ length: masterCount }, (_, position) => position);
  const chunkServers = Array.from({ length: chunkServerCount }, (_, position) => masterCount + position);
  return makeBarkfsOptions({ masters, chunkServers }, settings.options);
}

function masterOptions(settings: BarkfsSettings, barkfs: BarkfsOptions): MasterOptions {
  return {
    ...DEFAULT_RAFT_OPTIONS,
    clusterSize: settings.masterCount,
    preVote: true,
    checkQuorum: true,
    // Disks may reorder writes.
    awaitsDurableSnapshots: true,
    ...settings.raft,
    barkfs,
  };
}

/** By bug id. The programs are the same in all runs. */
const programsByBug = new Map<string | undefined, BarkfsPrograms>();

export function buildBarkfsWorld(plan: Plan, bugId?: string): WorldSpec {
  let programs = programsByBug.get(bugId);
  if (programs === undefined) {
    programs = makeBarkfsPrograms(bugId === undefined ? {} : findBug(bugId));
    programsByBug.set(bugId, programs);
  }
  return assembleBarkfsWorld(plan, programs);
}

function findBug(id: string): PlantedBarkfsBug {
  const bug = barkfsZoo.find((known) => known.id === id);
  if (bug !== undefined) return bug;
  throw new Error(`unknown bug '${id}': expected one of ${barkfsZoo.map((known) => known.id).join(', ')}`);
}

export function assembleBarkfsWorld(plan: Plan, programs: BarkfsPrograms): WorldSpec {
  const settings = plan.settings as BarkfsSettings;
  const options = clusterOptions(settings);
  const clockOf = (node: NodeId): NodeClockOptions => settings.clocks[node] ?? {};
  const nodes: NodeSpec[] = options.masters.map((node) => ({
    name: `m${node + 1}`,
    program: programs.master,
    options: masterOptions(settings, options),
    clock: clockOf(node),
    narrator: masterNarrator,
  }));
  for (const [position, node] of options.chunkServers.entries()) {
    nodes.push({
      name: `cs${position + 1}`,
      program: programs.chunkServer,
      options,
      clock: clockOf(node),
      narrator: chunkServerNarrator,
    });
  }
  for (const [position, workload] of settings.workloads.entries()) {
    const clientOptions: WorkloadOptions = { barkfs: options, workload };
    const clock = clockOf(nodes.length);
    nodes.push({
      name: `c${position + 1}`,
      program: programs.fileClient,
      options: clientOptions,
      clock,
      narrator: fileClientNarrator,
    });
  }
  return {
    nodes,
    network: settings.network,
    disk: settings.disk,
    roles: barkfsRoles(options),
    observer: barkfsObserver(options, {
      faults: plan.faults,
      quietFromMicros: plan.liveness === undefined ? settings.quietFromMicros : null,
    }),
    liveness: barkfsLivenessDemand(options),
    deadlines: barkfsDeadlines(settings, options),
    quietFromMicros: settings.quietFromMicros,
  };
}
