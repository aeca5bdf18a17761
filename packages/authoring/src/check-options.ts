/** Validates the options of `defineScenario`. An option that nothing reads would let a scenario pass untested. */
import {
  checkLinkOptions,
  checkName,
  checkOptionNames,
  ContractError,
  formatMicros,
  LATEST_START_MILLIS,
  MILLISECOND,
  NO_EXCEPTION,
  NO_RUNAWAY,
  QUIET_LINK,
  similarNames,
  type DiskOptions,
  type Fault,
  type LinkOptions,
  type Micros,
  type OptionNames,
  type Plan,
} from '@barksim/sim-core';
import type { ExploreOptions } from './explore-scope.ts';
import type { DrawnRun, FaultOptions, FaultPlan } from './faults.ts';
import type { Groups } from './groups.ts';
import { MOVED_WITHOUT_EXTENSION, refuseMovedOptions } from './moved-options.ts';
import { forRun } from './per-run.ts';
import type { AddedOptions, RuleOptions, ScenarioOptions } from './scenario-options.ts';

type Options = ScenarioOptions<Groups, any>;

const SCENARIO: OptionNames<Omit<Options, keyof AddedOptions<unknown>>> = {
  name: true,
  description: true,
  settings: true,
  nodes: true,
  network: true,
  localhost: true,
  disk: true,
  startDate: true,
  faults: true,
  duration: true,
  recoversWithin: true,
  checks: true,
  rules: true,
  bugs: true,
  explore: true,
};

const RULE_OPTIONS: OptionNames<RuleOptions> = {
  disable: true,
  accept: true,
  failOnWarnings: true,
  expectedCoverage: true,
};

const EXPLORE: OptionNames<ExploreOptions<string, unknown>> = {
  nodes: true,
  within: true,
  relevant: true,
  symmetric: true,
  stopClocks: true,
  messages: true,
  timers: true,
  crashes: true,
  duplicates: true,
  operations: true,
};

const DRAWN_RUN: OptionNames<DrawnRun<unknown>> = {
  settings: true,
  faults: true,
  triggers: true,
  inputs: true,
  onlyHarm: true,
  requiresFaults: true,
};

const LINK: OptionNames<LinkOptions> = {
  delay: true,
  lossPpm: true,
  duplicatePpm: true,
  duplicateSpreadMicros: true,
  reorderPpm: true,
  reorderWindowMicros: true,
  fifo: true,
  burstLoss: true,
  corruptPpm: true,
  bytesPerSecond: true,
  queueLimit: true,
};

const DISK: OptionNames<DiskOptions> = {
  syncMinMicros: true,
  syncMaxMicros: true,
  readDelay: true,
  restartMicros: true,
};

/** Returns the names of the options that only an extension can know. */
export function listAddedOptions(options: Options): string[] {
  return Object.keys(options).filter((name) => !Object.hasOwn(SCENARIO, name));
}

/** Throws ContractError if an option is unknown. `added` and `moved` are the options of the extension, if there is one. */
export function checkOptionNamesWith(options: Options, added?: object, moved = MOVED_WITHOUT_EXTENSION): void {
  refuseMovedOptions(options, moved);
  const known = { ...SCENARIO, ...added };
  const remark = added === undefined ? '. Options for services, such as `test`, need a nodeProcess()' : '';
  checkOptionNames(options, known, 'defineScenario()', remark);
}

/** Throws ContractError if an option is misspelled, invalid or missing. The extension checks further ones. */
export function checkOptions(options: Options): void {
  refuseMovedOptions(options);
  // The nodes bring the extension, and a mistake in another option may keep them from being created.
  if (options?.nodes === undefined) checkOptionNamesWith(options);
  const known = Object.keys(SCENARIO);
  const misspelled = listAddedOptions(options).find((name) => similarNames(name, known).length > 0);
  if (misspelled !== undefined) checkName(misspelled, known, `option '${misspelled}' of defineScenario()`);
  const { name, nodes, explore = {}, rules = {} } = options;
  if (typeof name !== 'string' || name === '') throw new ContractError('the scenario has no name: expected `name`');
  if (nodes === undefined || Array.isArray(nodes))
    throw new ContractError('invalid `nodes`: expected programs by group, such as { server, client: [2, client] }');
  checkOptionNames(explore, EXPLORE, '`explore`');
  if (options.settings !== undefined && typeof options.settings !== 'function')
    throw new ContractError('invalid `settings`: expected a function');
  checkRules(rules);
  checkLocalhost(options.localhost);
}

function checkRules(rules: RuleOptions): void {
  checkOptionNames(rules, RULE_OPTIONS, '`rules`');
  const { disable = [], accept = {}, failOnWarnings = false } = rules;
  if (!Array.isArray(disable))
    throw new ContractError("invalid `rules.disable`: expected a list such as ['process/answers']");
  if (typeof failOnWarnings !== 'boolean')
    throw new ContractError('invalid `rules.failOnWarnings`: expected true or false');
  const isReason = (reason: unknown): boolean => typeof reason === 'string' && reason.trim() !== '';
  if (Object.prototype.toString.call(accept) !== '[object Object]' || !Object.values(accept).every(isReason))
    throw new ContractError(
      "invalid `rules.accept`: expected a reason for each title, such as { 'process/stops-gracefully: shop drops requests in a deploy': 'clients retry' }",
    );
  const fatal = [NO_EXCEPTION, NO_RUNAWAY].find((title) => Object.hasOwn(accept, title));
  if (fatal !== undefined)
    throw new ContractError(`\`rules.accept\` has ${fatal}, after which no run can go on: expected a fix`);
}

/** Returns the long form of a result of `faults.draw`. Throws ContractError if it is invalid. */
export function readDrawnRun(drawn: readonly Fault[] | DrawnRun<unknown>, settings: unknown): DrawnRun<unknown> {
  if (Array.isArray(drawn)) return { settings, faults: drawn };
  const run = drawn as DrawnRun<unknown>;
  if (run?.settings === undefined || !Array.isArray(run.faults) || !Array.isArray(run.triggers ?? []))
    throw new ContractError(
      'invalid result of `faults.draw`: expected a list of faults, or { settings, faults }, which may also have a list of triggers',
    );
  checkOptionNames(run, DRAWN_RUN, 'the result of `faults.draw`');
  return run;
}

/** Checks the options that may depend on the settings of a run. Throws ContractError. */
export function checkRunOptions(options: Options, faults: FaultOptions, plan: Plan): void {
  const { settings } = plan;
  const network = forRun(options.network ?? {}, settings);
  const hasLinks = typeof network === 'object' && 'defaults' in network;
  if (hasLinks) checkOptionNames(network, { defaults: true, links: true }, '`network`');
  const link = hasLinks ? network.defaults : network;
  checkOptionNames(link, LINK, '`network`');
  checkLinkOptions({ ...QUIET_LINK, ...link }, '`network`');
  checkOptionNames(forRun(options.disk ?? {}, settings), DISK, '`disk`');
  const budget = forRun(faults.budget ?? { limits: [] }, settings);
  checkOptionNames(budget, { limits: true, losesLastCopy: true, allows: true }, '`faults.budget`');
  if (!Array.isArray(budget.limits)) throw new ContractError('invalid `faults.budget`: expected { limits: [ … ] }');
  for (const simplify of faults.simplifications ?? []) checkSimplified(simplify(plan, 0), plan);
}

/** Otherwise the mistake would show only when a failure is shrunk. */
function checkSimplified(simpler: Plan | undefined, plan: Plan): void {
  if (simpler === undefined) return;
  const isPlan = Array.isArray(simpler?.faults) && simpler.settings !== undefined;
  const hasSettingsOnTop =
    isPlan && Object.keys(plan.settings ?? {}).some((name) => name in simpler && !(name in plan));
  if (isPlan && !hasSettingsOnTop) return;
  throw new ContractError(
    'a simplification does not return a plan: expected (plan) => ({ ...plan, settings }), or simplifySettings([ … ])',
  );
}

/** Drawn faults need some time to start and to end. */
const MIN_DURATION: Micros = 200 * MILLISECOND;

/** Throws ContractError if a written fault ends so early that its times are meant in another unit. */
export function checkFaultUnits({ fixed }: FaultPlan, durationMicros: Micros): void {
  const earliestMicros = Math.min(100 * MILLISECOND, durationMicros / 100);
  for (const fault of fixed)
    if ('until' in fault && fault.until < earliestMicros)
      throw new ContractError(
        `the fault ${fault.kind} ends at ${formatMicros(fault.until)}: expected microseconds, not seconds or milliseconds, such as \`until: 4 * SECOND\``,
      );
}

/** Throws ContractError if faults cannot happen within a run. */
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
      `\`faults.until\` is ${formatMicros(endMicros)}, which is too early for faults: expected '6s' or so`,
    );
  const late = fixed.find(({ at }) => at > durationMicros);
  if (late !== undefined)
    throw new ContractError(
      `the fault ${late.kind} starts at ${formatMicros(late.at)}, but ${run}: expected a longer \`duration\``,
    );
}

const MAX_PORT = 65_535;

function checkLocalhost(given: unknown = {}): void {
  const isValid = ([port, name]: [string, unknown]): boolean =>
    /^[1-9]\d*$/.test(port) && Number(port) <= MAX_PORT && typeof name === 'string';
  if (typeof given !== 'object' || given === null || Array.isArray(given) || !Object.entries(given).every(isValid))
    throw new ContractError(
      "invalid `localhost`: expected the names of nodes by port, such as { 5001: 'n1', 5002: 'n2' }",
    );
}

/** A time without a zone would depend on the machine. */
const DATE_WITH_ZONE = /^\d{4}-\d\d-\d\d(?:T[\d:.]+(?:Z|[+-]\d\d:\d\d))?$/;

/** Returns milliseconds since 1970. Throws ContractError if the date is invalid. */
export function readStartDate(given: string | Date | undefined): number | undefined {
  if (given === undefined) return undefined;
  // oxlint-disable-next-line no-restricted-globals -- reads no clock
  const millis = typeof given === 'string' ? (DATE_WITH_ZONE.test(given) ? Date.parse(given) : NaN) : Number(given);
  if (millis >= 0 && millis <= LATEST_START_MILLIS) return millis;
  throw new ContractError(
    `invalid \`startDate\` ${String(given)}: expected a date from 1970 to 2200 with a time zone, such as '2026-03-29T00:59:55Z'`,
  );
}
