/** Rates how much each fact explains a violation, from 0 to 1. */
import { SECOND, type ReportedViolation } from '@barksim/sim-core';
import { isAwaitedIn, isNamedBy, transactionsOf } from '../../model/trace-facts.ts';
import { nameOf } from '../../rendering/file-text.ts';
import {
  isCall,
  isEchoOf,
  isFault,
  isFileCall,
  isLife,
  isNetworkCall,
  lostFilesOf,
  patternOf,
  type CallFact,
  type Fact,
  type FaultFact,
  type LifeFact,
} from './facts.ts';
import { findErasure, findSourcesOfReply } from './file-history.ts';
import type { Identifiers } from './identifiers.ts';
import type { Loss } from './lost-connections.ts';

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
/** For the last call about the subject of the violation, and for the last call of the same kind as one about it. */
const LAST_OF_SUBJECT = 0.9;
const LAST_OF_KIND = 0.75;
/** The share of its rating that remains for a note of the workload, or for a file call that no crash undoes. */
const BACKGROUND = 0.09;
/** For the calls of a node before and after a fault, the nearest first. */
const BEFORE_FAULT = [0.5, 0.3];
const AFTER_FAULT = [0.5, 0.3];
/** The share of its rating that a call passes to the calls and output that it causes, and to the request that caused it. */
const TO_CHILD = 0.85;
const TO_PARENT = 0.7;
/** The share of its rating that a request passes to a read on which it bases a write. A race makes such a read stale. */
const TO_CHECK = 0.95;
/** For the calls of two nodes that compete while a fault delays one of them. */
const COMPETING = 0.95;
const CALLS_OF_COMPETITOR = 4;
const FAILED_FILE_CALL = 0.9;
const FILE_HISTORY = 0.9;
const LOST_WRITE = 0.75;
const LOST_WRITES = 2;
/** In a run that is not shrunk, a fault matters if it hits a call with this rating. */
const RELATED = 0.6;
/** Such a run tells this many related faults at most, or a few others if none is related. */
const MAX_FAULTS = 4;
const MAX_GUESSES = 3;
const MAX_WAITING = 2;

export interface Rated {
  readonly violation: ReportedViolation;
  readonly isShrunk: boolean;
  /** The node that runs the workload. Its notes only frame its calls. */
  readonly tester: string | undefined;
}

export class Ratings {
  /** The calls that still wait, and what the violation is a reaction to. */
  readonly ending: readonly Fact[];
  readonly #facts: readonly Fact[];
  readonly #calls: readonly CallFact[];
  readonly #lives: readonly LifeFact[];
  readonly #ratings = new Map<Fact, number>();

  constructor(
    facts: readonly Fact[],
    identifiers: Identifiers,
    { violation, isShrunk, tester }: Rated,
    losses: readonly Loss[],
  ) {
    this.#facts = facts;
    this.#calls = facts.filter(isCall);
    this.#lives = facts.filter(isLife);
    const rateSubjects = (): void => {
      for (const fact of facts) {
        const basis = hasFailed(fact) ? FAILED_CALL : isRoutine(fact) ? 0 : BY_KIND[fact.kind];
        const rating = basis + (1 - basis) * identifiers.weightOf(fact);
        // If no call shows the subject, the step that has it is the only trace.
        const isOnlyTrace = ofSubject.length === 0 && identifiers.isAboutViolation(fact);
        const isFrame = fact.node === tester && fact.kind === 'note' && !isOnlyTrace;
        this.#raise(
          fact,
          isFrame || (isFileCall(fact) && !this.#touchesDamage(fact as CallFact)) ? rating * BACKGROUND : rating,
        );
      }
    };
    identifiers.followText(violation.seen);
    const ofSubject = this.#calls.filter((fact) => isNetworkCall(fact) && identifiers.isAboutViolation(fact));
    // Without a subject, the calls that a fault hits lead to one.
    const ofHit = ofSubject.length === 0 ? 0.7 : 0.4;
    if (violation.nodes.length === 0) this.#rateLastCalls(ofSubject);
    this.ending = this.#findEnding(violation);
    for (const fact of this.ending) identifiers.followFact(fact, 0.6);
    rateSubjects();
    for (const fact of this.ending) this.#raise(fact, ESSENTIAL);
    for (const fact of facts
      .filter(({ at, kind }) => kind === 'output' && at.eventIndex === violation.eventIndex)
      .slice(-1))
      this.#raise(fact, LAST_OF_SUBJECT);
    this.#rateFamilies();
    this.#rateRefusingNodes();
    this.#rateFailedWrites();
    this.#rateLostWrites();
    this.#rateFileHistory(identifiers);
    const faults = this.#chooseFaults(isShrunk, violation, losses);
    // The first of equal faults says how often it repeats.
    for (const fault of faults.filter(
      (each) => each === faults.find((other) => patternOf(other) === patternOf(each)),
    )) {
      this.#raise(fault, ESSENTIAL);
      const hit = this.#findHit(fault);
      for (const call of hit) {
        // The fault names a file call itself.
        if (!isFileCall(call)) this.#raise(call, call.call.fault === undefined ? ofHit : 1);
        identifiers.followFact(call, hasFailed(call) || isSlow(call) ? ofHit - 0.2 : 0.2);
        this.#rateCompetitor(call);
      }
      for (const delayed of this.#rateSurroundings(fault, hit[0])) identifiers.followFact(delayed, 0.9);
    }
    rateSubjects();
    for (const node of new Set(facts.map((fact) => fact.node))) {
      const last = facts.findLast((fact) => fact.node === node && (isNotableOutput(fact) || isNetworkCall(fact)));
      if (last !== undefined) this.#raise(last, LAST_OF_NODE);
    }
    for (const life of this.#lives) {
      const { change } = life;
      if (change.type === 'own-exit' && change.isEssential) this.#rateExit(life, change.request);
      else if (!('code' in change && change.code === 0)) this.#raise(life, isShrunk ? 1 : LAST_OF_NODE);
    }
    this.#rateFamilies();
    this.#rateChecks();
  }

  of(fact: Fact): number {
    return this.#ratings.get(fact) ?? 0;
  }

  #raise(fact: Fact, rating: number): void {
    if (rating < 1 && isCall(fact) && fact.call.isHandshake === true) return;
    // A wait for data is only told if it is about the violation.
    if (rating < RELATED && isCall(fact) && fact.isIdle) return;
    this.#ratings.set(fact, Math.max(this.of(fact), rating));
  }

  /** At a deadline, shows how the calls about the subject have ended up. */
  #rateLastCalls(ofSubject: readonly CallFact[]): void {
    for (const last of ofSubject.slice(-1)) this.#raise(last, LAST_OF_SUBJECT);
    const kinds = new Set(ofSubject.map(({ call }) => call.kind));
    const lasts = [...kinds].map((kind) => this.#calls.findLast(({ call }) => call.kind === kind)!);
    // A call that names something else says nothing about the subject.
    for (const last of lasts.filter(({ call }) => !call.kind.includes('*'))) this.#raise(last, LAST_OF_KIND);
  }

  /** A node that refuses the last call has not got as far as listening, or has stopped to. Rates how its life has gone. */
  #rateRefusingNodes(): void {
    for (const { call } of this.ending.filter(isCall).filter((fact) => fact.call.end?.outcome === 'ECONNREFUSED')) {
      const restart = this.#lives.findLast(({ node, change }) => node === call.target && change.type === 'restart');
      const own = this.#facts.filter(({ node, at }) => node === call.target && at.order > (restart?.at.order ?? 0));
      const told = [own.findLast(isNetworkCall), own.findLast(hasFailed), own.findLast(isNotableOutput)];
      for (const fact of told) if (fact !== undefined) this.#raise(fact, 1);
    }
  }

  /** Rates an exit that every story tells, the request that has led to it, and the last one that it cuts off. */
  #rateExit(exit: LifeFact, request: string | undefined): void {
    this.#raise(exit, ESSENTIAL);
    for (const fact of this.#calls) if (fact.call.id === request) this.#raise(fact, ESSENTIAL);
    const { order } = exit.at;
    const cut = this.#calls.findLast(
      (fact) =>
        fact.call.target === exit.node &&
        hasFailed(fact) &&
        (fact.arrival?.order ?? Infinity) < order &&
        fact.end!.order > order,
    );
    if (cut !== undefined) this.#raise(cut, 1);
  }

  /** Whether a call writes a file that a crash then changes, or reads a file while its node restarts. */
  #touchesDamage({ node, at, call }: CallFact): boolean {
    const { action, path } = call.file!;
    return this.#lives.some(
      (life) =>
        life.node === node &&
        (action === 'read'
          ? life.at.eventIndex === at.eventIndex
          : life.at.order > at.order && losesContentOf(life, path)),
    );
  }

  /** Rates the last calls that have changed a file which the last loss affects, also under an earlier name. */
  #rateLostWrites(): void {
    const losses = this.#lives.filter((life) => lostFilesOf(life).length > 0);
    const loss = losses.at(-1);
    if (loss === undefined) return;
    const ofLastCrash = losses.filter(({ node, at }) => node === loss.node && at.eventIndex === loss.at.eventIndex);
    const isLost = (name: string | undefined): boolean => ofLastCrash.some((life) => losesContentOf(life, name));
    const changes = this.#calls
      .filter((fact) => isFileCall(fact) && fact.node === loss.node && fact.at.order < loss.at.order)
      .map((fact) => ({ fact, ...fact.call.file! }))
      .filter(({ action }) => action !== 'read');
    const names = new Set(
      changes.filter(({ action, to }) => action === 'rename' && isLost(to)).map(({ path }) => path),
    );
    const lost = changes.filter(({ path }) => names.has(path) || isLost(path));
    for (const { fact } of lost.slice(-LOST_WRITES)) this.#raise(fact, LOST_WRITE);
  }

  /** Rates how the file behind the last reply has got its content, and what has erased the subject from a file. */
  #rateFileHistory(identifiers: Identifiers): void {
    if (this.#lives.some((life) => lostFilesOf(life).length > 0 && identifiers.isAboutViolation(life))) return;
    const erasure = findErasure(this.#calls, (fact) => identifiers.isAboutViolation(fact));
    const told = erasure.length > 0 ? erasure : findSourcesOfReply(this.#calls, this.ending);
    const last = told.at(-1);
    const crash = this.#lives.findLast(
      (life) =>
        life.node === last?.node && life.at.order > told[0]!.at.order && losesContentOf(life, last.call.file!.path),
    );
    for (const fact of crash === undefined ? told : [crash]) this.#raise(fact, FILE_HISTORY);
  }

  /** Rates the first write that fails by itself, and the next one to the same file. */
  #rateFailedWrites(): void {
    const writes = this.#calls.filter((fact) => isFileCall(fact) && fact.call.request.body !== '');
    for (const failed of writes.filter((fact) => hasFailed(fact) && fact.call.fault === undefined).slice(0, 1)) {
      const isNext = (fact: CallFact): boolean =>
        fact.at.order > failed.at.order && fact.call.title === failed.call.title && !hasFailed(fact);
      for (const fact of [failed, ...writes.filter(isNext).slice(0, 1)]) this.#raise(fact, FAILED_FILE_CALL);
    }
  }

  /** If a call arrives late, rates what led to it, and to the next call of its kind from another node. */
  #rateCompetitor(late: CallFact): void {
    if (late.arrival === undefined || late.arrival.atMicros - late.at.atMicros < SECOND / 2) return;
    const other = this.#calls.find(
      ({ at, node, call }) => at.order > late.at.order && node !== late.node && call.kind === late.call.kind,
    );
    for (const last of other === undefined ? [] : [late, other]) {
      const earlier = this.#calls.filter(
        (fact) => isNetworkCall(fact) && fact.node === last.node && fact.at.order <= last.at.order,
      );
      for (const fact of earlier.slice(-CALLS_OF_COMPETITOR)) this.#raise(fact, fact === last ? 1 : COMPETING);
    }
  }

  #findEnding(violation: ReportedViolation): Fact[] {
    const { eventIndex, atMicros, evidence, nodes, seen } = violation;
    const open = this.#calls.filter(({ at, end, orphaned }) => !end && !orphaned && atMicros - at.atMicros > SECOND);
    // A call that waits for data only matters if it may hold up another one.
    const waiting = open.filter(({ node, call }) =>
      open.some((other) => !other.isIdle && other.node === node && other.call.target === call.target),
    );
    const isAt = (fact: Fact, index: number | undefined): boolean =>
      (isCall(fact) ? [fact.arrival, fact.end] : [fact.at]).some((moment) => moment && moment.eventIndex === index);
    // A final check notes its problem before the deadline reports it.
    const report = this.#facts.findLast((fact) => fact.kind === 'note' && isEchoOf(seen, fact));
    const causes = [eventIndex, evidence, report?.at.eventIndex].flatMap(
      (index) => this.#facts.findLast((fact) => isNetworkCall(fact) && isAt(fact, index)) ?? [],
    );
    const last = this.#calls.findLast(
      (fact) => isNetworkCall(fact) && nodes.includes(fact.node) && fact.end !== undefined,
    );
    const named = this.#calls.findLast(({ arrival, end, call }) => arrival && !end && isNamedBy(violation, call));
    const awaited = this.#calls.find(({ end, orphaned, call }) => !end && !orphaned && isAwaitedIn(violation, call));
    return [
      ...[named, awaited].filter((fact) => fact !== undefined),
      ...waiting.slice(0, nodes.length === 0 ? MAX_WAITING : 0),
      ...(causes.length === 0 && !awaited && last ? [last] : causes),
    ];
  }

  #chooseFaults(isShrunk: boolean, { nodes }: ReportedViolation, lost: readonly Loss[]): FaultFact[] {
    const faults = this.#facts.filter(isFault);
    if (isShrunk) return faults;
    const lastOfViolator = faults.findLast(({ targets }) => targets.some((target) => nodes.includes(target)));
    const relevanceOf = (fault: FaultFact): number => {
      const losses = this.#lives.filter(({ at }) => at.eventIndex === fault.at.eventIndex);
      const effects = [...this.#findHit(fault), ...losses].map((effect) => this.of(effect));
      const stopsViolator = fault === lastOfViolator && losses.length > 0;
      const causesLoss = lost.some(({ connection }) => fault.broken?.includes(connection));
      return Math.max(causesLoss ? 1 : 0, stopsViolator ? RELATED : 0, ...effects);
    };
    const ranked = faults
      .map((fault) => ({ fault, relevance: relevanceOf(fault) }))
      .sort((a, b) => b.relevance - a.relevance || b.fault.at.order - a.fault.at.order);
    const related = ranked.filter(({ relevance }) => relevance >= RELATED).slice(0, MAX_FAULTS);
    // A fault may matter without touching a call, as a clock step does.
    const guesses = faults.length <= MAX_GUESSES ? ranked : ranked.filter(({ relevance }) => relevance > 0);
    const best = related.length > 0 && faults.length > 1 ? related : guesses.slice(0, MAX_GUESSES);
    const lasting = ranked.filter(({ fault }) => this.#blocksRelatedCall(fault));
    return [...new Set([...best, ...lasting])].slice(0, MAX_FAULTS).map(({ fault }) => fault);
  }

  /** Whether a related call to a node of the fault starts while it lasts, and fails without arriving. */
  #blocksRelatedCall({ at, fault, targets }: FaultFact): boolean {
    const until = fault.type === 'planned' && 'until' in fault.plan ? (fault.plan.until ?? 0) : 0;
    return this.#calls.some((fact) => {
      const isDuring = fact.at.order > at.order && fact.at.atMicros < until;
      const isBlocked = hasFailed(fact) && fact.call.fault === undefined && fact.arrival === undefined;
      return isDuring && isBlocked && targets.includes(fact.call.target) && this.of(fact) >= RELATED;
    });
  }

  /**
   * Returns the call at which a fault aims, the calls of its nodes that are in progress if it stops them, and the best
   * call that gets no reply on a connection that it breaks.
   */
  #findHit({ at, node, fault, targets, broken = [] }: FaultFact): CallFact[] {
    const aimed = this.#calls.findLast(
      (fact) =>
        fact.node === node &&
        fact.at.eventIndex <= at.eventIndex &&
        fault.type === 'call-fault' &&
        fault.kind === fact.call.kind &&
        fact.call.fault !== undefined,
    );
    const interrupted = this.#calls.filter((fact) => {
      const { call, end, orphaned } = fact;
      const isInProgress = fact.at.order < at.order && ((end ?? orphaned)?.eventIndex ?? Infinity) >= at.eventIndex;
      const isTarget = targets.includes(call.target) || (node === '' && targets.includes(call.node));
      return isInProgress && isTarget && (end === undefined || call.end!.isFailed);
    });
    const ids = new Set(broken.flatMap(({ calls, lastRequest = [] }) => calls.concat(lastRequest)));
    const unanswered = this.#calls
      .filter((fact) => ids.has(fact.call.id) && (!fact.end || (hasFailed(fact) && fact.end.order > at.order)))
      .sort((a, b) => this.of(b) - this.of(a));
    return [...new Set([...(aimed ? [aimed] : []), ...interrupted.slice(-MAX_WAITING), ...unanswered.slice(0, 1)])];
  }

  /** Rates what the nodes of a fault do right before it, and how they go on. Returns their next calls that are slow. */
  #rateSurroundings(fault: FaultFact, hit: CallFact | undefined): CallFact[] {
    return fault.targets.flatMap((node) => {
      const own = this.#calls.filter(
        (fact) => fact !== hit && isNetworkCall(fact) && [fact.node, fact.call.target].includes(node),
      );
      const before = own.filter(({ at }) => at.order < fault.at.order).reverse();
      const after = own.filter(({ at }) => at.order > fault.at.order);
      for (const [place, fact] of before.slice(0, BEFORE_FAULT.length).entries())
        this.#raise(fact, BEFORE_FAULT[place]!);
      for (const [place, fact] of after.slice(0, AFTER_FAULT.length).entries()) this.#raise(fact, AFTER_FAULT[place]!);
      const lives = this.#lives.filter((life) => life.node === node && life.at.eventIndex >= fault.at.eventIndex);
      const restart = lives.findIndex(({ change }) => change.type === 'restart');
      for (const life of lives.slice(0, restart + 1)) this.#raise(life, 1);
      return after.slice(0, 1).filter((fact) => fact.node === node && isSlow(fact));
    });
  }

  /** Rates the last read of a request before each write to the same target, unless a transaction tells it. */
  #rateChecks(): void {
    const byId = new Map(this.#calls.map((fact) => [fact.call.id, fact]));
    const statements = new Map(
      this.#facts.flatMap((fact) => (fact.kind === 'statement' && fact.sentAs ? [[fact.sentAs.id, fact]] : [])),
    );
    const lastReads = new Map<string, CallFact>();
    for (const fact of this.#calls.filter(isNetworkCall)) {
      const parent = byId.get(fact.call.parent ?? '');
      if (parent === undefined) continue;
      const key = `${parent.call.id} ${fact.call.target}`;
      const read = lastReads.get(key);
      if (fact.call.isRead === true) lastReads.set(key, fact);
      else if (read !== undefined) {
        const statement = statements.get(read.call.id);
        if (statement !== undefined && transactionsOf(statement.step).length > 0) continue;
        this.#raise(statement ?? read, Math.min(1, this.of(parent)) * TO_CHECK);
      }
    }
  }

  #rateFamilies(): void {
    const byId = new Map(this.#calls.map((fact) => [fact.call.id, fact]));
    const pairs = this.#calls.filter(isNetworkCall).flatMap((child) => {
      const parent = byId.get(child.call.parent ?? '');
      return parent === undefined ? [] : [{ parent, child }];
    });
    for (const { parent, child } of pairs.toReversed()) this.#raise(parent, Math.min(1, this.of(child)) * TO_PARENT);
    for (const { parent, child } of pairs) this.#raise(child, Math.min(1, this.of(parent) * TO_CHILD));
    // The last output before an error often gives its reason.
    for (const { call, arrival, end } of this.#calls.filter((fact) => hasFailed(fact) && this.of(fact) >= ESSENTIAL)) {
      const isDuring = ({ at }: Fact): boolean => at.order >= (arrival?.order ?? Infinity) && at.order < end!.order;
      const output = this.#facts.findLast(
        (fact) => isNotableOutput(fact) && fact.node === call.target && isDuring(fact),
      );
      if (output !== undefined) this.#raise(output, ESSENTIAL);
    }
  }
}

/** Whether a crash has changed or removed a file that existed. */
function losesContentOf(life: LifeFact, name: string | undefined): boolean {
  return lostFilesOf(life).some(({ path, before }) => before !== null && nameOf(path) === name);
}

function hasFailed(fact: Fact): boolean {
  return isCall(fact) && fact.end !== undefined && fact.call.end!.isFailed;
}

function isRoutine(fact: Fact): boolean {
  return 'isRoutine' in fact && fact.isRoutine === true;
}

function isNotableOutput(fact: Fact): boolean {
  return fact.kind === 'output' && !isRoutine(fact);
}

function isSlow({ at, end }: CallFact): boolean {
  return end === undefined || end.atMicros - at.atMicros > SECOND / 2;
}
