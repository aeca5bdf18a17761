/** Validates `defineScenario` options. A silently ignored option could let a scenario pass without testing anything. */
import {
  ContractError,
  formatMicros,
  HOUR,
  LATEST_START_MILLIS,
  MILLISECOND,
  NO_EXCEPTION,
  NO_RUNAWAY,
  parseMicros,
  type Fault,
  type FaultKind,
  type Micros,
  type Plan,
} from '@barksim/sim-core';
import { DISK_OPTIONS, LINK_OPTIONS } from '@barksim/sim-core/internal';
import * as s from '@barksim/sim-core/schema';
import { CHECKS } from './checks/check.ts';
import type { Cluster } from './cluster.ts';
import { DURATION } from './duration.ts';
import type { ExploreOptions } from './explore-scope.ts';
import type { DrawnRun, FaultLimits, FaultOptions } from './faults.ts';
import type { Groups } from './groups.ts';
import { forRun } from './per-run.ts';
import type { FaultPlan } from './random-faults/fault-plan.ts';
import { findUnsupportedTarget, supportsFault } from './random-faults/fault-support.ts';
import { findLosable } from './random-faults/fault-uses.ts';
import { hasFeature } from './random-faults/kinds/drawing.ts';
import type { AddedOptions, RuleOptions, ScenarioOptions } from './scenario-options.ts';

type Options = ScenarioOptions<Groups, any>;

const OWNER = 'defineScenario()';

const KINDS = s.either(
  [s.oneOf(['common', 'all']), s.listOf(s.anything)],
  "'common', 'all', or a list such as ['crash']",
);
const FAULTS = s.object<FaultOptions>({
  kinds: KINDS,
  except: s.listOf(s.text, "a list, such as ['pause']"),
  on: s.nonEmpty(s.listOf(s.text, "a list, such as ['server']"), 'at least one group (or omit the option)'),
  atMost: s.object<FaultLimits>({
    damaged: s.count,
    impaired: s.count,
    lost: s.count,
    clockSkew: s.satisfying(isClockSkew, "a duration with a unit, such as '250ms', of at most a day"),
    clockDriftPpm: s.satisfying(
      (ppm) => Number.isInteger(ppm) && ppm >= 0 && ppm <= 500_000,
      'an integer from 0 to 500000, in parts per million, such as 200',
    ),
  }),
  orderedWrites: s.trueOrFalse,
  orderedMessages: s.trueOrFalse,
  atomicFirstBoot: s.trueOrFalse,
  timeouts: s.listOf(DURATION, "a list, such as ['150ms']"),
  until: s.orFunction(s.orNull(DURATION)),
  budget: s.orFunction(s.anObject('{ limits: [ … ] }')),
  roles: s.recordOf(
    s.callable('a function, such as (nodes) => …'),
    'functions by name, such as { leader: (nodes) => … }',
  ),
  draw: s.callable(),
  simplifications: s.listOf(s.callable(), 'a list of functions'),
});

/** Any number except 0 is refused, because it was probably meant as milliseconds. */
function isClockSkew(skew: unknown): boolean {
  const micros = typeof skew === 'string' ? parseMicros(skew) : Number.NaN;
  return skew === 0 || (Number.isInteger(micros) && micros <= 24 * HOUR);
}

const RULES = s.object<RuleOptions>({
  disable: s.listOf(s.text, "a list such as ['process/answers']"),
  accept: s.recordOf(
    s.nonBlank('a reason'),
    "an object that maps finding titles to reasons, such as { 'title from the report': 'clients retry' }",
    s.satisfying(
      (title) => title !== NO_EXCEPTION && title !== NO_RUNAWAY,
      "a finding that can be accepted; this one has to be fixed, because a run can't continue after it",
    ),
  ),
  failOnWarnings: s.trueOrFalse,
  expectedCoverage: s.listOf(s.text, "a list such as ['fault/crash']"),
});

const BOUND = s.satisfying((bound) => typeof bound === 'number' && bound >= 0, 'a number >= 0');
const EXPLORE = s.object<ExploreOptions<string, unknown>>({
  nodes: s.recordOf(s.count, 'counts by group'),
  within: s.callable(),
  relevant: s.recordOf(s.callable(), 'functions by group'),
  symmetric: s.listOf(s.text, 'a list of groups'),
  stopClocks: s.trueOrFalse,
  messages: BOUND,
  timers: BOUND,
  crashes: BOUND,
  errors: s.satisfying((bound) => typeof bound === 'number' && bound >= 0 && bound <= 10, 'a number from 0 to 10'),
  duplicates: BOUND,
  operations: BOUND,
});

const NODES_BY_PORT = "node names by port, such as { 5001: 'n1', 5002: 'n2' }";
const PORT_KEY = s.satisfying((port) => /^[1-9]\d*$/.test(port) && Number(port) <= 65_535, NODES_BY_PORT);

/** A time of day must include a time zone, or it would be parsed differently on different machines. */
const DATE_WITH_ZONE = /^\d{4}-\d\d-\d\d(?:T[\d:.]+(?:Z|[+-]\d\d:\d\d))?$/;
const START_DATE = s.satisfying((date) => {
  const millis = parseStartDate(date ?? '');
  return millis >= 0 && millis <= LATEST_START_MILLIS;
}, "a date from 1970 to 2200 with a time zone, such as '2026-03-29T00:59:55Z'");

const BUG = s.object(
  { id: s.text, programs: s.callable('a function, such as () => ({ server })') },
  { required: ['id', 'programs'], others: s.anything, expected: 'a bug such as { id, programs: () => ({ server }) }' },
);
const BUGS = s.either([s.listOf(BUG), s.anObject()], "programs by bug name, such as { 'no-sync': { server } }");

/** Hints for users who pass a check, such as `always`, as a top-level option instead of listing it in `checks`. */
const CHECK_HINTS = new Map([
  ['always', "it in `checks`, such as checks: [always('no debt', (nodes) => …)]"],
  ['eventually', "it in `checks`, such as checks: [eventually('all paid', (nodes) => …)]"],
  ['liveness', "it in `checks`, such as checks: [liveness({ within: '5s' })]"],
  ['properties', '`checks`, such as checks: [linearizable()]'],
]);

/** Options that accept `anything` here are checked later, when they are read. */
const SCENARIO: s.Entries<Omit<Options, keyof AddedOptions<unknown>>> = {
  name: s.nonBlank("a name such as 'shop'"),
  description: s.text,
  settings: s.callable(),
  nodes: s.orFunction(s.anObject('programs by group, such as { server, client: [2, client] }')),
  network: s.anything,
  localhost: s.recordOf(s.text, NODES_BY_PORT, PORT_KEY),
  disk: s.anything,
  startDate: START_DATE,
  faults: s.either([FAULTS, KINDS], "'common', 'all', a list such as ['crash'], [] for none, or { kinds, on, … }"),
  duration: DURATION,
  recoversWithin: DURATION,
  // A check is a function too, but not one that returns a list.
  checks: s.byValue((checks) => (checks?.isCheck ? CHECKS : s.anything)),
  rules: RULES,
  bugs: BUGS,
  explore: EXPLORE,
};
const WITHOUT_EXTENSION = s.object(SCENARIO, {
  required: ['name', 'nodes'],
  hints: new Map([...CHECK_HINTS, ['clients', 'a group in `nodes`, such as nodes: { server, client: [2, client] }']]),
  remark: '. Options for services, such as `workload` and `test`, need a nodeProcess()',
});

const LIST = s.listOf(s.anything);
const DRAWN_RUN = s.object<DrawnRun<unknown>>(
  {
    settings: s.satisfying((settings) => settings !== undefined, "the run's settings"),
    faults: LIST,
    triggers: LIST,
    inputs: LIST,
    onlyHarm: s.trueOrFalse,
    requiresFaults: s.trueOrFalse,
    isAlone: s.trueOrFalse,
  },
  { required: ['settings', 'faults'], expected: 'a list of faults, or { settings, faults, triggers }' },
);

const LINK = s.object(LINK_OPTIONS);
const { fifo: _fifo, ...NETWORK_OPTIONS } = LINK_OPTIONS;
const NETWORK = s.object(NETWORK_OPTIONS, { hints: new Map([['fifo', '`faults: { orderedMessages: true }`']]) });
const RUN_OPTIONS = s.object({
  network: s.byValue((network) => (network?.defaults ? s.object({ defaults: LINK, links: LIST }) : NETWORK)),
  disk: DISK_OPTIONS,
  'faults.budget': s.fields({ limits: LIST }, { losesLastCopy: s.callable(), allows: s.callable() }),
});

/** Returns the names of the options that aren't built in, and must therefore belong to an extension. */
export function listAddedOptions(options: Options): string[] {
  return Object.keys(options).filter((name) => !Object.hasOwn(SCENARIO, name));
}

/**
 * Throws ContractError if an option is unknown or invalid. `added` holds the schemas for options that a
 * `ScenarioExtension` adds, such as `workload`.
 */
export function checkAddedOptions(options: Options, added?: s.Entries): void {
  s.checkOptions(options, added === undefined ? WITHOUT_EXTENSION : s.object({ ...SCENARIO, ...added }), OWNER);
}

/** Throws ContractError if an option is misspelled, invalid or missing. Skips options that may be an extension's. */
export function checkOptions(options: Options): void {
  // The extension isn't known yet. It comes from the nodes, which can't be created until the other options are valid.
  const isOwn = (name: string): boolean =>
    Object.hasOwn(SCENARIO, name) || CHECK_HINTS.has(name) || s.suggestKeys(name, SCENARIO).length > 0;
  const own = Object.entries(options ?? {}).filter(([name]) => isOwn(name));
  s.checkOptions(Object.fromEntries(own), WITHOUT_EXTENSION, OWNER);
}

/** Normalizes a `faults.draw` result to its object form. Throws ContractError if it is invalid. */
export function readDrawnRun(drawn: readonly Fault[] | DrawnRun<unknown>, settings: unknown): DrawnRun<unknown> {
  if (Array.isArray(drawn)) return { settings, faults: drawn };
  s.checkValue(drawn, DRAWN_RUN, 'faults.draw()');
  return drawn as DrawnRun<unknown>;
}

/** Checks the options that can depend on a run's settings. Throws ContractError if one is invalid. */
export function checkRunOptions(options: Options, faults: FaultOptions, plan: Plan): void {
  const { settings } = plan;
  const network = forRun(options.network, settings);
  const disk = forRun(options.disk, settings);
  s.checkOptions({ network, disk, 'faults.budget': forRun(faults.budget, settings) }, RUN_OPTIONS, OWNER);
  for (const simplify of faults.simplifications ?? []) checkSimplified(simplify(plan, 0), plan);
}

/** Validates the result of a `faults.simplifications` function up front, rather than when a failure is shrunk. */
function checkSimplified(simpler: Plan | undefined, plan: Plan): void {
  if (simpler === undefined) return;
  const isPlan = Array.isArray(simpler?.faults) && simpler.settings !== undefined;
  const hasSettingsOnTop =
    isPlan && Object.keys(plan.settings ?? {}).some((name) => name in simpler && !(name in plan));
  if (isPlan && !hasSettingsOnTop) return;
  throw new ContractError(
    'a function in `simplifications` did not return a plan: ' +
      'expected (plan) => ({ ...plan, settings }), or simplifySettings([ … ])',
  );
}

/** The shortest run that leaves random faults enough time to start and end. */
const MIN_DURATION: Micros = 200 * MILLISECOND;

/** Throws ContractError if a fixed fault ends so early that its times are probably in the wrong unit. */
export function checkFaultUnits({ fixed }: FaultPlan, durationMicros: Micros): void {
  const earliestMicros = Math.min(100 * MILLISECOND, durationMicros / 100);
  for (const fault of fixed)
    if ('until' in fault && fault.until < earliestMicros)
      throw new ContractError(
        `the ${fault.kind} fault ends at ${formatMicros(fault.until)}: expected microseconds, not seconds or ` +
          'milliseconds (for example, `until: 4 * SECOND`)',
      );
}

/** Throws ContractError if the faults don't fit within the run. */
export function checkFaultTimes({ isDrawn, fixed }: FaultPlan, durationMicros: Micros, endMicros: Micros | null): void {
  const run = `a run lasts ${formatMicros(durationMicros)}`;
  if (endMicros !== null && endMicros > durationMicros)
    throw new ContractError(
      `\`faults.until\` is ${formatMicros(endMicros)}, but ${run}: expected a longer \`duration\``,
    );
  if (isDrawn && durationMicros < MIN_DURATION)
    throw new ContractError(
      `${run}, which is too short for faults: expected a \`duration\` such as '30s'; a number means microseconds`,
    );
  if (isDrawn && endMicros !== null && endMicros < MIN_DURATION / 2)
    throw new ContractError(
      `\`faults.until\` is ${formatMicros(endMicros)}, which is too early for faults: expected a time such as '6s'`,
    );
  const late = fixed.find(({ at }) => at > durationMicros);
  if (late !== undefined)
    throw new ContractError(
      `the ${late.kind} fault starts at ${formatMicros(late.at)}, but ${run}: expected a longer \`duration\``,
    );
}

/**
 * Throws ContractError if a fault targets a node that doesn't support it, or if `faults.kinds` lists a kind that no
 * server supports.
 */
export function checkSupport({ on, namedKinds }: FaultPlan, cluster: Cluster, faults: readonly Fault[]): void {
  if (cluster.nodeKinds.every(({ unsupportedFaults }) => unsupportedFaults === undefined)) return;
  const { names } = cluster.roster;
  for (const fault of faults) {
    const node = findUnsupportedTarget(cluster, fault, names);
    if (node !== undefined) throw unsupported(fault.kind, names[node]!);
  }
  const servers = cluster.serversByGroup(on).flat();
  if (servers.length === 0) return;
  const kind = namedKinds.find((each) => !servers.some((id) => supportsFault(cluster, id, each)));
  if (kind !== undefined) throw unsupported(kind, servers.map((id) => names[id]).join(', '));
}

/** Throws ContractError if a listed fault kind needs a feature that no node has. */
export function checkNeeds(faults: FaultPlan, { atMost: { lost } = {} }: FaultOptions, cluster: Cluster): void {
  const { definitions, namedKinds, maxLost, on } = faults;
  const mayLoseReadyMade = lost === undefined && cluster.offTheShelfGroups.length > 0;
  if (maxLost > 0 && !mayLoseReadyMade && findLosable(faults, cluster.faultTargets(on)) === undefined) {
    const option = lost === undefined ? "`faults` lists 'lost-member'" : `\`faults.atMost.lost\` is ${lost}`;
    throw new ContractError(
      `${option}, but no group of your own servers has more than ${maxLost}: add nodes, or remove the option`,
    );
  }
  for (const { kind, needs, summary } of definitions)
    if (needs !== undefined && namedKinds.includes(kind as FaultKind) && !hasFeature(cluster, needs))
      throw new ContractError(
        `no node supports the fault '${kind}' (${summary}): add a node that it affects, or remove it from \`faults\``,
      );
}

function unsupported(kind: string, nodes: string): ContractError {
  return new ContractError(
    `barksim cannot simulate the fault '${kind}' for ${nodes}: choose another node, or another fault such as 'crash'`,
  );
}

/** Returns milliseconds since 1970, or NaN if the date is invalid. */
export function parseStartDate(given: string | Date): number {
  if (typeof given !== 'string') return Number(given);
  // oxlint-disable-next-line no-restricted-globals -- doesn't read the clock
  return DATE_WITH_ZONE.test(given) ? Date.parse(given) : NaN;
}
