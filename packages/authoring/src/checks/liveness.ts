/** The `liveness` check. See `sim-core/src/properties/liveness.ts` for how the liveness phase works. */
import {
  callOptions,
  checkArguments,
  ContractError,
  runCheck,
  type CheckResult,
  formatMicros,
  SECOND,
  shuffled,
  type Fault,
  type LivenessCore,
  type LivenessDemand,
  type Micros,
  type NodeId,
  type Plan,
  type RandomStream,
  type RandomStreams,
  type WorldView,
} from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import { DURATION, limitToMicros, type Duration } from '../duration.ts';
import { defineCheck, type Check } from './check.ts';
import { findWaitingClient } from './history-properties.ts';

/**
 * Options for the liveness phase: the last part of a run, in which some nodes (the core) are healed for good and must
 * make progress while all other faults stay in place. By default, the core is a bare majority of each server group plus
 * all clients, and each client must complete an operation.
 */
export interface LivenessOptions<Settings = any> extends Partial<Omit<LivenessDemand, 'check' | 'isDrawn'>> {
  /** How long the healed nodes have to make progress, such as `'5s'`. */
  readonly within: Duration;
  /**
   * Returns true if the healed nodes made progress. Otherwise, returns false or a string that says what is wrong.
   * `begun` is the value that `begin` returned when the phase started.
   */
  check?(view: WorldView, core: LivenessCore, begun: any): CheckResult;
  /** Probability that a run has a liveness phase, in parts per million. `--liveness` forces it. Default: 150,000. */
  readonly ppm?: number;
  /** Whether the phase starts while a randomly chosen fault is active, rather than at any time. Default: true. */
  readonly startsDuringFault?: boolean;
  /** Adjusts the settings for runs that have a liveness phase. By default, they are unchanged. */
  adaptSettings?(settings: Settings): Settings;
}

const OPTIONS = s.object<LivenessOptions>(
  {
    within: DURATION,
    ppm: s.ppm,
    startsDuringFault: s.trueOrFalse,
    adaptSettings: s.callable(),
    property: s.text,
    expected: s.text,
    chooseCore: s.callable(),
    begin: s.callable(),
    check: s.callable(),
  },
  { required: ['within'] },
);

/**
 * Returns a check that ends some runs with a liveness phase, in which only part of the cluster is healed. That part
 * must then make progress.
 *
 * @example
 * import { linearizable, liveness } from 'barksim';
 *
 * const checks = [linearizable(), liveness({ within: '5s' })];
 */
export function liveness<Settings = any>(options: LivenessOptions<Settings>): Check<any, Settings> {
  return defineCheck(() => {
    s.checkOptions(options, OPTIONS, 'liveness()');
    return { phase: options };
  });
}

const DEFAULT_PPM = 150_000;
const STREAM = 'plan/liveness';

/** The earliest start of a liveness phase. It gives the system time to boot. */
export const EARLIEST_PHASE_MICROS: Micros = SECOND;

export function drawsPhase({ ppm = DEFAULT_PPM }: LivenessOptions, streams: RandomStreams): boolean {
  return ppm > 0 && streams.stream(STREAM).chance(ppm);
}

/** Adds a liveness phase to the plan. It starts while faults are still active. */
export function withPhase(plan: Plan, options: LivenessOptions, faultsEndMicros: Micros, streams: RandomStreams): Plan {
  const random = streams.stream(STREAM);
  const earliest = Math.min(EARLIEST_PHASE_MICROS, faultsEndMicros);
  const windows = plan.faults
    .map((fault) => {
      const { at, until = at } = fault as { at: Micros; until?: Micros };
      return [Math.max(at, earliest), Math.min(until - 1, faultsEndMicros)] as const;
    })
    .filter(([from, to]) => options.startsDuringFault !== false && from <= to);
  const [from, to] = windows.length === 0 ? [earliest, faultsEndMicros] : random.pick(windows);
  const atMicros = random.int(from, to);
  return {
    ...plan,
    settings: options.adaptSettings?.(plan.settings) ?? plan.settings,
    liveness: { atMicros, boundMicros: boundOf(options), core: null },
  };
}

/** Fills in the defaults and returns the options in the engine's form. `servers` lists the server nodes by group. */
export function demandOf(
  options: LivenessOptions,
  servers: readonly (readonly NodeId[])[],
  locate: () => string | undefined,
): LivenessDemand {
  const boundMicros = boundOf(options);
  const goal = options.check === undefined ? 'each client completes an operation' : 'the healed nodes make progress';
  const {
    property = 'a healed core makes progress',
    expected = `${goal} within ${formatMicros(boundMicros)}, even if some nodes stay faulty`,
    chooseCore = (view, random) => chooseMajorities(view, random, servers),
    check = (view, { clients }) => checkClients(view, clients, boundMicros) ?? true,
    begin,
  } = options;
  return {
    property,
    expected,
    isDrawn: options.ppm !== 0,
    chooseCore: (view, random) => callOptions(locate, () => chooseCore(view, random)),
    check: (view, core, begun) =>
      checkArguments(locate, () => runCheck(property, () => check(view, core, begun), locate)),
    ...(begin && { begin }),
  };
}

function boundOf({ within }: LivenessOptions): Micros {
  return limitToMicros(within, "liveness()'s `within` option");
}

/** Picks a majority of each server group, plus all clients. Prefers running servers, so crashed ones stay down. */
function chooseMajorities(
  view: WorldView,
  random: RandomStream,
  servers: readonly (readonly NodeId[])[],
): LivenessCore {
  const clients = Array.from({ length: view.nodeCount }, (_, node) => node).filter(
    (node) => !servers.flat().includes(node),
  );
  const lost = (view.startedFaults as readonly Fault[]).flatMap((fault) =>
    fault.kind === 'lost-member' ? fault.nodes : [],
  );
  const rankOf = (node: NodeId): number => (lost.includes(node) ? -1 : Number(view.isUp(node)));
  const majorities = servers.flatMap((group) =>
    shuffled(random, group)
      .toSorted((one, other) => rankOf(other) - rankOf(one))
      .slice(0, (group.length >> 1) + 1),
  );
  return { members: [...majorities, ...clients], clients };
}

function checkClients(view: WorldView, clients: readonly NodeId[], withinMicros: Micros): string | undefined {
  const operations = view.history.operations.filter(({ client }) => clients.includes(client));
  if (operations.length > 0) return findWaitingClient(view, operations, view.nowMicros - withinMicros, withinMicros);
  throw new ContractError(
    'the liveness phase has nothing to check, because no client recorded an operation: add clients such as ' +
      'storeClients(), list only servers in `faults.on` (other nodes count as clients), or pass `check` to liveness()',
  );
}
