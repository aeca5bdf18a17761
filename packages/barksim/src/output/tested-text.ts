/** Says what runs have tested, and what they have not. */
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

/** A larger group gets one row. */
const MAX_LISTED_NODES = 5;
const MAX_LISTED_GAPS = 3;

/** Routes differ without end if their paths have random words. */
const SHOWN_ROUTES = 10;

/** The result of a run or of a campaign. */
interface Result {
  readonly tested: Tested;
  readonly coverage: Counts;
  /** The entries of `rules.disable`. */
  readonly waivers?: readonly DisabledRule[];
}

/** Returns the numbers of nodes, checks and faults, and what limits a pass. `showsTables` gives each node and check. */
export function describeTested({ style, width }: Terminal, result: Result, showsTables: boolean): string {
  const { tested, coverage, waivers = [] } = result;
  const { nodes, checks, unexercised = {} } = tested;
  const nodeCount = Object.values(nodes).flatMap((members) => Object.keys(members)).length;
  const idleChecks = Object.fromEntries(Object.entries(checks).filter(([, count]) => count === 0));
  const checkCount = Object.keys(checks).length - Object.keys(idleChecks).length;
  const counts = `${counted(nodeCount, 'node')}, ${counted(checkCount, 'check')}, ${describeFaults(coverage)}`;
  const notes = [
    ...(waivers.length === 0 ? [] : [`waived: ${printable(waivers.join(', '))}`]),
    ...describeNames('checks that have not run', '', idleChecks),
    ...describeRecoveries(coverage),
    ...describeRefusals(coverage),
    ...describeNames('timers that fire too late for any outage', UNREACHED_TIMER, coverage),
    ...describeNames('routes that nothing has exercised', '', unexercised),
    ...describeMissingRoutes(tested, waivers),
    ...describeAllowedErrors(coverage),
  ];
  return [
    `${style.strong('Tested')}${showsTables ? '' : style.faint(' (--details has the tables)')}`,
    ...[counts, ...notes].map((line) => wrapped(line, width, '  ', '    ')),
    ...[...(showsTables ? tablesOf(tested) : []), ...describeUnknownSteps({ style, width }, tested)].map(
      (text) => `\n${text}`,
    ),
  ].join('\n');
}

/** Names the routes that no run has found. `steps/succeed` judges only those that steps request without faults. */
export function describeMissingRoutes({ routes = {} }: Tested, waivers?: readonly DisabledRule[]): string[] {
  const isMissing = (route: string): boolean => routes[route] === 0 && isRuleOn(waivers, 'steps/succeed', route);
  const missing = Object.keys(routes).filter(isMissing).sort();
  if (missing.length === 0) return [];
  const names = missing.slice(0, SHOWN_ROUTES).join(', ') + (missing.length > SHOWN_ROUTES ? ', …' : '');
  return [`routes that got only status 404 or 405, and may be misspelled: ${printable(names)}`];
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

/** Returns how many trials of the option `serialRuns` have run, and what they cannot see. Empty without trials. */
export function describeSerialRuns(
  { style, width }: Pick<Terminal, 'style' | 'width'>,
  { serialRuns = {}, deferredSeeds = 0 }: Tested,
): string {
  const { planned, compared = {}, dependent = 0, generated = {}, unusedIgnores = {} } = serialRuns;
  if (planned === undefined) return '';
  const [pairs = 0, faults = 0] = ['pairs', 'faults'].map((kind) => Number(Object.keys(planned[kind]!)[0]));
  const fields = summarizeFields(Object.keys(generated).sort());
  const lines = [
    `${compared['pairs'] ?? 0} of ${counted(pairs, 'pair')} of requests, ${compared['faults'] ?? 0} of ${counted(faults, 'fault')}`,
    ...(deferredSeeds === 0 ? [] : ['to try all faults, add a time budget: --time 30m, or BARKSIM_TIME=30m in a test']),
    ...(dependent === 0
      ? []
      : [`${counted(dependent, 'pair')} cannot overlap, because one request needs the reply to the other`]),
    ...(faults === 0 ? ['a fault needs `call-fault` in `faults`, and a write to another node or to a file'] : []),
    ...(fields.length === 0 ? [] : [`generated, so a lost change cannot show: ${fields.join(', ')}`]),
    ...describeNames('in `ignore`, but not in the data without faults', '', unusedIgnores),
  ];
  return [
    style.strong('Compared with serial runs'),
    ...lines.map((line) => wrapped(printable(line), width, '  ', '    ')),
  ].join('\n');
}

/** Names a column of three or more tables once, so that `id` does not bury a `password_hash`. */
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
  return counted(started, 'fault') + (idle.length === 0 ? '' : `; without any effect: ${idle.join(', ')}`);
}

/** Returns a line for each check that has held only in overtime. */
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
        `slow, but not stuck: '${printable(check)}' held late in ${counted(runs, 'run')}, at the latest ${seconds} s after the faults`,
    );
}

/** Returns a line with the coverage names that have this prefix, if there are any. */
function describeNames(title: string, prefix: string, coverage: Counts): string[] {
  const names = Object.keys(coverage).flatMap((name) => (name.startsWith(prefix) ? [name.slice(prefix.length)] : []));
  return names.length === 0 ? [] : [`${title}: ${printable(names.join(', '))}`];
}

/** A program that catches a refusal runs without the call or the hidden file, which may also explain a failure. */
export function describeRefusals(coverage: Counts): string[] {
  return describeNames('not simulated, and refused', REFUSED, coverage);
}

/** Returns a line for each uncaught error after which a process has only restarted. */
function describeAllowedErrors(coverage: Counts): string[] {
  return Object.entries(coverage)
    .filter(([name]) => name.startsWith(ALLOWED_ERROR))
    .sort(byName)
    .map(
      ([name, count]) =>
        `allowed by onError, ${counted(count, 'time')}: a process ${printable(name.slice(ALLOWED_ERROR.length))}`,
    );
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

/** Returns a paragraph for each gap, with the output of its nodes and the way to accept it. */
export function describeGaps({ style, width }: Pick<Terminal, 'style' | 'width'>, gaps: readonly Gap[]): string {
  const paragraphs = gaps.map(({ rule, subject, text, pending, output = {} }) => {
    const name = subject === undefined ? rule : `${rule}:${subject}`;
    return [
      `${style.bad(pending === undefined ? 'Not tested' : 'Not tested yet')} ${rule}`,
      wrapped(printable(text), width, '  ', '  '),
      ...Object.entries(output).flatMap(([node, lines]) => [
        `  Last output of ${node}:`,
        ...lines.map((line) => wrapped(printable(line), width, '    ', '      ')),
      ]),
      style.faint(`  If this is intended, disable the rule ${printable(JSON.stringify(name))}.`),
    ].join('\n');
  });
  return paragraphs.join('\n\n');
}

/** Names what a campaign with the verdict `incomplete` lacks. */
export function describeIncomplete({ seedsRun, gaps }: CampaignResult): string {
  const names = gaps.slice(0, MAX_LISTED_GAPS).map(({ pending }) => printable(pending!));
  const more = gaps.length > names.length ? ` and ${gaps.length - names.length} more` : '';
  return `incomplete after ${counted(seedsRun, 'seed')}. Missing: ${names.join(', ')}${more}`;
}

/** Returns a text such as `1 of 9 trials and 2 of 20 seeds failed`. */
export function describeFailed({ seedsRun, tested }: CampaignResult, failures: CampaignResult['failures']): string {
  const trials = countFailedSeeds(failures.filter(({ seed }) => isNamedSeed(seed)));
  const ofSeeds = `${grouped(countFailedSeeds(failures) - trials)} of ${counted(seedsRun, 'seed')}`;
  if (trials === 0) return `${ofSeeds} failed`;
  const ofTrials = `${grouped(trials)} of ${counted(tested.serialRuns?.tried ?? trials, 'trial')}`;
  return seedsRun === 0 ? `${ofTrials} failed` : `${ofTrials} and ${ofSeeds} failed`;
}

/** Returns the end of the first line of a report. Empty if all trials have run, or if `describeIncomplete` names them. */
export function describeMissingTrials(result: CampaignResult): string {
  const { planned = {}, tried = 0 } = result.tested.serialRuns ?? {};
  const all = Object.values(planned).reduce((sum, byNumber) => sum + Number(Object.keys(byNumber)[0]), 0);
  const isListed = result.gaps.slice(0, MAX_LISTED_GAPS).some(({ rule }) => rule === 'trials/run');
  if (tried >= all || (isListed && verdictOf(result) === 'incomplete')) return '';
  const fate = all - tried === result.tested.deferredSeeds ? 'left for the nightly run' : 'did not run';
  return `; ${grouped(all - tried)} of ${counted(all, 'trial')} ${fate}`;
}

/** Says how the run without faults has ended a campaign. A scenario may have fixed faults, or a lossy network. */
export function describeFirstRun({ failures, faults, coverage }: CampaignResult): string {
  const isHealthy = Object.keys(faults).length === 0 && coverage['network/lost'] === undefined;
  const conditions = isHealthy ? 'even without faults' : 'even with only the faults that every run has';
  return `${failures.length > 0 ? 'fails' : 'tests too little'} ${conditions}`;
}
