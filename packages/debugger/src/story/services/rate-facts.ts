/** Rates how much each fact explains a violation, from 0 to 1. */
import { SECOND, type ReportedViolation } from '@barksim/sim-core';
import { isCall, isFileCall, type CallFact, type Fact } from './facts.ts';
import type { Identifiers } from './identifiers.ts';

/** The rating of a fact that every story tells. */
export const ESSENTIAL = 2;

const BY_KIND: Readonly<Record<Fact['kind'], number>> = {
  fault: 0,
  life: 0,
  note: 0.7,
  output: 0.45,
  operation: 0.3,
  statement: 0.1,
  call: 0.1,
};
const FAILED_CALL = 0.55;
const LAST_OF_NODE = 0.4;
/** For the calls of a node before and after a fault, the nearest first. */
const BEFORE_FAULT = [0.65, 0.5, 0.4];
const AFTER_FAULT = [0.65, 0.45];
/** The share of its rating that a call passes to the request that caused it, and to the calls that it causes. */
const FAMILY = 0.85;
/** In a run that is not shrunk, a fault matters if it hits a call with this rating. */
const RELATED = 0.6;
/** A run with more faults tells only this many, unless it is shrunk. */
const MAX_FAULTS = 4;
const MAX_WAITING = 2;

export interface Rated {
  readonly violation: ReportedViolation;
  readonly isShrunk: boolean;
  /** The node that runs the workload. Its notes only frame its calls. */
  readonly tester: string | undefined;
}

export class Ratings {
  readonly #facts: readonly Fact[];
  readonly #calls: readonly CallFact[];
  readonly #ratings = new Map<Fact, number>();

  constructor(facts: readonly Fact[], identifiers: Identifiers, { violation, isShrunk, tester }: Rated) {
    this.#facts = facts;
    this.#calls = facts.filter(isCall);
    const rateSubjects = (): void => {
      for (const fact of facts) {
        const isFrame = fact.node === tester && fact.kind === 'note';
        const basis = isCall(fact) && fact.end && fact.call.end!.isFailed ? FAILED_CALL : BY_KIND[fact.kind];
        const rating = basis + (1 - basis) * identifiers.weightOf(fact);
        this.#raise(fact, isFrame || (isFileCall(fact) && !this.#mayBeLost(fact)) ? rating / 4 : rating);
      }
    };
    identifiers.followText(violation.seen);
    const ending = this.#findEnding(violation);
    for (const fact of ending) identifiers.followFact(fact, 0.6);
    rateSubjects();
    for (const fact of ending) this.#raise(fact, ESSENTIAL);
    this.#rateFamilies();
    for (const fault of this.#chooseFaults(isShrunk)) {
      this.#raise(fault, ESSENTIAL);
      const hit = this.#findHit(fault);
      for (const call of hit) {
        this.#raise(call, 1);
        identifiers.followFact(call, 0.75);
      }
      this.#rateSurroundings(fault, hit[0]);
    }
    rateSubjects();
    for (const node of new Set(facts.map((fact) => fact.node))) {
      const last = facts.findLast((fact) => fact.node === node && (fact.kind === 'output' || isNetworkCall(fact)));
      if (last !== undefined) this.#raise(last, LAST_OF_NODE);
    }
    // An exit without a fault before it is a turning point too.
    for (const life of facts.filter(({ kind }) => kind === 'life')) this.#raise(life, isShrunk ? 1 : LAST_OF_NODE);
    this.#rateFamilies();
  }

  of(fact: Fact): number {
    return this.#ratings.get(fact) ?? 0;
  }

  #raise(fact: Fact, rating: number): void {
    this.#ratings.set(fact, Math.max(this.of(fact), rating));
  }

  /** Files explain a failure only if their node ends or has a fault at some time. */
  #mayBeLost({ node }: Fact): boolean {
    return this.#facts.some((fact) => fact.node === node && (fact.kind === 'life' || fact.kind === 'fault'));
  }

  /** Returns the calls that still wait, and what the violation is a reaction to. */
  #findEnding({ eventIndex, atMicros, evidence, nodes, seen }: ReportedViolation): Fact[] {
    const waiting = this.#calls.filter(({ at, end, orphaned }) => !end && !orphaned && atMicros - at.atMicros > SECOND);
    const isAt = (fact: Fact, index: number | undefined): boolean =>
      (isCall(fact) ? [fact.arrival, fact.end] : [fact.at]).some((moment) => moment && moment.eventIndex === index);
    // A final check notes its problem before the deadline reports it.
    const report = this.#facts.findLast((fact) => fact.kind === 'note' && isEchoOf(seen, fact.text));
    const causes = [eventIndex, evidence, report?.at.eventIndex].flatMap(
      (index) => this.#facts.findLast((fact) => isNetworkCall(fact) && isAt(fact, index)) ?? [],
    );
    const last = this.#calls.findLast((fact) => isNetworkCall(fact) && nodes.includes(fact.node));
    return [...waiting.slice(0, MAX_WAITING), ...(causes.length === 0 && last ? [last] : causes)];
  }

  #chooseFaults(isShrunk: boolean): Fact[] {
    const faults = this.#facts.filter(({ kind }) => kind === 'fault');
    if (isShrunk || faults.length <= MAX_FAULTS) return faults;
    const relevanceOf = (fault: Fact): number => Math.max(0, ...this.#findHit(fault).map((call) => this.of(call)));
    const related = faults.filter((fault) => relevanceOf(fault) >= RELATED);
    return related.sort((a, b) => relevanceOf(b) - relevanceOf(a) || b.at.order - a.at.order).slice(0, MAX_FAULTS);
  }

  /** Returns the call at which a fault aims, and then the calls of its nodes that are in progress if it stops them. */
  #findHit({ at, node, ...fault }: Fact): CallFact[] {
    const { targets = [] } = fault as { readonly targets?: readonly string[] };
    const ofEvent = this.#calls.filter(
      (fact) => fact.node === node && [fact.at, fact.end].some((moment) => moment?.eventIndex === at.eventIndex),
    );
    const distanceOf = (fact: CallFact): number =>
      Math.min(...[fact.at, fact.end].map((moment) => Math.abs((moment?.order ?? Infinity) - at.order)));
    const named = ofEvent.filter(({ call }) => call.fault !== undefined);
    const aimed = named.sort((a, b) => distanceOf(a) - distanceOf(b)).slice(0, 1);
    const interrupted = this.#calls.filter((fact) => {
      const { call, end, orphaned } = fact;
      const isInProgress = fact.at.order < at.order && ((end ?? orphaned)?.eventIndex ?? Infinity) >= at.eventIndex;
      const isTarget = targets.includes(call.target) || (node === '' && targets.includes(call.node));
      return isInProgress && isTarget && (end === undefined || call.end!.isFailed);
    });
    return [...aimed, ...interrupted.slice(-MAX_WAITING)];
  }

  /** Rates what the nodes of a fault do right before it, and how they go on. */
  #rateSurroundings(fault: Fact, hit: CallFact | undefined): void {
    const nodes = 'targets' in fault && fault.targets!.length > 0 ? fault.targets! : [];
    for (const node of nodes) {
      const own = this.#calls.filter((fact) => fact !== hit && isNetworkCall(fact));
      const before = own.filter(({ at, call }) => at.order < fault.at.order && [call.node, call.target].includes(node));
      const after = own.filter(({ at, call }) => at.order > fault.at.order && [call.node, call.target].includes(node));
      for (const [place, rating] of BEFORE_FAULT.entries())
        if (place < before.length) this.#raise(before.at(-1 - place)!, rating);
      for (const [place, rating] of AFTER_FAULT.entries()) if (place < after.length) this.#raise(after[place]!, rating);
      const lives = this.#facts.filter((fact) => fact.kind === 'life' && fact.node === node);
      const next = lives.filter(({ at }) => at.eventIndex >= fault.at.eventIndex);
      const restart = next.findIndex((fact) => 'text' in fact && fact.text.endsWith(' restarts'));
      for (const life of next.slice(0, restart + 1 || undefined)) this.#raise(life, 1);
    }
  }

  #rateFamilies(): void {
    const byId = new Map(this.#calls.map((fact) => [fact.call.id, fact]));
    const pairs = this.#calls.flatMap((child) => {
      const parent = byId.get(child.call.parent ?? '');
      return parent === undefined ? [] : [{ parent, child }];
    });
    const pass = (from: Fact, to: Fact): void => this.#raise(to, Math.min(1, this.of(from)) * FAMILY);
    for (const { parent, child } of pairs.toReversed()) pass(child, parent);
    for (const { parent, child } of pairs) if (!isFileCall(child)) pass(parent, child);
  }
}

function isNetworkCall(fact: Fact): fact is CallFact {
  return isCall(fact) && !isFileCall(fact);
}

/** Whether a note ends with the start of what the violation has seen. */
export function isEchoOf(seen: string, note: string): boolean {
  const start = seen.split('\n', 1)[0]!.replace(/ \([^()]*still so after[^()]*\)$/, '');
  return start.length > 10 && note.includes(start);
}
