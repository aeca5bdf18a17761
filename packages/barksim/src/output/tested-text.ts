/** Describes what the runs did and didn't test. */
import { printable, wrapped } from '@barksim/debugger';
import { countFailedSeeds, isNamedSeed, outcomesOfOperations, verdictOf, type CampaignResult } from '@barksim/fuzzer';
import {
  ALLOWED_ERROR,
  counted,
  describeOutcomes,
  grouped,
  isRuleOn,
  RECOVERED,
  REFUSED,
  suggestDisabling,
  totalActivity,
  UNREACHED_TIMER,
  type Counts,
  type DisabledRule,
  type Gap,
  type NodeActivity,
  type Tested,
} from '@barksim/sim-core';
import { ALL_FAULTS } from '../project/fault-kinds.ts';
import { describeUnknownSteps } from './remarks-text.ts';
import { alignedRows } from './tables.ts';
import type { Terminal } from './terminal.ts';

/** A group with more nodes than this is summed up in one row. */
const MAX_LISTED_NODES = 5;
const MAX_LISTED_GAPS = 3;

/** Maximum number of routes to list. Paths with random segments could otherwise make the list endless. */
const SHOWN_ROUTES = 10;

/** The result of a run or of a campaign. */
interface Result {
  readonly tested: Tested;
  readonly coverage: Counts;
  /** The entries of `rules.disable`. */
  readonly waivers?: readonly DisabledRule[];
  readonly untried?: string;
}

/** Summarizes the nodes, checks and faults, with any caveats. `showsTables` adds a row for each node and check. */
export function describeTested({ style, width }: Terminal, result: Result, showsTables: boolean): string {
  const { tested, coverage, waivers = [], untried } = result;
  const { nodes, checks, unexercised = {} } = tested;
  const nodeCount = Object.values(nodes).flatMap((members) => Object.keys(members)).length;
  const idleChecks = Object.fromEntries(Object.entries(checks).filter(([, count]) => count === 0));
  const checkCount = Object.keys(checks).length - Object.keys(idleChecks).length;
  const counts = `${counted(nodeCount, 'node')}, ${counted(checkCount, 'check')}, ${describeFaults(coverage)}`;
  const notes = [
    ...(untried === undefined ? [] : [`not tried: ${untried}`]),
    ...(waivers.length === 0 ? [] : [`waived: ${printable(waivers.join(', '))}`]),
    ...describeNames('checks that never ran', '', idleChecks),
    ...describeRecoveries(coverage),
    ...describeRefusals(coverage),
    ...describeNames('timers whose delays are too long to test during an outage', UNREACHED_TIMER, coverage),
    ...describeNames('routes that were never exercised', '', unexercised),
    ...describeMissingRoutes(tested, waivers),
    ...describeAllowedErrors(coverage),
  ];
  return [
    `${style.strong('Tested')}${showsTables ? '' : style.faint(' (use --details for more)')}`,
    ...[counts, ...notes].map((line) => wrapped(line, width, '  ', '    ')),
    ...[...(showsTables ? tablesOf(tested) : []), ...describeUnknownSteps({ style, width }, tested)].map(
      (text) => `\n${text}`,
    ),
  ].join('\n');
}

/** Lists the HTTP routes that only ever returned 404 or 405, and may therefore be misspelled. */
export function describeMissingRoutes({ routes = {} }: Tested, waivers?: readonly DisabledRule[]): string[] {
  const isMissing = (route: string): boolean => routes[route] === 0 && isRuleOn(waivers, 'steps/succeed', route);
  const missing = Object.keys(routes).filter(isMissing).sort();
  if (missing.length === 0) return [];
  const names = missing.slice(0, SHOWN_ROUTES).join(', ') + (missing.length > SHOWN_ROUTES ? ', …' : '');
  return [`routes that only returned 404 or 405 and may be misspelled: ${printable(names)}`];
}

/** Returns boots and requests by node, the outcomes of steps, and how often each check ran. */
function tablesOf({ nodes, checks, steps = {} }: Tested): string[] {
  const nodeRows = Object.entries(nodes).flatMap(([group, members]) => {
    const named = Object.entries(members).sort(byName);
    if (named.length <= MAX_LISTED_NODES) return named.flatMap(([name, activity]) => rowsOf(name, activity));
    return rowsOf(`${named.length} × ${group}`, totalActivity(Object.values(members)));
  });
  const checkRows = Object.entries(checks)
    .sort(byName)
    .map(([name, count]) => [printable(name), grouped(count)]);
  const stepRows = Object.entries(steps)
    .sort(byName)
    .map(([step, { outcomes = {} }]) => [printable(step), describeOutcomes(outcomes)]);
  return [
    alignedRows([['node', 'boots', 'requests'], ...nodeRows], [1]),
    ...(stepRows.length === 0 ? [] : [alignedRows([['step', 'outcomes'], ...stepRows])]),
    ...(checkRows.length === 0 ? [] : [alignedRows([['check', 'times'], ...checkRows], [1])]),
  ];
}

/** Describes how many request pairs and faults `serialRuns` tested, and what it can't detect. May be empty. */
export function describeSerialRuns(
  { style, width }: Pick<Terminal, 'style' | 'width'>,
  { serialRuns = {}, deferredSeeds = 0 }: Tested,
): string {
  const { planned, compared = {}, dependent = 0, generated = {} } = serialRuns;
  if (planned === undefined) return '';
  const [pairs = 0, faults = 0] = ['pairs', 'faults'].map((kind) => Number(Object.keys(planned[kind]!)[0]));
  const fields = summarizeFields(Object.keys(generated).sort());
  const comparedPairs = `${compared['pairs'] ?? 0} of ${counted(pairs, 'pair')} of requests`;
  const lines = [
    faults === 0 ? comparedPairs : `${comparedPairs}, ${compared['faults'] ?? 0} of ${counted(faults, 'fault')}`,
    ...(deferredSeeds === 0 ? [] : ['to try all faults, add a time budget: --time 30m, or BARKSIM_TIME=30m in a test']),
    ...(dependent === 0
      ? []
      : [`${counted(dependent, 'pair')} cannot overlap, because one request needs the reply to the other`]),
    ...(faults === 0
      ? [
          'to also compare interrupted requests, put `call-fault` in `faults` ' +
            'and add a request that writes to another node or a file',
        ]
      : []),
    ...(fields.length === 0
      ? []
      : [`generated fields (vary by run, so lost updates can be missed): ${fields.join(', ')}`]),
  ];
  return [
    style.strong('Trials compared with serial runs'),
    ...lines.map((line) => wrapped(printable(line), width, '  ', '    ')),
  ].join('\n');
}

/** Lists fields, but shortens a column name that occurs three or more times to one entry, like `id in 5 places`. */
function summarizeFields(fields: readonly string[]): string[] {
  const columns = fields.map((field) => field.slice(field.lastIndexOf('.') + 1));
  const countOf = (column: string): number => columns.filter((each) => each === column).length;
  const common = [...new Set(columns)].filter((column) => countOf(column) >= 3);
  return [
    ...fields.filter((_, at) => !common.includes(columns[at]!)),
    ...common.map((column) => `${column} in ${countOf(column)} places`),
  ];
}

function describeFaults(coverage: Counts): string {
  const kinds = ALL_FAULTS.map(({ kind }) => kind).filter((kind) => coverage[`fault/${kind}`] !== undefined);
  const started = kinds.reduce((sum, kind) => sum + coverage[`fault/${kind}`]!, 0);
  const idle = kinds.filter((kind) => coverage[`effect/${kind}`] === undefined);
  return counted(started, 'fault') + (idle.length === 0 ? '' : `; faults that had no effect: ${idle.join(', ')}`);
}

/** Returns a line for each check that passed only after its deadline. */
function describeRecoveries(coverage: Counts): string[] {
  const checks = new Map<string, { runs: number; seconds: number }>();
  for (const [name, count] of Object.entries(coverage)) {
    const [, seconds, check] = (name.startsWith(RECOVERED) && /^\w+\/(\d+)s\/(.*)/s.exec(name)) || [];
    if (check === undefined) continue;
    const before = checks.get(check) ?? { runs: 0, seconds: 0 };
    checks.set(check, { runs: before.runs + count, seconds: Math.max(before.seconds, Number(seconds)) });
  }
  return [...checks]
    .sort(byName)
    .map(
      ([check, { runs, seconds }]) =>
        `slow, but not stuck: '${printable(check)}' passed late in ${counted(runs, 'run')}, ` +
        `up to ${seconds} s after the faults`,
    );
}

/** Returns a line with the coverage names that have this prefix, if there are any. */
function describeNames(title: string, prefix: string, coverage: Counts): string[] {
  const names = Object.keys(coverage).flatMap((name) => (name.startsWith(prefix) ? [name.slice(prefix.length)] : []));
  return names.length === 0 ? [] : [`${title}: ${printable(names.join(', '))}`];
}

/** Lists the operations that barksim rejected as unsupported, since a program may have swallowed those errors. */
export function describeRefusals(coverage: Counts): string[] {
  return describeNames('not simulated and therefore refused', REFUSED, coverage);
}

/** Returns a line for each uncaught error that restarted a process without failing the run. */
function describeAllowedErrors(coverage: Counts): string[] {
  return Object.entries(coverage)
    .filter(([name]) => name.startsWith(ALLOWED_ERROR))
    .sort(byName)
    .map(([name, count]) => {
      const error = printable(name.slice(ALLOWED_ERROR.length));
      return `allowed by onError or after a disk error, ${counted(count, 'time')}: a process ${error}`;
    });
}

function byName([left]: readonly [string, unknown], [right]: readonly [string, unknown]): number {
  return left.localeCompare(right, 'en', { numeric: true });
}

function rowsOf(name: string, activity: NodeActivity): string[][] {
  const { boots, requests } = activity;
  const operations = outcomesOfOperations(activity);
  const [first = '', ...others] = [
    ...Object.entries(requests)
      .sort(byName)
      .map(([target, outcomes]) => `to ${printable(target)} (${describeOutcomes(outcomes)})`),
    ...(Object.keys(operations).length === 0 ? [] : [`operations (${describeOutcomes(operations)})`]),
  ];
  return [[name, grouped(boots), first], ...others.map((line) => ['', '', line])];
}

/**
 * Returns a paragraph for each untested part of the scenario, with the affected nodes' output and the rule to disable
 * if the gap is intentional.
 */
export function describeGaps(
  { style, width, configuredBy }: Pick<Terminal, 'style' | 'width' | 'configuredBy'>,
  gaps: readonly Gap[],
): string {
  const paragraphs = gaps.map(({ rule, subject, text, pending, output = {} }) => {
    const name = subject === undefined ? rule : `${rule}:${subject}`;
    return [
      `${style.bad(pending === undefined ? 'Not tested:' : 'Not tested yet:')} ${rule}`,
      wrapped(printable(text), width, '  ', '  '),
      ...Object.entries(output).flatMap(([node, lines]) => [
        `  Last output from ${node}:`,
        ...lines.map((line) => wrapped(printable(line), width, '    ', '      ')),
      ]),
      ...suggestDisabling(name, configuredBy).map((advice) => style.faint(`  ${printable(advice)}`)),
    ].join('\n');
  });
  return paragraphs.join('\n\n');
}

/** Lists what an incomplete campaign is still missing. */
export function describeIncomplete({ seedsRun, gaps }: CampaignResult): string {
  const names = gaps.slice(0, MAX_LISTED_GAPS).map(({ pending }) => printable(pending!));
  const more = gaps.length > names.length ? ` and ${gaps.length - names.length} more` : '';
  return `incomplete after ${counted(seedsRun, 'seed')}. Missing: ${names.join(', ')}${more}`;
}

/** Returns a summary such as `1 of 9 trials and 2 of 20 seeds failed`. */
export function describeFailed({ seedsRun, tested }: CampaignResult, failures: CampaignResult['failures']): string {
  const trials = countFailedSeeds(failures.filter(({ seed }) => isNamedSeed(seed)));
  const failed = countFailedSeeds(failures) - trials;
  // A merge can report failing seeds that aren't in its totals.
  const ofSeeds = failed > seedsRun ? counted(failed, 'seed') : `${grouped(failed)} of ${counted(seedsRun, 'seed')}`;
  if (trials === 0) return `${ofSeeds} failed`;
  const ofTrials = `${grouped(trials)} of ${counted(tested.serialRuns?.tried ?? trials, 'trial')}`;
  return seedsRun === 0 ? `${ofTrials} failed` : `${ofTrials} and ${ofSeeds} failed`;
}

/** Returns text such as `; 3 of 9 trials did not run`. Empty if they all ran, or if the report already says this. */
export function describeMissingTrials(result: CampaignResult): string {
  const { planned = {}, tried = 0 } = result.tested.serialRuns ?? {};
  const all = Object.values(planned).reduce((sum, byNumber) => sum + Number(Object.keys(byNumber)[0]), 0);
  const isListed = result.gaps.slice(0, MAX_LISTED_GAPS).some(({ rule }) => rule === 'trials/run');
  if (tried >= all || (isListed && verdictOf(result) === 'incomplete')) return '';
  const fate = all - tried === result.tested.deferredSeeds ? 'left for the nightly run' : 'did not run';
  return `; ${grouped(all - tried)} of ${counted(all, 'trial')} ${fate}`;
}

/** Explains why a campaign stopped after its initial run, which has no random faults but may have fixed ones. */
export function describeFirstRun({ failures, faults, coverage }: CampaignResult): string {
  const isHealthy = Object.keys(faults).length === 0 && coverage['network/lost'] === undefined;
  const conditions = isHealthy ? 'even without faults' : 'even with only the faults that the scenario always injects';
  return `${failures.length > 0 ? 'fails' : 'not fully tested,'} ${conditions}`;
}
