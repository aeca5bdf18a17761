/** Runs a workload against an unmodified program written for Maelstrom, the Gossip Glomers test harness. */
import {
  defineScenario,
  group,
  MILLISECOND,
  MINUTE,
  SECOND,
  type Check,
  type Micros,
  type NodeView,
  type Scenario,
} from '@barksim/authoring';
import { checkOf, drawMinorityOutages } from '@barksim/authoring/internal';
import { ScenarioError, type Plan } from '@barksim/sim-core';
import { describeProgram, type LinuxProgramOptions } from '../linux/linux-program.ts';
import { NO_PORT, type ServerSetup } from '../supervised/launch.ts';
import { clientOf, SETTLING_MICROS, type ClientState } from './client.ts';
import { KEY_VALUE_SERVICES } from './key-value-services.ts';
import { programNode, type ProgramState } from './program-node.ts';
import { narrator } from './protocol.ts';
import { WORKLOADS, type Workload } from './workloads.ts';

export const MAELSTROM_WORKLOADS: readonly string[] = Object.keys(WORKLOADS);
export const MAELSTROM_FAULTS = ['partition', 'pause', 'kill', 'crash'] as const;

type OutageKind = (typeof MAELSTROM_FAULTS)[number];

export interface MaelstromOptions {
  readonly name: string;
  /** One of `MAELSTROM_WORKLOADS`. */
  readonly workload: string;
  /** The program to test. Relative paths start from the working directory. */
  readonly program: LinuxProgramOptions;
  readonly nodeCount: number | undefined;
  /** The kinds of faults to inject. Default: partitions, if there are several nodes. */
  readonly faults: readonly OutageKind[] | undefined;
  /** How long to send requests and inject faults. */
  readonly loadMicros: Micros | undefined;
}

interface Settings {
  readonly loadMicros: Micros;
}

interface Views {
  readonly n: readonly NodeView<ProgramState>[];
  readonly c: readonly NodeView<ClientState>[];
}

export function maelstromScenario(options: MaelstromOptions): Scenario {
  const workload = WORKLOADS[options.workload]!;
  const { name, program, nodeCount = workload.nodeCount, faults = nodeCount > 1 ? ['partition'] : [] } = options;
  if (nodeCount === 1 && faults.includes('partition'))
    throw new ScenarioError('cannot partition a single node: increase --nodes or choose other --faults');
  const loadMicros = options.loadMicros ?? workload.loadMicros ?? 10 * SECOND;
  const settlingMicros = workload.finalRead === undefined ? 0 : SETTLING_MICROS;
  const node = programNode(() => setupOf(program), workload.introduce);
  const services = Object.entries(KEY_VALUE_SERVICES).map(([id, each]) => [id, group(each, { names: [id], narrator })]);
  const members = Array.from({ length: nodeCount }, (_, id) => id);
  return defineScenario<any, Settings>({
    name,
    settings: () => ({ loadMicros }),
    nodes: (settings: Settings) => ({
      n: group(node, { names: members.map((id) => `n${id}`) }),
      c: group(clientOf(workload, settings.loadMicros), {
        count: nodeCount * (workload.clientsPerNode ?? 1),
        narrator,
      }),
      ...Object.fromEntries(services),
    }),
    faults: {
      on: ['n'],
      until: loadMicros + settlingMicros,
      // As in Maelstrom, clients and services can always reach every node. Programs rely on that.
      draw: (streams) => drawMinorityOutages(streams, { members, kinds: faults, endMicros: loadMicros }),
      simplifications: [(plan) => withHalfLoad(plan, settlingMicros)],
    },
    // The default partitions may have no effect, since some programs never talk to other nodes.
    rules: { disable: options.faults === undefined ? ['faults/take-effect'] : [] },
    // Clients keep their schedule even if the shrinker ends the faults earlier.
    recoversWithin: loadMicros + MINUTE,
    checks: [
      // Unlike eventually(), this lets the shrinker shorten the run.
      checkOf({ name: 'requests succeed after the faults', isChecked: 'eventually', check: findStandstill }),
      ...(workload.checks ?? []),
      ...(workload.finalRead === undefined ? [] : [checkFinalReads(workload.finalRead)]),
    ],
  });
}

/**
 * Describes how to launch the program. It is treated as a project file wherever it is installed, so that rebuilding it
 * invalidates any output recorded in failure files.
 */
function setupOf(program: LinuxProgramOptions): ServerSetup {
  const caller = { base: process.cwd(), locate: () => undefined };
  return { ...describeProgram(program, { port: NO_PORT, hasStreams: true }, caller)(), project: '/' };
}

function withHalfLoad(plan: Plan<Settings>, settlingMicros: Micros): Plan<Settings> | undefined {
  const loadMicros = Math.floor(plan.settings.loadMicros / 2);
  if (loadMicros < 100 * MILLISECOND) return undefined;
  const faults = plan.faults
    .filter(({ at }) => at < loadMicros)
    .map((fault) => ('until' in fault && fault.until! > loadMicros ? { ...fault, until: loadMicros } : fault));
  return { ...plan, settings: { loadMicros }, faults, faultsEndMicros: loadMicros + settlingMicros };
}

function findStandstill({ n: nodes, c: clients }: Views): { seen: string } | undefined {
  const silent = nodes.find(({ state }) => state.awaited !== null);
  if (silent !== undefined)
    return {
      seen: `${silent.name} has not replied to ${silent.state.awaited}. Does it set in_reply_to, and flush each line?`,
    };
  const waiting = clients.find(({ state }) => state.lastId === null);
  if (waiting === undefined) return undefined;
  const { name } = nodes[clients.indexOf(waiting) % nodes.length]!;
  return { seen: `no request from ${waiting.name}, a client of ${name}, succeeds: ${waiting.state.problem}` };
}

function checkFinalReads(finalRead: NonNullable<Workload['finalRead']>): Check {
  return checkOf({
    name: finalRead.name,
    harm: 'impossible-result',
    isChecked: 'at the end',
    check({ n: nodes, c: clients }: Views, { history: { operations } }) {
      const writes = operations.filter(({ operation }) => operation.f !== 'read');
      for (const [position, client] of clients.entries()) {
        const read = operations.find(({ id }) => id === client.state.lastId);
        const finding = read && finalRead.check(read.result, writes);
        if (finding === undefined) continue;
        const at = { eventIndex: read!.returnedEventIndex, atMicros: read!.returnedAtMicros };
        return { ...finding, seen: `${nodes[position % nodes.length]!.name} ${finding.seen}`, at };
      }
      return undefined;
    },
  });
}
