/** Chooses which requests to race against each other and which to inject faults into, and in what order. */
import { stopsCaller, type Survivors } from '@barksim/sim-core';
import {
  faultOn,
  DOWN_MICROS,
  mayWrite,
  type TrialFault,
  type TargetedCall,
  type TrialCallFault,
} from './run-script.ts';
import type { Example } from './script.ts';
import type { Candidate, Survey } from './survey.ts';

/** If a request repeats the same kind of call, only this many get a fault. The rest usually come from a loop. */
const MAX_OCCURRENCE = 2;
/** To provoke a race, a request is paused at each of its first N and last N writes, where N is this number. */
const HOLDS_PER_END = 3;
/** The maximum number of request pairs to race in one run. If that run looks wrong, each pair is rerun alone. */
const MAX_SHARING = 4;
/**
 * How many combinations of a request and a fault a campaign tries if it has no time budget. Each takes seconds for a
 * real application.
 */
export const SAMPLED_FAULTS = 8;

export interface Trial {
  /** The requests under test. If there is only one and no fault, two copies of it are sent concurrently. */
  readonly examples: readonly Example[];
  /** Equivalent requests from elsewhere in the workload, to try if running `examples` yields no data to compare. */
  readonly spare: readonly Example[];
  readonly fault?: TrialFault;
  /** Trials with a lower rank are more likely to find bugs, so they run first. */
  readonly rank: number;
}

/** Groups request pairs that can be raced in one run: they have the same first request and touch different data. */
export function groupPairs(survey: Survey, pairs: readonly Trial[]): Trial[][] {
  const groups: Trial[][] = [];
  for (const pair of byRank(pairs)) {
    const group = groups.find(
      (each) =>
        each.length < MAX_SHARING &&
        each.every((other) => mayShare(survey, pair, other) && mayShare(survey, other, pair)),
    );
    if (group === undefined) groups.push([pair]);
    else group.push(pair);
  }
  return groups;
}

/** Whether two pairs of requests touch sufficiently different data to be raced in the same run. */
function mayShare(survey: Survey, { examples }: Trial, { examples: others }: Trial): boolean {
  const [first, second] = examples as [Example, Example?];
  if (survey.usesReads || second === undefined || first !== others[0] || others.length < 2) return false;
  if (first.route === second.route || !survey.areApart(first.step, second.step)) return false;
  const own = survey.prefixOf(examples, first);
  const added = [others[1]!.step, ...survey.prefixOf(others, first).filter((step) => !own.includes(step))];
  return added.every((step) => examples.every((each) => survey.areApart(each.step, step)));
}

/**
 * Groups fault trials by request. A campaign might stop after `SAMPLED_FAULTS` trials, so the best-ranked ones come
 * first, with ties broken to cover as many requests as possible.
 */
export function groupFaults(faults: readonly Trial[]): Trial[][] {
  const sample = groupByRequest(faults)
    .flatMap((group) => group.map((trial, round) => ({ trial, round })))
    .sort((left, right) => left.trial.rank - right.trial.rank || left.round - right.round)
    .slice(0, SAMPLED_FAULTS)
    .map(({ trial }) => trial);
  return [sample, faults.filter((trial) => !sample.includes(trial))].flatMap(groupByRequest);
}

/** Sorts faults by rank and groups them by request, so that each group can share its fault-free baseline runs. */
function groupByRequest(faults: readonly Trial[]): Trial[][] {
  return [...Map.groupBy(byRank(faults), ({ rank, examples }) => JSON.stringify([rank, examples])).values()];
}

function byRank(trials: readonly Trial[]): Trial[] {
  return trials.toSorted((left, right) => left.rank - right.rank);
}

/** Chooses the request pairs to race: one for each pair of routes and each way that their arguments overlap. */
export function choosePairs(survey: Survey): Trial[] {
  const pairs = new Map<string, Trial>();
  const candidates = survey.candidates.filter(({ writes }) => writes || survey.usesReads);
  // A trial starts from the state before its first request, so a request that only sometimes writes (to fill a cache,
  // say) must come first.
  const occasional = new Set(survey.candidates.filter(({ writes }) => !writes).map(({ example }) => example.route));
  const isLate = ([first, second = first]: readonly Example[]): boolean =>
    !survey.usesReads && !occasional.has(first!.route) && occasional.has(second!.route);
  for (const [at, one] of candidates.entries())
    for (const other of candidates.slice(at)) {
      const first = one.example;
      const second = other.example;
      const isDependent = one !== other && (first.step === second.step || survey.needs(second.step, first.step));
      // A recorded step only sends a variant when its first attempt conflicted with an earlier request.
      const mayCollide =
        one !== other && first.route === second.route && second.step.request !== undefined && second.index > 0;
      if (isDependent || mayCollide || !(one.writes || other.writes)) continue;
      const { pattern, rank } = relate(one, other);
      const key = JSON.stringify([[first.route, second.route].sort(), pattern]);
      const known = pairs.get(key);
      const spare = [...new Set([first, second])];
      const isBetter = known === undefined || (isLate(known.examples) && !isLate(spare));
      pairs.set(key, isBetter ? { examples: spare, spare: known?.examples ?? spare, rank } : { ...known, spare });
    }
  return [...pairs.values()];
}

function relate(one: Candidate, other: Candidate): { pattern: unknown; rank: number } {
  if (one.example.route === other.example.route) {
    const pattern = one.values.map((value, at) => {
      if (other.values[at] === value) return 'same';
      return other.values.includes(value) ? 'moved' : 'other';
    });
    return { pattern, rank: one === other ? 0 : 1 };
  }
  const sharedIds = one.values.slice(1).filter((value) => /\d/.test(value) && other.values.includes(value)).length;
  const sharesTable = one.tables.some((table) => other.tables.includes(table));
  return { pattern: sharedIds, rank: 4 - Number(sharedIds > 0) - Number(sharesTable) };
}

/**
 * Returns the calls at which to pause a request, so that a racing request can overtake it. These are mainly its writes,
 * or its last read if it has no writes.
 *
 * If the two requests share a connection, as is common with Redis, delaying a write blocks both of them. So for a write
 * outside a transaction, we also try delaying the reply to the read before it.
 */
export function chooseHolds(calls: readonly TargetedCall[]): (readonly [TargetedCall, 'delay' | 'delay-reply'])[] {
  // Only pause once per email, because the other request can't see how far the SMTP exchange has progressed.
  const mailServers = calls.flatMap(({ kind }) => /^EHLO( to \S+)$/.exec(kind)?.[1] ?? []);
  const continuesMail = (at: number): boolean =>
    mailServers.some((server) => [calls[at - 1], calls[at]].every((call) => call?.kind.endsWith(server)));
  const writes = calls
    .filter((call, at) => mayWrite(call) && !(continuesMail(at) && mayWrite(calls[at - 1]!)))
    .filter((_, at, { length }) => at < HOLDS_PER_END || at >= length - HOLDS_PER_END);
  const reads = calls.filter((call, at) => {
    const next = calls[at + 1];
    if (next === undefined) return writes.length === 0;
    return (call.isRead || call.isCommit === false) && writes.includes(next) && next.isCommit === undefined;
  });
  return [...writes.map((call) => [call, 'delay'] as const), ...reads.map((call) => [call, 'delay-reply'] as const)];
}

/** Returns a test case for each fault that can hit each of a route's writes, including writes in background work. */
export function chooseFaults({ candidates }: Survey): Trial[] {
  const faults = new Map<string, Trial>();
  for (const { example, calls } of candidates.filter(({ writes }) => writes)) {
    const writes = calls.filter((call) => mayWrite(call) && call.occurrence <= MAX_OCCURRENCE);
    for (const [at, call] of writes.entries())
      for (const action of actionsFor(call)) {
        const fault = faultOn(call, action, stopsCaller(action) ? DOWN_MICROS : 0);
        const key = JSON.stringify([example.route, fault]);
        const followsEffect = action === 'fail' && writes.slice(0, at).some(({ isCommit }) => isCommit !== false);
        const rank = followsEffect ? 0 : 3;
        const trial = faults.get(key) ?? { examples: [example], fault, rank: isWithinDialog(writes, at) ? 5 : rank };
        faults.set(key, { ...trial, spare: [example] });
      }
  }
  return [...faults.values()];
}

/**
 * For a service without a database, returns two test cases for each route that writes files. Both cut the power right
 * after the route responds. One loses all unsynced writes, and the other has the `partial` outcome.
 */
export function choosePowerLosses({ candidates, usesReads }: Survey, partial: Survivors): Trial[] {
  const losses = new Map<string, Trial>();
  for (const { example, calls } of candidates.filter(({ writes }) => writes && usesReads))
    for (const { nodes } of calls.filter((call) => call.medium === 'file' && mayWrite(call))) {
      const key = JSON.stringify([example.route, nodes]);
      const trial = losses.get(key) ?? { examples: [example], fault: { kind: 'crash', nodes } as const, rank: 1 };
      losses.set(key, { ...trial, spare: [example] });
    }
  const complete = [...losses.values()];
  return [
    ...complete,
    ...complete.map((trial) => ({ ...trial, fault: { ...trial.fault!, survives: partial }, rank: 4 })),
  ];
}

/**
 * Whether a write is in the middle of a multi-call operation, such as an SMTP exchange or a series of file writes. A
 * fault there usually has the same effect as one at the first call.
 */
function isWithinDialog(writes: readonly TargetedCall[], at: number): boolean {
  const [before, own, after] = [writes[at - 1], writes[at], writes[at + 1]].map((call) => {
    if (call === undefined || call.isCommit !== undefined) return undefined;
    return call.medium === 'file' ? '' : / to (\S+)$/.exec(call.kind)?.[1];
  });
  return own !== undefined && before === own && after === own;
}

/** Returns the faults to try on a call. Inside a transaction, a lost reply or a kill is equivalent to a failure. */
function actionsFor({ medium, isCommit }: TargetedCall): TrialCallFault['action'][] {
  if (medium === 'file') return ['fail', 'kill'];
  return isCommit === false ? ['fail'] : ['fail', 'lose-reply', 'kill'];
}
