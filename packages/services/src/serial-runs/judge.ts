/**
 * Checks the outcome of a trial (two concurrent requests, or one request with a fault). Its data and responses must
 * match those of a serial run, which sends requests one at a time without faults. Describes any difference.
 */
import type { RuleFinding } from '@barksim/sim-core';
import { isWriteRoute } from '@barksim/wire';
import type { Expectation, Outcome, Reply, Sending } from './script.ts';
import { compareSnapshots, withEchoes, type Difference, type Noise } from './snapshots/compare.ts';
import { describeDifference, describePartialWrite, proposeIgnore } from './snapshots/describe-difference.ts';
import type { Snapshot } from './snapshots/snapshot.ts';

export const RULE_OF_MODE = { race: 'data/serializable', serial: 'data/serializable', fault: 'data/atomic' } as const;

const EXPECTED = {
  'data/serializable': 'two requests produce the same data whether they run concurrently or serially',
  'data/atomic': 'a successful request is applied completely, and a failed one completely or not at all',
} as const;

interface Comparison {
  readonly serial: Outcome;
  readonly difference: Difference;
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
export function compareWithSerial({ replies, state }: Outcome, all: readonly Outcome[], noise: Noise): Comparison[] {
  return ordersFor(replies)
    .flatMap((order) => findOrder(all, order) ?? [])
    .map((serial) => ({ serial, difference: compareSnapshots(state, serial.state, noise) }))
    .sort((left, right) => left.difference.rows.length - right.difference.rows.length);
}

/** Returns a finding unless the data and responses match those of a fault-free run with one request at a time. */
export function judge(
  sending: Sending,
  outcome: Outcome,
  expected: Expectation,
  ignore: readonly string[],
): RuleFinding | undefined {
  const { generated, times, span } = expected;
  const noise = { generated, times, span, ignore };
  const routes = sending.order.map((at) => sending.examples[at]!.route);
  const verdict = (sending.mode === 'fault' ? judgeFault : judgeRace)(routes, outcome, expected, noise);
  const rule = RULE_OF_MODE[sending.mode];
  return verdict && { rule, expected: EXPECTED[rule], ...verdict };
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

function judgeRace(
  routes: readonly string[],
  outcome: Outcome,
  expected: Expectation,
  noise: Noise,
): Verdict | undefined {
  const name = routes[0] === routes[1] ? `${routes[0]} twice at once` : `${routes.toSorted().join(' and ')} at once`;
  const comparisons = compareWithSerial(outcome, expected.serial, noise);
  const [closest] = comparisons;
  if (closest === undefined) return undefined;
  const inOrder = findOrder(expected.serial, orderOf(outcome.replies)) ?? closest.serial;
  const statuses = `the requests get ${statusesOf(outcome)} in the race, and ${statusesOf(inOrder)} one at a time`;
  if (!isSame(closest)) {
    const lines = [
      `${name}: neither serial order produces this data`,
      expected.how,
      statuses,
      ...describeDifference(closest.difference).map((line) => `after the race, ${line}`),
    ];
    return violationOf(name, lines, closest.difference, noise);
  }
  const data = noise.ignore.length === 0 ? 'The data' : "The data that isn't ignored";
  const seen = `This happens if ${expected.how} (${statuses}). ${data} is correct.`;
  if (hasError(outcome) && !expected.serial.some(hasError))
    return { subject: `${name}: one fails`, seen, isWarning: true };
  const alike = comparisons.filter((each) => isSame(each) && countAccepted(each.serial) >= countAccepted(outcome));
  if (alike.length === 0) return { subject: `${name}: more succeed than in a serial run`, seen, isWarning: true };
  const bodies = alike.map(({ serial }) => describeBodies(outcome, serial, noise));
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
  const { tables, rows } = compareSnapshots(bodies, serial.bodies, withEchoes(noise, serial.bodies, serial.state));
  return describeDifference({ tables, rows: rows.filter(({ kind }) => kind === 'changed') });
}

function judgeFault(
  [route]: readonly string[],
  outcome: Outcome,
  expected: Expectation,
  noise: Noise,
): Verdict | undefined {
  const { replies, state, beforeRetry } = outcome;
  const { serial, how } = expected;
  const [closest] = compareWithSerial(outcome, serial, noise);
  if (closest === undefined) return undefined;
  if (isSame(closest)) {
    const first = beforeRetry && { replies: replies.slice(0, 1), state: beforeRetry };
    if (first === undefined || compareWithSerial(first, serial, noise).some(isSame)) return undefined;
    return {
      subject: `${route} is half applied until a retry`,
      seen: `${how}. The data is wrong until the client retries.`,
      isWarning: true,
    };
  }
  // A successful read doesn't promise any write, so a service is free to skip filling its cache.
  if (replies[0]!.isAccepted && !isWriteRoute(route!)) {
    if (serial.some((each) => compareSnapshots(state, each.state, noise).rows.length === 0)) return undefined;
    const seen = `${how}. In the end, ${describeDifference(closest.difference).join('; ')}.`;
    return { subject: `${route} is answered after a fault, but half applied`, seen, isWarning: true };
  }
  // Runs without faults never take this path, so there's no way to know what data it should leave.
  if (isRefusal(replies[0]!)) {
    const changes = describeDifference(closest.difference).join('; ');
    const seen = `${how}. The request gets ${statusesOf(outcome)}. In the end, ${changes}.`;
    return { subject: `${route} is refused after a fault, but changes data`, seen, isWarning: true };
  }
  const before = findOrder(serial, [])?.state;
  const isLost = before !== undefined && compareSnapshots(state, before, noise).rows.length === 0;
  const lines = [
    isLost ? `${route} succeeds, but its changes are lost` : `no run of ${route} without faults leaves this data`,
    how,
    `${replies.length > 1 ? 'the request and its retry get' : 'the request gets'} ${statusesOf(outcome)}`,
    ...describeFirstTry(replies.length > 1 ? beforeRetry : state, serial, noise),
    ...describeDifference(closest.difference).map((line) => `in the end, ${line}`),
  ];
  return violationOf(`${route} with a fault`, lines, closest.difference, noise);
}

/** Lists what the first attempt wrote and what it left out. Empty unless the request was partially applied. */
function describeFirstTry(seen: Snapshot | undefined, serial: readonly Outcome[], noise: Noise): string[] {
  const before = findOrder(serial, [])?.state;
  const complete = findOrder(serial, [0])?.state;
  if (seen === undefined || before === undefined || complete === undefined) return [];
  const { made, missing } = describePartialWrite({ before, seen, complete }, noise);
  return made.length === 0 || missing.length === 0 ? [] : [...labeled('written', made), ...labeled('missing', missing)];
}

/** Builds a violation. Its title names the tables that differ, so two bugs in one route are reported separately. */
function violationOf(name: string, lines: readonly string[], difference: Difference, { ignore }: Noise): Verdict {
  return {
    subject: `${name} (${difference.tables.join(', ')})`,
    seen: [...lines, `if this difference is expected, set ${proposeIgnore(difference, ignore)}`].join('\n'),
  };
}

function findOrder(serial: readonly Outcome[], order: readonly number[]): Outcome | undefined {
  return serial.find(({ replies }) => orderOf(replies).join() === order.join());
}

function isSame({ difference }: Comparison): boolean {
  return difference.rows.length === 0;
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
