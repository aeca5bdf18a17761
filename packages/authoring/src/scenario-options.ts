/** Validates the options of `defineScenario`. An option that nothing reads would let a scenario pass untested. */
import {
  checkLinkOptions,
  checkName,
  checkOptionNames,
  ContractError,
  EXPOSED,
  formatMicros,
  MILLISECOND,
  QUIET_LINK,
  RULES,
  runCheck,
  type DiskOptions,
  type LinkOptions,
  type Micros,
  type OptionNames,
} from '@barksim/sim-core';
import type { ExploreOptions, ScenarioOptions } from './define-scenario.ts';
import type { FaultPlan } from './faults.ts';
import { checkProgram, type Groups } from './groups.ts';
import type { Check, Property } from './properties/property.ts';

type Options = ScenarioOptions<Groups, any>;

const SCENARIO: OptionNames<Options> = {
  name: true,
  summary: true,
  settings: true,
  nodes: true,
  always: true,
  atTheEnd: true,
  properties: true,
  disable: true,
  faults: true,
  roles: true,
  bugs: true,
  explore: true,
  duration: true,
  network: true,
  disk: true,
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

const NETWORK: OptionNames<LinkOptions> = {
  delay: true,
  lossPpm: true,
  duplicatePpm: true,
  duplicateSpreadMicros: true,
  reorderPpm: true,
  reorderWindowMicros: true,
  fifo: true,
  burstLoss: true,
  corruptPpm: true,
  checksummed: true,
  bytesPerSecond: true,
  queueLimit: true,
};

const DISK: OptionNames<DiskOptions> = {
  syncMinMicros: true,
  syncMaxMicros: true,
  syncDelay: true,
  readDelay: true,
  restartMicros: true,
};

/** Throws ContractError if an option is unknown or missing. */
export function checkOptions(options: Options): void {
  checkOptionNames(options, SCENARIO, 'defineScenario()');
  const { name, nodes, explore = {}, network = {}, disk = {}, disable = [] } = options;
  if (typeof name !== 'string' || name === '') throw new ContractError('the scenario has no name: expected `name`');
  if (nodes === undefined || Array.isArray(nodes))
    throw new ContractError('invalid `nodes`: expected programs by group, such as { server, client: [2, client] }');
  checkOptionNames(explore, EXPLORE, '`explore`');
  checkOptionNames(network, NETWORK, '`network`');
  checkLinkOptions({ ...QUIET_LINK, ...network }, '`network`');
  checkOptionNames(disk, DISK, '`disk`');
  if (!Array.isArray(disable))
    throw new ContractError("invalid `disable`: expected a list such as ['process/answers']");
  for (const rule of disable) checkName(String(rule).split(':')[0]!, RULES, `rule '${rule}' to disable`);
}

/** Drawn faults need some time to start and to end. */
const MIN_DURATION: Micros = 200 * MILLISECOND;

/** Throws ContractError if faults cannot happen within a run. */
export function checkFaultTimes({ isDrawn, fixed }: FaultPlan, durationMicros: Micros): void {
  const run = `a run lasts ${formatMicros(durationMicros)}`;
  if (isDrawn && durationMicros < MIN_DURATION)
    throw new ContractError(
      `${run}, which is too short for faults: expected a \`duration\` such as '30s'; a number means microseconds`,
    );
  const late = fixed.find(({ at }) => at > durationMicros);
  if (late !== undefined)
    throw new ContractError(
      `the fault ${late.kind} starts at ${formatMicros(late.at)}, but ${run}: expected a longer \`duration\``,
    );
}

/** Returns coverage such as `exposed/orders`, for each value that the source of a check reads by its name. */
export function exposedValuesIn({ always = {}, atTheEnd = {} }: Options): string[] {
  const source = [...Object.values(always), ...Object.values(atTheEnd)].join('\n');
  const reads = source.matchAll(/\.exposed(?:\??\.([\w$]+)\b(?!\()|(?:\?\.)?\[['"]([^'"]+)['"]\])/g);
  return [...new Set([...reads].map(([, member, key]) => `${EXPOSED}${member ?? key}`))];
}

/** Throws ContractError if an option names a group that the scenario does not have. */
export function checkGroupNames(
  { bugs = {} }: Options,
  faultsOn: readonly string[] = [],
  groups: readonly string[],
): void {
  for (const group of faultsOn) checkName(group, groups, `group '${group}' in \`faults.on\``);
  for (const [bug, programs] of Object.entries(bugs)) {
    for (const [group, program] of Object.entries(programs)) {
      checkName(group, groups, `group '${group}' in the bug '${bug}'`);
      checkProgram(program!, group);
    }
  }
}

/** Returns the properties of `always`, `atTheEnd` and `properties`. Throws ContractError if one is invalid. */
export function readProperties(options: Options, locate: () => string | undefined): Property[] {
  const fromChecks = (option: 'always' | 'atTheEnd', isChecked: Property['isChecked']): Property[] =>
    readChecks(option, options[option] ?? {}).map(([name, check]) => ({
      name,
      isChecked,
      check(nodes, moment) {
        const seen = runCheck(name, () => check(nodes, moment), locate);
        return seen === undefined ? undefined : { seen };
      },
    }));
  const { properties = [] } = options;
  if (!Array.isArray(properties) || !properties.every(isProperty))
    throw new ContractError('invalid `properties`: expected a list such as [linearizable()]; put checks into `always`');
  return [
    ...fromChecks('always', 'always'),
    ...fromChecks('atTheEnd', ({ durationMicros }) => durationMicros),
    ...properties,
  ];
}

function readChecks(option: string, checks: Readonly<Record<string, Check>>): [name: string, check: Check][] {
  if (Object.prototype.toString.call(checks) !== '[object Object]' || !Object.values(checks).every(isFunction))
    throw new ContractError(
      `invalid \`${option}\`: expected functions by name, such as { 'all are done': (nodes) => … }`,
    );
  const [name] = Object.entries(checks).find(([, check]) => dropsComparison(check)) ?? [];
  if (name !== undefined)
    throw new ContractError(
      `the check '${name}' compares values, but has no result: expected \`return\` in its braces`,
    );
  return Object.entries(checks);
}

/** Recognizes `(nodes) => { a === b; }`, which can never fail: its body neither returns, throws nor calls anything. */
function dropsComparison(check: Check): boolean {
  const [, body = ''] = /(?:=>|\))\s*\{([^(){}]*)\}$/.exec(String(check)) ?? [];
  return /[=!]=|[<>]/.test(body) && !/\b(?:return|throw)\b/.test(body);
}

function isFunction(value: unknown): boolean {
  return typeof value === 'function';
}

function isProperty(property: Partial<Property> | undefined): boolean {
  const { name, isChecked, check } = property ?? {};
  const hasTime = isChecked === 'always' || isChecked === 'at the end' || isFunction(isChecked);
  return typeof name === 'string' && hasTime && isFunction(check);
}
