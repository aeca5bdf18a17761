/**
 * Checks the outcome of a trial (two concurrent requests, or one request with a fault). Its data and responses must
 * match those of a serial run, which sends requests one at a time without faults. Describes any difference.
 */
import { findAcceptEntry, titleOfFinding, type FindingPolicy, type RuleFinding } from '@barksim/sim-core';
import { isWriteRoute } from '@barksim/wire';
import type { Expectation, Outcome, Reply, Sending } from './script.ts';
import { compareSnapshots, withEchoes, type Noise } from './snapshots/compare.ts';
import { describeDifference, describePartialWrite } from './snapshots/describe-difference.ts';
import { compareParts, type Part } from './snapshots/difference-parts.ts';
import type { Snapshot } from './snapshots/snapshot.ts';

export const RULE_OF_MODE = { race: 'data/serializable', serial: 'data/serializable', fault: 'data/atomic' } as const;

const EXPECTED = {
  'data/serializable': 'two requests produce the same data whether they run concurrently or serially',
  'data/atomic': 'a successful request is applied completely, and a failed one completely or not at all',
} as const;

/** Replaces the requests in a title, to accept a difference whichever requests cause it. */
const ANY_REQUEST = 'any request';

interface Comparison extends ReturnType<typeof compareParts> {
  readonly serial: Outcome;
}

interface Trial extends Expectation {
  /** The requests' name in a title, such as `POST /pay twice at once`. */
  readonly name: string;
  readonly route: string;
  readonly isAccepted: (part: Part) => boolean;
  /** Collects the accepted parts that the verdict relies on. */
  readonly accepted: Part[];
}

export interface Judgment {
  readonly finding: RuleFinding | undefined;
  /** One finding for each difference that the scenario accepts. */
  readonly accepted: readonly RuleFinding[];
  readonly comparisons: readonly Comparison[];
}

type Verdict = Pick<RuleFinding, 'subject' | 'seen' | 'isWarning'>;

/** Lists the serial request orders to compare with, likeliest first. Only failed requests may be left out. */
export function ordersFor(replies: readonly Reply[]): number[][] {
  const orders = [replies, replies.toReversed(), ...replies.map((reply) => [reply]), []]
    .filter((order) => replies.every((reply) => !reply.isAccepted || order.includes(reply)))
    .map(orderOf);
  return [...new Map(orders.map((order) => [order.join(), order])).values()];
}

export function orderOf(replies: readonly Reply[]): number[] {
  return replies.map(({ example }) => example);
}

export function isRefusal({ status }: Reply): boolean {
  return status >= 400 && status < 500;
}

/**
 * Compares an outcome's data with each serial run (one request at a time, without faults) whose request order is
 * consistent with the outcome's replies. The closest match comes first.
 */
function compareWithSerial({ replies, state }: Outcome, trial: Trial): Comparison[] {
  const runs = ordersFor(replies).flatMap((order) => findOrder(trial.serial, order) ?? []);
  return compareWith(runs, state, trial);
}

function compareWith(runs: readonly Outcome[], state: Snapshot, trial: Trial): Comparison[] {
  return runs
    .map((serial) => ({ serial, ...compareParts(state, serial.state, trial, trial.isAccepted) }))
    .sort(
      (left, right) =>
        rowsOf(left.wrong).length - rowsOf(right.wrong).length || left.accepted.length - right.accepted.length,
    );
}

/**
 * Compares the data and responses with those of fault-free runs that send one request at a time. `accepts` says whether
 * the scenario accepts a title.
 */
export function judge(
  { mode, order, examples }: Sending,
  outcome: Outcome,
  expectation: Expectation,
  accepts: (title: string) => boolean,
): Judgment {
  const rule = RULE_OF_MODE[mode];
  const routes = order.map((at) => examples[at]!.route);
  const name = nameOf(mode, routes);
  const findAccepted = (part: Part): string | undefined =>
    [name, ANY_REQUEST]
      .map((each) => `${each} (${part.name})`)
      .find((subject) => accepts(titleOfFinding({ rule, subject })));
  const isAccepted = (part: Part): boolean => findAccepted(part) !== undefined;
  const trial: Trial = { ...expectation, name, route: routes[0]!, isAccepted, accepted: [] };
  const comparisons = compareWithSerial(outcome, trial);
  if (comparisons.length === 0) return { finding: undefined, accepted: [], comparisons };
  const verdict = (mode === 'fault' ? judgeFault : judgeRace)(outcome, comparisons, trial);
  const expected = EXPECTED[rule];
  return {
    comparisons,
    finding: verdict && { rule, expected, ...verdict },
    accepted: [...comparisons[0]!.accepted, ...trial.accepted].map((part) => ({
      rule,
      expected,
      subject: findAccepted(part)!,
      seen: describeDifference([part.row])[0]!,
    })),
  };
}

/**
 * Whether a difference is accepted for any request, but not for `route` under the same rule. Losing it then goes
 * unnoticed, although the user has never seen that finding for this route.
 */
export function isAcceptedUnseen(policy: FindingPolicy, route: string, part: Part): boolean {
  return (['race', 'fault'] as const).some((mode) => {
    const accepts = (name: string): boolean =>
      findAcceptEntry(policy, titleOfFinding({ rule: RULE_OF_MODE[mode], subject: `${name} (${part.name})` })) !==
      undefined;
    return accepts(ANY_REQUEST) && !accepts(nameOf(mode, [route, route]));
  });
}

function nameOf(mode: Sending['mode'], routes: readonly string[]): string {
  if (mode === 'fault') return `${routes[0]} with a fault`;
  return `${routes[0] === routes[1] ? `${routes[0]} twice` : routes.toSorted().join(' and ')} at once`;
}

/** Whether two runs have the same data, and the same reply to each request. */
export function isSameOutcome(one: Outcome, other: Outcome, noise: Noise): boolean {
  const repliesOf = ({ replies }: Outcome): string =>
    JSON.stringify(replies.toSorted((left, right) => left.example - right.example));
  return (
    repliesOf(one) === repliesOf(other) &&
    compareSnapshots(one.state, other.state, noise).rows.length === 0 &&
    describeBodies(one, other, noise).length === 0
  );
}

function judgeRace(outcome: Outcome, comparisons: readonly Comparison[], trial: Trial): Verdict | undefined {
  const { name } = trial;
  const closest = comparisons[0]!;
  const inOrder = findOrder(trial.serial, orderOf(outcome.replies)) ?? closest.serial;
  const statuses = `the requests get ${statusesOf(outcome)} in the race, and ${statusesOf(inOrder)} one at a time`;
  if (!isSame(closest)) {
    const lines = [
      `${name}: neither serial order produces this data`,
      trial.how,
      statuses,
      ...describeDifference(rowsOf(closest.wrong)).map((line) => `after the race, ${line}`),
    ];
    return violationOf(trial.name, lines, closest.wrong);
  }
  const data = closest.accepted.length === 0 ? 'The data' : 'Apart from the accepted differences, the data';
  const seen = `This happens if ${trial.how} (${statuses}). ${data} is correct.`;
  if (hasError(outcome) && !trial.serial.some(hasError))
    return { subject: `${name}: one fails`, seen, isWarning: true };
  const alike = comparisons
    .filter((each) => isSame(each) && each.accepted.length === closest.accepted.length)
    .filter(({ serial }) => countAccepted(serial) >= countAccepted(outcome));
  if (alike.length === 0) return { subject: `${name}: more succeed than in a serial run`, seen, isWarning: true };
  const bodies = alike.map(({ serial }) => describeBodies(outcome, serial, trial));
  if (bodies.some((lines) => lines.length === 0)) return undefined;
  return {
    subject: `${name}: a reply differs`,
    seen: `${seen} In the race, ${bodies[0]!.join('; ')}.`,
    isWarning: true,
  };
}

/** Describes how the accepted requests' response bodies differ from the serial run. Empty if they match. */
function describeBodies({ bodies }: Outcome, serial: Outcome, noise: Noise): string[] {
  if (bodies === undefined || serial.bodies === undefined) return [];
  const { rows } = compareSnapshots(bodies, serial.bodies, withEchoes(noise, serial.bodies, serial.state));
  return describeDifference(rows.filter(({ kind }) => kind === 'changed'));
}

function judgeFault(outcome: Outcome, comparisons: readonly Comparison[], trial: Trial): Verdict | undefined {
  const { replies, state, beforeRetry } = outcome;
  const { serial, how, route } = trial;
  const closest = comparisons[0]!;
  if (isSame(closest)) {
    const first = beforeRetry && { replies: replies.slice(0, 1), state: beforeRetry };
    if (first === undefined || noteMatch(compareWithSerial(first, trial), trial)) return undefined;
    return {
      subject: `${route} is half applied until a retry`,
      seen: `${how}. The data is wrong until the client retries.`,
      isWarning: true,
    };
  }
  // A successful read doesn't promise any write, so a service is free to skip filling its cache.
  if (replies[0]!.isAccepted && !isWriteRoute(route)) {
    if (noteMatch(compareWith(serial, state, trial), trial)) return undefined;
    const seen = `${how}. In the end, ${describeDifference(rowsOf(closest.wrong)).join('; ')}.`;
    return { subject: `${route} is answered after a fault, but half applied`, seen, isWarning: true };
  }
  // Runs without faults never take this path, so there's no way to know what data it should leave.
  if (isRefusal(replies[0]!)) {
    const changes = describeDifference(rowsOf(closest.wrong)).join('; ');
    const seen = `${how}. The request gets ${statusesOf(outcome)}. In the end, ${changes}.`;
    return { subject: `${route} is refused after a fault, but changes data`, seen, isWarning: true };
  }
  const before = findOrder(serial, [])?.state;
  const isLost = before !== undefined && compareSnapshots(state, before, trial).rows.length === 0;
  const lines = [
    isLost ? `${route} succeeds, but its changes are lost` : `no run of ${route} without faults leaves this data`,
    how,
    `${replies.length > 1 ? 'the request and its retry get' : 'the request gets'} ${statusesOf(outcome)}`,
    ...describeFirstTry(replies.length > 1 ? beforeRetry : state, serial, trial),
    ...describeDifference(rowsOf(closest.wrong)).map((line) => `in the end, ${line}`),
  ];
  return violationOf(trial.name, lines, closest.wrong);
}

/** Whether any comparison matches. If so, records the accepted parts of the closest one. */
function noteMatch(comparisons: readonly Comparison[], trial: Trial): boolean {
  const match = comparisons.find(isSame);
  trial.accepted.push(...(match?.accepted ?? []));
  return match !== undefined;
}

/** Lists what the first attempt wrote and what it left out. Empty unless the request was partially applied. */
function describeFirstTry(seen: Snapshot | undefined, serial: readonly Outcome[], noise: Noise): string[] {
  const before = findOrder(serial, [])?.state;
  const complete = findOrder(serial, [0])?.state;
  if (seen === undefined || before === undefined || complete === undefined) return [];
  const { made, missing } = describePartialWrite({ before, seen, complete }, noise);
  return made.length === 0 || missing.length === 0 ? [] : [...labeled('written', made), ...labeled('missing', missing)];
}

/** Builds a violation. Its title names only the first wrong part, so accepting the title accepts nothing else. */
function violationOf(name: string, lines: readonly string[], wrong: readonly Part[]): Verdict {
  const [first, ...others] = [...new Set(wrong.map((part) => part.name))].sort();
  const more = others.length === 0 ? [] : [`differences besides the one in the title: ${others.join(', ')}`];
  return { subject: `${name} (${first})`, seen: [...lines, ...more].join('\n') };
}

function rowsOf(parts: readonly Part[]): Part['row'][] {
  return [...new Set(parts.map(({ row }) => row))];
}

function findOrder(serial: readonly Outcome[], order: readonly number[]): Outcome | undefined {
  return serial.find(({ replies }) => orderOf(replies).join() === order.join());
}

function isSame({ wrong }: Pick<Comparison, 'wrong'>): boolean {
  return wrong.length === 0;
}

function hasError({ replies }: Outcome): boolean {
  return replies.some(({ status }) => status === 0 || status >= 500);
}

function countAccepted({ replies }: Outcome): number {
  return replies.filter(({ isAccepted }) => isAccepted).length;
}

function statusesOf({ replies }: Outcome): string {
  return replies.map(describeStatus).join(' and ');
}

/** Describes a reply's status. The code alone isn't enough, because GraphQL reports errors with status 200. */
function describeStatus({ status, isAccepted }: Reply): string {
  if (status === 0) return 'no reply';
  return isAccepted || status >= 400 ? String(status) : `${status} with errors`;
}

function labeled(label: string, lines: readonly string[]): string[] {
  return lines.map((line) => `${label}: ${line}`);
}
