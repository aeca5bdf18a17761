/** Runs scripted clients under the given faults and returns their operations. */
import { at, defineScenario } from '@barksim/authoring';
import type { Fault, Micros, OperationRecord, RunReport, Scenario, WorldView } from '@barksim/sim-core';
import { SECOND, runSeed } from '@barksim/sim-core';
import { IS_LONG_RUN } from '../../../../testing/test-kit.ts';
import { barkfsChecks, barkfsCluster, barkfsNodes } from '../../src/barkfs/cluster.ts';
import type { BarkfsPrograms } from '../../src/barkfs/programs.ts';
import type { BarkfsSettings } from '../../src/barkfs/settings.ts';
import { QUICK_DISK, QUIET_NETWORK } from '../../src/barkfs/settings.ts';
import { barkfsSwarm } from '../../src/barkfs/swarm.ts';
import type { ScriptStep } from '../../src/barkfs/workload/workload.ts';

export const CHUNK_BYTES = 1024;

export interface ScriptRun {
  /** One script per client. */
  readonly scripts: readonly (readonly ScriptStep[])[];
  /** Default: the correct programs. */
  readonly programs?: BarkfsPrograms;
  readonly faults?: readonly Fault[];
  readonly settings?: Partial<BarkfsSettings>;
  readonly durationMicros?: Micros;
  readonly onlyHarm?: boolean;
  /** Called with the final state. */
  readonly atTheEnd?: (view: WorldView) => void;
}

export interface ScriptOutcome {
  readonly report: RunReport;
  /** One list per client. */
  readonly operations: readonly (readonly OperationRecord[])[];
}

export { perform } from '../../src/barkfs/workload/workload.ts';

export function wait(micros: Micros): ScriptStep {
  return { do: 'wait', micros };
}

export function waitUntil(micros: Micros): ScriptStep {
  return { do: 'wait-until', micros };
}

export function runScripts(run: ScriptRun, seed = '1'): ScriptOutcome {
  const durationMicros = run.durationMicros ?? 10 * SECOND;
  const settings: BarkfsSettings = {
    masterCount: 1,
    chunkServerCount: 5,
    workloads: run.scripts.map((steps) => ({ kind: 'script', steps })),
    options: {},
    network: QUIET_NETWORK,
    disk: QUICK_DISK,
    clocks: [],
    quietFromMicros: null,
    registrationBoundMicros: 0,
    replicationBoundMicros: 0,
    ...run.settings,
  };
  let operations: OperationRecord[][] = [];
  const look = (view: WorldView): undefined => {
    const firstClient = settings.masterCount + settings.chunkServerCount;
    operations = run.scripts.map((_, client) =>
      view.history.operations.filter((record) => record.client === firstClient + client),
    );
    run.atTheEnd?.(view);
  };
  const scenario = defineScenario({
    ...barkfsCluster,
    name: 'barkfs/script',
    nodes: (drawn: BarkfsSettings) => barkfsNodes(drawn, run.programs),
    duration: durationMicros,
    faults: { ...barkfsCluster.faults, draw: () => ({ settings, faults: run.faults ?? [] }) },
    checks: [...barkfsChecks(settings), at(durationMicros, 'script/end', (_nodes, { view }) => look(view) ?? true)],
  });
  // A strict run takes several times as long.
  const report = runSeed(scenario, seed, { strict: IS_LONG_RUN, onlyHarm: run.onlyHarm ?? false });
  return { report, operations };
}

/** Returns the data from the last successful read. */
export function lastRead(records: readonly OperationRecord[] | undefined): string | undefined {
  const reads = (records ?? []).filter((record) => record.operation.f === 'read' && record.outcome === 'ok');
  return reads.at(-1)?.result.data;
}

export function results(records: readonly OperationRecord[] | undefined): unknown[] {
  return (records ?? []).map((record) => record.result);
}

/** Returns the swarm scenario with its programs replaced. */
export function swarmWith(programs: BarkfsPrograms): Scenario {
  const byKind = new Map(Object.values(programs).map((program) => [program.kind, program]));
  return {
    ...barkfsSwarm,
    build(plan) {
      const world = barkfsSwarm.build(plan);
      return { ...world, nodes: world.nodes.map((node) => ({ ...node, program: byKind.get(node.program.kind)! })) };
    },
  };
}
