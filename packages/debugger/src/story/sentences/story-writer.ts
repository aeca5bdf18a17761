/** Turns the calls, faults and events selected for a story into lines of text. */
import { addToGroup } from '@barksim/checkers/internal';
import { counted, describeCallFault, formatDuration, formatMicros, MILLISECOND, textAt } from '@barksim/sim-core';
import { describeSessionFact, nameSession } from '@barksim/wire';
import type { EventSentence } from '../../model/run-event.ts';
import { firstLineOf, queriedNamesOf, startOfRace } from '../../model/trace-facts.ts';
import { tablesOf } from '../facts/accesses.ts';
import { excerpt } from '../facts/excerpts.ts';
import {
  callOf,
  isCall,
  isEchoOf,
  isFault,
  isNetworkCall,
  momentOf,
  ownPlaceOf,
  placeOf,
  transactionOf,
  withOrder,
  type StatementFact,
  type StepFact,
  type CallFact,
  type FactsOfRun,
  type Fact,
  type Moment,
} from '../facts/facts.ts';
import { groupRepeats } from '../facts/repeats.ts';
import { callLines, type OrderedLine } from './call-lines.ts';
import { faultSentence, lifeSentence } from './outage-lines.ts';

const NOTE_WIDTH = 240;
/**
 * A call that takes longer than this is split over several lines if any other listed event happens during it. Shorter
 * calls are only split by events that could affect their result, such as faults.
 */
const BRIEF_MICROS = 20 * MILLISECOND;

export class StoryWriter {
  readonly #run: FactsOfRun;
  /** Maps each call, fault or log line to the ordered list of all its occurrences. */
  readonly #repeats: ReadonlyMap<Fact, readonly Fact[]>;
  #mark: { readonly fact: Fact; readonly at: Moment } | undefined;
  readonly #remarks = new Map<Fact, EventSentence[]>();

  constructor(run: FactsOfRun) {
    this.#run = run;
    this.#repeats = groupRepeats(run.facts.toSorted((a, b) => this.#whenOf(a).order - this.#whenOf(b).order));
  }

  /** Adds a remark about the result of a call or a statement. */
  addRemark(fact: Fact, remark: EventSentence | undefined): void {
    if (remark !== undefined) addToGroup(this.#remarks, fact, remark);
  }

  /**
   * Marks `fact` with `>`. The report tells the user to look at event `eventIndex`, so if `fact` is a call that starts
   * or arrives at that event, its line is moved there.
   */
  mark(fact: Fact, eventIndex: number): void {
    const { start, arrival } = callOf(fact) ?? {};
    const moment = [start, arrival].find((each) => each?.eventIndex === eventIndex);
    this.#mark = { fact, at: moment === undefined || fact.at.eventIndex === eventIndex ? fact.at : withOrder(moment) };
  }

  #whenOf(fact: Fact): Moment {
    return fact === this.#mark?.fact ? this.#mark.at : momentOf(fact);
  }

  /** Returns the story lines for `chosen`. Handler calls are formatted by the `stepLines` callback. */
  write(chosen: Iterable<Fact>, stepLines: (step: StepFact) => OrderedLine[]): OrderedLine[] {
    const sorted = [...chosen].sort((a, b) => this.#whenOf(a).order - this.#whenOf(b).order);
    // Merge identical adjacent facts, and identical faults that are separated only by other faults.
    const shown = sorted.filter((fact, place) => {
      const start = isFault(fact)
        ? sorted.slice(0, place).findLastIndex((other) => !isFault(other)) + 1
        : Math.max(0, place - 1);
      return fact === this.#mark?.fact || !sorted.slice(start, place).some((other) => this.#isSame(fact, other));
    });
    const linesOf = (fact: Fact): OrderedLine[] => {
      if (fact.kind === 'step') return stepLines(fact);
      const parents = findParent(fact, shown)
        .map((parent) => this.#whenOf(parent).eventIndex)
        .filter((event) => event !== this.#whenOf(fact).eventIndex)
        .map((event) => `while handling #${event}`);
      const remarks = [...parents, ...this.#describeRepeats(fact, shown)];
      if (!isCall(fact)) {
        const sentence = this.#sentenceOf(fact, shown);
        return [{ ...sentence, at: this.#whenOf(fact), remarks: [...(sentence.remarks ?? []), ...remarks] }];
      }
      const isInterrupted = (from: Moment, to: Moment): boolean =>
        shown.some((other) => {
          const isBetween = (moment: Moment | undefined): boolean =>
            moment !== undefined && moment.order > from.order && moment.order < to.order;
          if (other === fact || !(isBetween(this.#whenOf(other)) || (isCall(other) && isBetween(other.arrival))))
            return false;
          // Split the call if its result would otherwise appear before its cause.
          const isPushed = other.node === fact.node && callOf(other)?.isPushed === true;
          const overtakes = to === fact.arrival && callOf(other)?.target === fact.call.target;
          const isAtTarget = other.node === fact.call.target && callOf(other)?.file?.action !== 'read';
          const matters = isPushed || isAtTarget || other.kind === 'statement' || other.kind === 'fault';
          return matters || overtakes || to.atMicros - from.atMicros > BRIEF_MICROS;
        });
      const resultRemarks = this.#remarks.get(fact) ?? [];
      return callLines(fact, this.#run, { at: this.#whenOf(fact), remarks, resultRemarks, isInterrupted });
    };
    return shown.flatMap((fact) =>
      linesOf(fact).map((line, at) =>
        (at === 0 || fact.kind === 'step') && fact === this.#mark?.fact ? { ...line, isMarked: true } : line,
      ),
    );
  }

  #remarksOf(fact: Fact): string[] {
    return (this.#remarks.get(fact) ?? []).map(({ text }) => text);
  }

  #isSame(fact: Fact, other: Fact): boolean {
    // Overlapping calls indicate a race rather than polling.
    const overlaps = isCall(other) && (other.end?.order ?? Infinity) > fact.at.order;
    return (
      this.#repeats.get(fact) === this.#repeats.get(other) &&
      this.#remarksOf(fact).join() === this.#remarksOf(other).join() &&
      !overlaps &&
      startOfRace(this.#run.violation) === undefined &&
      fact.kind !== 'statement' &&
      fact.kind !== 'step' &&
      fact.kind !== 'life'
    );
  }

  #sentenceOf(fact: Exclude<Fact, CallFact | StepFact>, shown: readonly Fact[]): EventSentence {
    if (fact.kind === 'fault' && fact.fault.type === 'call-fault' && startOfRace(this.#run.violation) !== undefined)
      return { text: `To make the requests overlap, ${fact.node} ${describeCallFault(fact.fault)}`, isFault: true };
    if (fact.kind === 'fault') return faultSentence(fact, this.#run.nodeNames);
    if (fact.kind === 'life') return lifeSentence(fact);
    if (fact.kind === 'statement') return this.#describeStatement(fact, shown);
    const { node, place } = fact;
    const text = `${node}: ${fact.text}`;
    const isLongEcho = text.length > NOTE_WIDTH / 2 && isEchoOf(this.#run.violation.seen, fact);
    return {
      text: textAt(excerpt(text, isLongEcho ? NOTE_WIDTH / 2 : NOTE_WIDTH), place),
      ...(place && { mentions: [place] }),
    };
  }

  /** Summarizes the repeats of `fact` that the story omits, as in `3 more times, last at 2.000000s`. */
  #describeRepeats(fact: Fact, shown: readonly Fact[]): string[] {
    if (fact.kind === 'statement' || ('pattern' in fact && fact.isRoutine)) return [];
    const equal = this.#repeats.get(fact)!;
    const place = equal.indexOf(fact);
    const next = equal.findIndex((each, index) => index > place && shown.includes(each));
    const later = equal.slice(place + 1, next === -1 ? undefined : next);
    const isFirstShown = !equal.slice(0, place).some((each) => shown.includes(each));
    const times = place === 1 ? 'once' : `${place} times`;
    const [start, end] = [equal[0]!, later.at(-1) ?? fact].map((each) => formatMicros(this.#whenOf(each).atMicros));
    const repeats =
      isFirstShown && place > 0 ? [`also ${times} earlier, ${place === 1 ? 'at' : 'starting at'} ${start}`] : [];
    if (later.length > 0)
      repeats.push(`${later.length === 1 ? 'again' : `${later.length} more times, last`} at ${end}`);
    return 'pattern' in fact && repeats.length > 0 ? [`similar lines: ${repeats.join(', and ')}`] : repeats;
  }

  /**
   * Describes a SQL statement. For long rows, it only includes the columns that are read by the failed check or changed
   * by a statement in `shown`.
   */
  #describeStatement(fact: StatementFact, shown: readonly Fact[]): EventSentence {
    const { node, step, sentAs } = fact;
    const { transaction: number } = step.session;
    const changes = shown.flatMap(tablesOf).filter(({ action }) => action === 'change');
    const columns = [...queriedNamesOf(this.#run.violation), ...changes.flatMap(({ given }) => given)];
    const isOwn = (other: Fact): boolean => number !== undefined && transactionOf(other) === transactionOf(fact);
    const executed = `executed at #${fact.at.eventIndex}`;
    const leftOut = shown.find(isOwn) === fact ? this.#run.facts.filter(isOwn).length - shown.filter(isOwn).length : 0;
    return {
      text: `${node}: ${firstLineOf(describeSessionFact(step, columns))}${sentAs === undefined ? '' : placeOf(sentAs)}`,
      remarks: [
        ...(step.type === 'statement' && step.tookMicros > 0 ? [`after ${formatDuration(step.tookMicros)}`] : []),
        ...(this.#whenOf(fact) === fact.at ? [] : [executed]),
        ...(leftOut > 0 ? [`${counted(leftOut, 'statement')} omitted`] : []),
        ...this.#remarksOf(fact),
      ],
      ...(number !== undefined && {
        transaction: { name: nameSession(step.session), number, waits: step.type === 'lock-wait' },
        abbreviations: [
          { long: nameSession(step.session), short: `transaction ${number}` },
          { long: executed, short: '' },
        ],
      }),
      ...(sentAs && { call: sentAs.id, place: ownPlaceOf(sentAs) }),
    };
  }
}

/** Returns the request that caused a call or statement, but only if the node is handling several requests at once. */
function findParent(fact: Fact, shown: readonly Fact[]): Fact[] {
  const made = callOf(fact);
  // Statements in a transaction are already grouped by the transaction's name.
  if (made === undefined || made.file !== undefined || transactionOf(fact) !== undefined) return [];
  const open = shown
    .filter(isNetworkCall)
    .filter(
      ({ call, arrival, end }) =>
        call.target === made.node &&
        (arrival?.order ?? Infinity) <= fact.at.order &&
        (end?.order ?? Infinity) > fact.at.order,
    );
  const parent = open.find(({ call }) => call.id === made.parent);
  return parent !== undefined && open.length > 1 ? [parent] : [];
}
