/** Tells the failure of services from their calls, their output and their crashes. */
import { formatMicros, MILLISECOND, type ReportedViolation, type StoryLine } from '@barksim/sim-core';
import type { RunCall } from '../../model/run-activity.ts';
import { withRemark } from '../../model/run-event.ts';
import { tellTransactions, transactionsIn } from '../transactions.ts';
import { excerpt } from './excerpts.ts';
import { isCall, isFileCall, type CallFact, type Fact, type Moment, type TextFact } from './facts.ts';
import { findFirstDifference } from './first-difference.ts';
import { Identifiers } from './identifiers.ts';
import { ESSENTIAL, isEchoOf, Ratings, type Rated } from './rate-facts.ts';
import { momentOf, tellCall, type ToldLine } from './tell-calls.ts';

/** A fact is told if it has this rating, and the story does not get longer than this. */
const LIMITS = [
  { rating: ESSENTIAL, lines: Infinity },
  { rating: 1, lines: 22 },
  { rating: 0.75, lines: 16 },
  { rating: 0.35, lines: 12 },
  { rating: 0.1, lines: 6 },
];
/** Maximum number of told facts that differ only in their data. */
const MAX_ALIKE = 3;
const NOTE_WIDTH = 240;
/** A shorter call is split only by what its target does meanwhile. */
const BRIEF_MICROS = 20 * MILLISECOND;

export interface ServiceRun extends Rated {
  /** In order. */
  readonly facts: readonly Fact[];
  readonly nodeNames: readonly string[];
  /** The calls of the same run without faults, if they are known. */
  readonly healthyCalls: readonly RunCall[] | undefined;
}

export interface ServiceStory {
  readonly lines: readonly StoryLine[];
  /** The identifiers that the story follows, the most important first. */
  readonly followed: readonly string[];
}

export function tellServices(run: ServiceRun): ServiceStory {
  const { facts, violation, nodeNames, healthyCalls } = run;
  const identifiers = new Identifiers(facts, nodeNames);
  const ratings = new Ratings(facts, identifiers, run);
  const teller = new Teller(facts, violation, identifiers.followed);
  const difference = healthyCalls && findFirstDifference(facts, healthyCalls);
  const chosen = new Set(chooseTransactions(facts, ratings, violation, teller));
  const extra: ToldLine[] = [];
  if (difference?.fact !== undefined && isTellable(difference.fact)) {
    chosen.add(difference.fact);
    teller.addRemark(difference.fact, `first difference: without faults -> ${difference.text}`);
  } else if (difference !== undefined && difference.fact === undefined) {
    const { atMicros, text } = difference;
    const { at } = facts.findLast((fact) => fact.at.atMicros <= atMicros) ?? facts[0]!;
    extra.push({
      at: { ...at, order: at.eventIndex + 0.99 },
      text: `First difference: this run lacks the call that is next without faults, at ${formatMicros(atMicros)}: ${text}`,
    });
  }
  addBestFacts(chosen, facts, ratings, (told) => teller.tell(told).length + extra.length);
  const lines = [...teller.tell(chosen), ...extra].sort((a, b) => a.at.order - b.at.order);
  const toldFaults = new Set([...chosen].map(patternOf));
  const untold = facts.filter((fact) => fact.kind === 'fault' && !toldFaults.has(patternOf(fact))).length;
  const { eventIndex, atMicros } = violation;
  const rest = `${untold} more ${untold === 1 ? 'fault is' : 'faults are'} not told; shrinking shows which faults matter`;
  return {
    lines: [
      ...lines.map(({ at, text }) => ({ eventIndex: at.eventIndex, atMicros: at.atMicros, text })),
      ...(untold === 0 ? [] : [{ eventIndex, atMicros, text: rest }]),
    ],
    followed: identifiers.followed,
  };
}

/** The database tells each statement that it gets, so the story tells only what the client alone knows. */
function isTellable(fact: Fact): boolean {
  if (!isCall(fact)) return fact.kind !== 'statement' || transactionsIn(fact.text).length === 0;
  return fact.call.protocol !== 'sql' || (fact.end === undefined && fact.orphaned === undefined);
}

/** Returns the statements of the transactions that the violation names, or else of those with the best ratings. */
function chooseTransactions(facts: readonly Fact[], ratings: Ratings, { seen }: ReportedViolation, teller: Teller): Fact[] {
  const statements = facts.filter((fact): fact is TextFact => fact.kind === 'statement');
  const named = transactionsIn(seen);
  const ranked = statements.toReversed().sort((a, b) => ratings.of(b) - ratings.of(a));
  const related = ranked.filter((fact) => ratings.of(fact) > 0.7).flatMap(({ text }) => transactionsIn(text));
  const last = statements.flatMap(({ text }) => transactionsIn(text).slice(0, 1)).slice(-1);
  // Other transactions on the same rows do not explain a race that the violation names.
  const names = named.length > 1 ? named : [...named, ...related];
  const sentences = new Map(
    statements.map((fact) => [{ ...fact.at, node: fact.node, text: fact.text, importance: 2 as const }, fact]),
  );
  const told = tellTransactions(names.length === 0 ? last : names, [...sentences.keys()]);
  return [...sentences].flatMap(([sentence, fact]) => {
    if (!told.has(sentence)) return [];
    teller.replaceText(fact, told.get(sentence)!.text);
    return [fact];
  });
}

function addBestFacts(
  chosen: Set<Fact>,
  facts: readonly Fact[],
  ratings: Ratings,
  countLines: (told: ReadonlySet<Fact>) => number,
): void {
  const ranked = facts.filter(isTellable).reverse().sort((a, b) => ratings.of(b) - ratings.of(a));
  const firstRepeats = findFirstRepeats(facts);
  let lines = countLines(chosen);
  for (const candidate of ranked) {
    const rating = ratings.of(candidate);
    const limit = LIMITS.find((each) => rating >= each.rating)?.lines ?? 0;
    if (lines >= limit) return;
    const fact = rating >= 1 && candidate.kind !== 'life' ? candidate : firstRepeats.get(candidate)!;
    if (chosen.has(fact)) continue;
    const alike = [...chosen].filter((each) => kindOf(each) === kindOf(fact));
    if (rating < 1 && alike.length >= MAX_ALIKE) continue;
    const count = countLines(chosen.add(fact));
    if (count > limit) chosen.delete(fact);
    else lines = count;
  }
}

/** Returns for each fact the first equal one since the last fault. That one stands for all of them. */
function findFirstRepeats(facts: readonly Fact[]): Map<Fact, Fact> {
  const firsts = new Map<string, Fact>();
  const found = new Map<Fact, Fact>();
  for (const fact of facts) {
    if (fact.kind === 'fault') firsts.clear();
    const pattern = patternOf(fact);
    if (!firsts.has(pattern)) firsts.set(pattern, fact);
    found.set(fact, firsts.get(pattern)!);
  }
  return found;
}

/** Equal for facts that are told in the same words. */
function patternOf(fact: Fact): string {
  if (!isCall(fact)) return fact.text;
  const { node, target, title, request, end } = fact.call;
  return [node, target, title, request.body, fact.end && end!.outcome, fact.end && end!.reply?.body].join('\n');
}

/** Equal for facts that differ only in their data. */
function kindOf(fact: Fact): string {
  if (!isCall(fact)) return fact.text.replaceAll(/\d+/g, '#');
  return `${fact.node} ${fact.call.kind} ${fact.end && fact.call.end!.isFailed}`;
}

/** Turns chosen facts into lines. */
class Teller {
  readonly #violation: ReportedViolation;
  readonly #wanted: readonly string[];
  /** For each fact, all equal facts in their order. */
  readonly #repeats = new Map<Fact, Fact[]>();
  readonly #remarks = new Map<Fact, string[]>();
  readonly #texts = new Map<Fact, string>();

  constructor(facts: readonly Fact[], violation: ReportedViolation, wanted: readonly string[]) {
    this.#violation = violation;
    this.#wanted = wanted;
    const byPattern = new Map<string, Fact[]>();
    for (const fact of facts) {
      const equal = byPattern.get(patternOf(fact)) ?? [];
      equal.push(fact);
      byPattern.set(patternOf(fact), equal);
      this.#repeats.set(fact, equal);
    }
    for (const [fact, remark] of findShortcuts(facts)) this.addRemark(fact, remark);
  }

  addRemark(fact: Fact, remark: string): void {
    this.#remarks.set(fact, [...(this.#remarks.get(fact) ?? []), remark]);
  }

  replaceText(fact: Fact, text: string): void {
    this.#texts.set(fact, text);
  }

  tell(chosen: ReadonlySet<Fact>): ToldLine[] {
    const placeOf = (fact: Fact): Moment => (isCall(fact) ? momentOf(fact) : fact.at);
    const sorted = [...chosen].sort((a, b) => placeOf(a).order - placeOf(b).order);
    // Equal neighbors are one line.
    const told = sorted.filter((fact, place) => place === 0 || !this.#isSame(fact, sorted[place - 1]!));
    return told.flatMap((fact) => {
      const remarks = [...(this.#remarks.get(fact) ?? []), ...this.#describeRepeats(fact, told)];
      if (!isCall(fact)) return { at: fact.at, text: remarks.reduce(withRemark, this.#textOf(fact)) };
      const isInterrupted = (from: Moment, to: Moment): boolean =>
        told.some((other) => {
          const isBetween = (moment: Moment | undefined): boolean =>
            moment !== undefined && moment.order > from.order && moment.order < to.order;
          if (other === fact || !(isBetween(placeOf(other)) || (isCall(other) && isBetween(other.arrival)))) return false;
          return to.atMicros - from.atMicros > BRIEF_MICROS || other.node === fact.call.target;
        });
      return tellCall(fact, { wanted: this.#wanted, remarks, endMicros: this.#violation.atMicros, isInterrupted });
    });
  }

  #isSame(fact: Fact, other: Fact): boolean {
    const remarksOf = (each: Fact): string => String(this.#remarks.get(each) ?? '');
    return this.#repeats.get(fact) === this.#repeats.get(other) && remarksOf(fact) === remarksOf(other);
  }

  #textOf(fact: TextFact): string {
    const text = this.#texts.get(fact) ?? fact.text;
    if (fact.kind === 'fault' || fact.kind === 'life' || fact.kind === 'statement') return text;
    const isLongEcho = text.length > NOTE_WIDTH / 2 && isEchoOf(this.#violation.seen, text);
    return excerpt(text, isLongEcho ? NOTE_WIDTH / 2 : NOTE_WIDTH);
  }

  /** Counts the equal facts up to the next one that is told. */
  #describeRepeats(fact: Fact, told: readonly Fact[]): string[] {
    const equal = this.#repeats.get(fact)!;
    const place = equal.indexOf(fact);
    const next = equal.findIndex((each, index) => index > place && told.includes(each));
    const later = equal.slice(place + 1, next === -1 ? undefined : next);
    const isFirstTold = !equal.slice(0, place).some((each) => told.includes(each));
    const times = (count: number): string => (count === 1 ? 'once' : `${count} times`);
    return [
      ...(isFirstTold && place > 0 ? [`also ${times(place)} before, since ${formatMicros(equal[0]!.at.atMicros)}`] : []),
      ...(later.length > 0 ? [`again ${times(later.length)} until ${formatMicros(later.at(-1)!.at.atMicros)}`] : []),
    ];
  }
}

/** Finds the requests that a node answers by itself, although it has called another node for one of the same kind. */
function findShortcuts(facts: readonly Fact[]): Map<Fact, string> {
  const calls = facts.filter((fact): fact is CallFact => isCall(fact) && !isFileCall(fact));
  const usual = new Map<string, string>();
  const found = new Map<Fact, string>();
  for (const [place, fact] of calls.entries()) {
    const { call, arrival, end } = fact;
    if (arrival === undefined || end === undefined) continue;
    const during: CallFact[] = [];
    for (let next = place + 1; (calls[next]?.at.order ?? Infinity) < end.order; next += 1)
      if (calls[next]!.node === call.target && calls[next]!.at.order >= arrival.order) during.push(calls[next]!);
    const own = during.find((other) => other.call.parent === call.id || other.at.eventIndex === arrival.eventIndex);
    if (own !== undefined) usual.set(call.kind, own.call.target);
    else if (during.length === 0 && usual.has(call.kind) && call.end!.reply !== undefined)
      found.set(fact, `${call.target} does not call ${usual.get(call.kind)} this time`);
  }
  return found;
}
