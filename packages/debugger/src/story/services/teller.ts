/** Turns the chosen facts into the lines of a story. */
import {
  describeCallFault,
  formatDuration,
  formatMicros,
  MILLISECOND,
  textAt,
  type ReportedViolation,
  type SourcePlace,
} from '@barksim/sim-core';
import { describeSessionFact, nameSession } from '@barksim/wire';
import { inWords, type EventSentence } from '../../model/run-event.ts';
import { firstLineOf, startOfRace, transactionsOf } from '../../model/trace-facts.ts';
import type { ChosenStatements } from './choose-statements.ts';
import { excerpt } from './excerpts.ts';
import {
  isCall,
  isEchoOf,
  isNetworkCall,
  ownPlaceOf,
  patternOf,
  placeOf,
  type StatementFact,
  type CallFact,
  type Fact,
  type Moment,
} from './facts.ts';
import { momentOf, tellCall, type ToldLine } from './tell-calls.ts';
import { tellFault, tellLife } from './tell-lives.ts';

const NOTE_WIDTH = 240;
const MAX_FAILURES = 6;
/** A shorter call is split only by a fault, or by what its target does meanwhile. */
const BRIEF_MICROS = 20 * MILLISECOND;

const whenOf = (fact: Fact): Moment => (isCall(fact) ? momentOf(fact) : fact.at);

export interface TellerOptions {
  readonly violation: ReportedViolation;
  readonly nodeNames: readonly string[];
  /** The words that a shortened body should show. */
  readonly wanted: readonly string[];
  readonly statements: ChosenStatements;
}

export class Teller {
  readonly #violation: ReportedViolation;
  readonly #nodeNames: readonly string[];
  readonly #wanted: readonly string[];
  /** For each fact, all equal facts in their order. */
  readonly #repeats = new Map<Fact, Fact[]>();
  readonly #resultRemarks = new Map<Fact, string[]>();
  readonly #mentions = new Map<Fact, readonly SourcePlace[]>();
  readonly #shortcuts: ReadonlyMap<Fact, Shortcut>;
  readonly #statements: ChosenStatements;

  constructor(facts: readonly Fact[], { violation, nodeNames, wanted, statements }: TellerOptions) {
    this.#statements = statements;
    this.#nodeNames = nodeNames;
    this.#violation = violation;
    this.#wanted = wanted;
    const byPattern = new Map<string, Fact[]>();
    for (const fact of facts.toSorted((a, b) => whenOf(a).order - whenOf(b).order)) {
      const equal = byPattern.get(patternOf(fact)) ?? [];
      equal.push(fact);
      byPattern.set(patternOf(fact), equal);
      this.#repeats.set(fact, equal);
    }
    this.#shortcuts = findShortcuts(facts);
  }

  /** `mentions` has the lines that the remark names. */
  addResultRemark(fact: Fact, remark: string, mentions: readonly SourcePlace[] = []): void {
    this.#mentions.set(fact, [...(this.#mentions.get(fact) ?? []), ...mentions]);
    this.#resultRemarks.set(fact, [...(this.#resultRemarks.get(fact) ?? []), remark]);
  }

  tell(chosen: ReadonlySet<Fact>): ToldLine[] {
    const sorted = [...chosen].sort((a, b) => whenOf(a).order - whenOf(b).order);
    // Equal neighbors are one line.
    const told = sorted.filter((fact, place) => place === 0 || !this.#isSame(fact, sorted[place - 1]!));
    return told.flatMap((fact) => {
      const remarks = [...describeParent(fact, told), ...this.#describeRepeats(fact, told)];
      if (!isCall(fact)) {
        const sentence = this.#sentenceOf(fact);
        return { ...sentence, at: fact.at, remarks: [...(sentence.remarks ?? []), ...remarks] };
      }
      const isInterrupted = (from: Moment, to: Moment): boolean =>
        told.some((other) => {
          const isBetween = (moment: Moment | undefined): boolean =>
            moment !== undefined && moment.order > from.order && moment.order < to.order;
          if (other === fact || !(isBetween(whenOf(other)) || (isCall(other) && isBetween(other.arrival))))
            return false;
          // A result must not stand before the fault that causes it.
          const matters = other.node === fact.call.target || other.kind === 'statement' || other.kind === 'fault';
          return matters || to.atMicros - from.atMicros > BRIEF_MICROS;
        });
      return tellCall(fact, {
        mentions: this.#mentions.get(fact) ?? [],
        wanted: this.#wanted,
        remarks,
        resultRemarks: [...this.#describeShortcut(fact, told), ...(this.#resultRemarks.get(fact) ?? [])],
        endMicros: this.#violation.atMicros,
        isInterrupted,
      });
    });
  }

  /** Only the last of several lines names the same failed calls. */
  #describeShortcut(fact: Fact, told: readonly Fact[]): string[] {
    const shortcut = this.#shortcuts.get(fact);
    if (shortcut === undefined) return [];
    const isLast = told.findLast((each) => this.#shortcuts.get(each)?.failures === shortcut.failures) === fact;
    return [shortcut.text + (isLast ? shortcut.failures : '')];
  }

  #isSame(fact: Fact, other: Fact): boolean {
    const remarksOf = (each: Fact): string =>
      `${this.#resultRemarks.get(each)?.join()} ${this.#shortcuts.get(each)?.text}`;
    // Calls that overlap are a race, and not polling.
    const overlaps = isCall(other) && (other.end?.order ?? Infinity) > fact.at.order;
    return (
      this.#repeats.get(fact) === this.#repeats.get(other) &&
      remarksOf(fact) === remarksOf(other) &&
      !overlaps &&
      startOfRace(this.#violation) === undefined &&
      fact.kind !== 'statement' &&
      fact.kind !== 'life'
    );
  }

  #sentenceOf(fact: Exclude<Fact, CallFact>): EventSentence {
    if (fact.kind === 'fault' && fact.fault.type === 'call-fault' && startOfRace(this.#violation) !== undefined)
      return { text: `To make the requests overlap, ${fact.node} ${describeCallFault(fact.fault)}`, isFault: true };
    if (fact.kind === 'fault') return tellFault(fact, this.#nodeNames);
    if (fact.kind === 'life') return tellLife(fact);
    if (fact.kind === 'statement') return tellStatement(fact, this.#statements);
    const { node, sentence, place } = fact;
    const text = sentence === undefined ? `${node}: ${fact.text}` : inWords(sentence);
    const isLongEcho = text.length > NOTE_WIDTH / 2 && isEchoOf(this.#violation.seen, fact);
    return {
      text: textAt(excerpt(text, isLongEcho ? NOTE_WIDTH / 2 : NOTE_WIDTH), place),
      ...(place && { mentions: [place] }),
    };
  }

  /** Counts the equal facts up to the next one that is told. */
  #describeRepeats(fact: Fact, told: readonly Fact[]): string[] {
    if (fact.kind === 'statement') return [];
    const equal = this.#repeats.get(fact)!;
    const place = equal.indexOf(fact);
    const next = equal.findIndex((each, index) => index > place && told.includes(each));
    const later = equal.slice(place + 1, next === -1 ? undefined : next);
    const isFirstTold = !equal.slice(0, place).some((each) => told.includes(each));
    const times = (count: number): string => (count === 1 ? 'once' : `${count} times`);
    return [
      ...(isFirstTold && place > 0
        ? [`also ${times(place)} before, since ${formatMicros(whenOf(equal[0]!).atMicros)}`]
        : []),
      ...(later.length > 0
        ? [
            `again ${later.length === 1 ? 'at' : `${times(later.length)} until`} ${formatMicros(whenOf(later.at(-1)!).atMicros)}`,
          ]
        : []),
    ];
  }
}

function tellStatement(fact: StatementFact, { told, columns }: ChosenStatements): EventSentence {
  const { node, step, sentAs } = fact;
  const { transaction: number } = step.session;
  const isSlow = step.type === 'statement' && step.tookMicros > 0;
  return {
    text: `${node}: ${firstLineOf(describeSessionFact(step, columns))}${sentAs === undefined ? '' : placeOf(sentAs)}`,
    remarks: [...(isSlow ? [`after ${formatDuration(step.tookMicros)}`] : []), ...(told.get(fact) ?? [])],
    ...(number !== undefined && {
      transaction: { name: nameSession(step.session), number, waits: step.type === 'lock-wait' },
    }),
    ...(sentAs && { call: sentAs.id, place: ownPlaceOf(sentAs) }),
  };
}

interface Shortcut {
  readonly text: string;
  /** Continues the text. May be empty. */
  readonly failures: string;
}

/** Finds the requests that a node answers by itself, although it has called another node for one of the same kind. */
function findShortcuts(facts: readonly Fact[]): Map<Fact, Shortcut> {
  const calls = facts.filter(isNetworkCall);
  const usual = new Map<string, string>();
  const found = new Map<Fact, Shortcut>();
  for (const [place, fact] of calls.entries()) {
    const { call, arrival, end } = fact;
    if (arrival === undefined || end === undefined) continue;
    const during: CallFact[] = [];
    for (let next = place + 1; (calls[next]?.at.order ?? Infinity) < end.order; next += 1)
      if (calls[next]!.node === call.target && calls[next]!.at.order >= arrival.order) during.push(calls[next]!);
    const own = during.find((other) => other.call.parent === call.id || other.at.eventIndex === arrival.eventIndex);
    if (own !== undefined) usual.set(call.kind, own.call.target);
    else if (
      during.every((other) => other.call.parent !== undefined) &&
      usual.has(call.kind) &&
      call.end!.reply !== undefined
    ) {
      const skipped = usual.get(call.kind)!;
      const failures = call.end!.isFailed ? describeFailures(calls.slice(0, place), call.target, skipped) : '';
      found.set(fact, { text: `${call.target} does not call ${skipped} this time`, failures });
    }
  }
  return found;
}

/** Failed calls may have left a pool, a cache or a circuit breaker in a bad state. */
function describeFailures(earlier: readonly CallFact[], node: string, target: string): string {
  const own = earlier.filter(({ call }) => call.node === node && call.target === target);
  const failed = own.filter(({ call }) => call.end?.isFailed === true);
  if (failed.length === 0) return '';
  const indices = failed.slice(-MAX_FAILURES).map((fact) => `#${momentOf(fact).eventIndex}`);
  const since = `it has made none since #${momentOf(own.at(-1)!).eventIndex}`;
  const share =
    own.length === 1
      ? 'its only call there has'
      : `${failed.length} of its ${own.length} calls there ${failed.length === 1 ? 'has' : 'have'}`;
  return `; ${share} failed (${failed.length > MAX_FAILURES ? '… ' : ''}${indices.join(', ')}), and ${since}`;
}

/** Names the request that a call or a statement serves, if the story has another one in progress at the same node. */
function describeParent(fact: Fact, told: readonly Fact[]): string[] {
  const made = isNetworkCall(fact)
    ? fact.call
    : fact.kind === 'statement' && fact.step.type === 'statement'
      ? fact.sentAs
      : undefined;
  // The name of a transaction already groups its statements.
  if (made === undefined || (fact.kind === 'statement' && transactionsOf(fact.step).length > 0)) return [];
  const open = told
    .filter(isNetworkCall)
    .filter(
      ({ call, arrival, end }) =>
        call.target === made.node &&
        (arrival?.order ?? Infinity) <= fact.at.order &&
        (end?.order ?? Infinity) > fact.at.order,
    );
  const parent = open.find(({ call }) => call.id === made.parent);
  return parent !== undefined && open.length > 1 ? [`for #${momentOf(parent).eventIndex}`] : [];
}
