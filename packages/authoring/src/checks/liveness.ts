/** The check `liveness`. `sim-core/src/properties/liveness.ts` describes the phase. */
import {
  callOptions,
  checkArguments,
  ContractError,
  runCheck,
  type CheckResult,
  formatMicros,
  SECOND,
  shuffled,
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
import { DURATION, toMicros, type Duration } from '../duration.ts';
import { defineCheck, type Check } from './check.ts';
import { findWaitingClient } from './history-properties.ts';

/**
 * The liveness phase heals a core of nodes permanently, while all other faults stay. By default, the core is a
 * bare majority of each group of servers, and all clients. Each client must then complete an operation.
 */
export interface LivenessOptions<Settings = any> extends Partial<Omit<LivenessDemand, 'check' | 'isDrawn'>> {
  /** Time limit for the core, such as `'5s'`. */
  readonly within: Duration;
  /** Its result means the same as that of a condition of `always`. `begun` is the result of `begin`. */
  check?(view: WorldView, core: LivenessCore, begun: any): CheckResult;
  /** Probability that a run has the phase, in parts per million. `--liveness` gives it to all. Default: 150,000. */
  readonly ppm?: number;
  /** Whether the phase starts during a random fault, which then stays. Otherwise at any time. Default: true. */
  readonly startsDuringFault?: boolean;
  /** Returns the settings for a run with the phase, if the system needs others. Default: the same. */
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
 * Returns a check that ends some runs with a phase in which only a part of the cluster is healed, and must make
 * progress.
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

/** The system has started by then. */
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

/** `servers` has the nodes of each group of servers. */
export function demandOf(
  options: LivenessOptions,
  servers: readonly (readonly NodeId[])[],
  locate: () => string | undefined,
): LivenessDemand {
  const boundMicros = boundOf(options);
  const goal = options.check === undefined ? 'each client completes an operation' : 'the healed nodes make progress';
  const {
    property = 'a healed core makes progress',
    expected = `${goal} within ${formatMicros(boundMicros)}, while the other nodes stay faulty`,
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
  return toMicros(within, '`within` of liveness()');
}

/** Prefers running servers, so that those that are down stay down. */
function chooseMajorities(
  view: WorldView,
  random: RandomStream,
  servers: readonly (readonly NodeId[])[],
): LivenessCore {
  const clients = Array.from({ length: view.nodeCount }, (_, node) => node).filter(
    (node) => !servers.flat().includes(node),
  );
  const majorities = servers.flatMap((group) =>
    shuffled(random, group)
      .toSorted((one, other) => Number(view.isUp(other)) - Number(view.isUp(one)))
      .slice(0, (group.length >> 1) + 1),
  );
  return { members: [...majorities, ...clients], clients };
}

function checkClients(view: WorldView, clients: readonly NodeId[], withinMicros: Micros): string | undefined {
  const operations = view.history.operations.filter(({ client }) => clients.includes(client));
  if (operations.length > 0) return findWaitingClient(view, operations, view.nowMicros - withinMicros, withinMicros);
  throw new ContractError(
    'the liveness phase has nothing to check, because no client has recorded an operation: expected clients such ' +
      'as storeClients(), the servers in `faults.on`, or `check` in liveness()',
  );
}
