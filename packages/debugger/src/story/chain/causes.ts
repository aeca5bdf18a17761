/** The edges of a story: for each fact, the facts from which it follows. */
import type { RunCall } from '../../model/run-activity.ts';
import { queriedNamesOf, startOfRace, transactionsNamedBy, transactionsOf } from '../../model/trace-facts.ts';
import { nameOf } from '../../rendering/file-text.ts';
import { isSameValue } from '../../rendering/short-texts.ts';
import { isRead, isWrite, listChanges, tablesOf, touchSameData } from '../facts/accesses.ts';
import {
  callOf,
  hasFailed,
  hasMetTrouble,
  isCall,
  isFault,
  isFileCall,
  isLife,
  isNetworkCall,
  isUncaught,
  lostFilesOf,
  toTrail,
  transactionOf,
  type CallFact,
  type Fact,
  type FactsOfRun,
  type LifeFact,
  type Series,
  type StatementFact,
  type StepFact,
  type Trail,
} from '../facts/facts.ts';
import { groupRepeats, patternOf } from '../facts/repeats.ts';
import { familyOf, FaultEffects, untilOf } from '../facts/fault-effects.ts';
import type { Steps } from '../facts/steps.ts';
import { carries, findReportedValues } from '../facts/values.ts';

/** Of a longer transaction, only some statements are causes of the others. */
const SHORT_TRANSACTION = 12;
const MAX_RESTARTS = 3;

export class Causes {
  /** The facts that a story can tell, in order. */
  readonly facts: readonly Fact[];
  /** The values that the violation reports. */
  readonly values: readonly string[];
  readonly effects: FaultEffects;
  /** Undefined for a draft, which records no states. */
  readonly steps: Steps | undefined;
  readonly blackBoxes: readonly string[];
  readonly #calls: ReadonlyMap<string, CallFact>;
  readonly #parents: ReadonlyMap<string, CallFact>;
  readonly #transactions = new Map<string | undefined, StatementFact[]>();
  readonly #checked: readonly string[];

  constructor(run: FactsOfRun, steps: Steps | undefined) {
    const { facts, violation } = run;
    this.steps = steps;
    this.blackBoxes = run.blackBoxes;
    this.values = findReportedValues(violation, run.nodeNames);
    this.effects = new FaultEffects(run, steps?.listStops());
    this.#calls = new Map(facts.filter(isCall).map((fact) => [fact.call.id, fact]));
    this.#parents = findParents(this.#calls);
    this.#checked = queriedNamesOf(violation);
    for (const fact of facts)
      if (fact.kind === 'statement' && transactionOf(fact) !== undefined)
        this.#transactions.set(transactionOf(fact), [...this.transactionWith(fact), fact]);
    // Facts before the race of a violation do not explain it. Nor does a third transaction without its values.
    const racing = transactionsNamedBy(violation);
    const isBystander = (transaction: Series): boolean =>
      racing.length > 1 && !transaction.some((step) => racing.includes(transactionOf(step)!) || this.#hasValue(step));
    const bystanders = new Set<Fact>([...this.#transactions.values()].filter(isBystander).flat());
    const startMicros = startOfRace(violation) ?? 0;
    this.facts = withoutExecuted(facts).filter((fact) => fact.at.atMicros >= startMicros && !bystanders.has(fact));
  }

  /** Whether a node's own calls explain what it does. A black box's don't, and a protocol's steps say more. */
  isExplainedByCalls(node: string): boolean {
    return !this.blackBoxes.includes(node) && this.steps?.isFullyTold(node) !== true;
  }

  /** Returns the fact that tells a call, if there is one. It may be its statement. */
  toldAs(call: RunCall | undefined): Fact[] {
    return call === undefined ? [] : this.facts.filter((fact) => callOf(fact) === call).slice(-1);
  }

  /** Returns the request for which a call or a statement is made. */
  requestOf(fact: Fact): CallFact | undefined {
    return this.#parents.get(callOf(fact)?.id ?? '');
  }

  /** Returns the steps of the explicit transaction of a fact. */
  transactionWith(fact: Fact): readonly StatementFact[] {
    return this.#transactions.get(transactionOf(fact)) ?? [];
  }

  /** Returns the facts that come with this one: its faults with their ends, and both ends of its transaction. */
  partsOf(fact: Fact): Fact[] {
    const parts = fact.kind === 'step' ? this.#partsOfStep(fact) : this.#partsOfOther(fact);
    return [...parts, ...[fact, ...parts].filter(isLife).flatMap((life) => this.#lastOutputOf(life))];
  }

  /** Whether a fact needs no line. A fault says when a node stops and returns, and only a service needs more detail. */
  isSilent(fact: Fact): boolean {
    const showsState = this.steps?.showsState(fact.node) === true;
    if (fact.kind === 'step') return fact.isSilent || !showsState;
    const isImplied =
      isRestart(fact) ||
      (showsState && isLife(fact) && fact.change.type === 'exit' && this.isExplainedByCalls(fact.node));
    return isImplied && (showsState || !this.isExplainedByCalls(fact.node));
  }

  /** Returns the call that a fault hits, and the restarts after it that change a state machine's state. */
  effectsOf(fault: Fact): Trail[] {
    const outages = this.effects.outages.filter(({ facts }) => facts.includes(fault));
    const boots = outages.flatMap(({ node, to }) => this.steps?.in(to, node) ?? []);
    const changing = boots.filter(
      ({ event, change }) => event.accesses !== undefined && !isSameValue(change.before, change.after),
    );
    return [
      ...this.of(fault),
      ...changing.slice(0, MAX_RESTARTS).map((boot) => ({ facts: [boot], distance: 1, origin: boot.at.eventIndex })),
    ];
  }

  #partsOfStep(step: StepFact): Fact[] {
    const { node, at, change } = step;
    const outage = this.effects.outages.findLast((each) => each.node === node && each.to === at.eventIndex);
    const ofOutage = change.hasBooted ? (outage?.facts ?? []) : [];
    return [
      ...ofOutage,
      ...ofOutage.flatMap((fact) => this.steps!.writersOf(fact)),
      ...this.effects.targeting(node, at.eventIndex),
      ...this.steps!.lossesOf(step).flatMap((message) => this.effects.causeOfLoss(message)),
    ];
  }

  /** Returns how the last output of a failing program begins and ends. An uncaught error is a fact of its own. */
  #lastOutputOf({ node, at, change }: LifeFact): Fact[] {
    if (change.type !== 'own-exit' || change.code === 0 || change.isUncaught) return [];
    const output = this.lifeOf(node, at.order).filter((fact) => fact.node === node && isRemark(fact));
    const last = output.filter((line) => line.at.eventIndex === output[0]!.at.eventIndex);
    return [...last.slice(0, 1), ...last.slice(-1)];
  }

  #partsOfOther(fact: Fact): Fact[] {
    const call = this.#calls.get(callOf(fact)?.id ?? '');
    const steps = this.transactionWith(fact);
    const outages = this.effects.outages.filter(({ facts }) => facts.includes(fact));
    return [
      ...(call === undefined ? [] : this.effects.metBy(call)),
      ...steps.slice(0, 1),
      ...steps.slice(-1),
      ...outages.slice(0, fact.kind === 'fault' ? Infinity : 1).flatMap(({ facts }) => facts),
    ];
  }

  of(fact: Fact): Trail[] {
    if (fact.kind !== 'step') return this.#ofOther(fact).map(toTrail);
    const ofState = this.steps!.causesOf(fact);
    if (this.isSilent(fact) || !this.steps!.isProcess(fact.node)) return ofState;
    if (this.steps!.isClient(fact.node) && this.blackBoxes.length > 0)
      return [...this.#fateOf(fact), ...this.blackBoxes.flatMap((node) => this.#pastOf(node, Infinity))].map(toTrail);
    const calls = this.isExplainedByCalls(fact.node) ? this.#callsIn(fact) : [];
    return [
      ...ofState,
      { facts: calls, distance: 0 },
      toTrail(this.effects.targeting(fact.node, 0, fact.at.eventIndex)),
    ];
  }

  #ofOther(fact: Exclude<Fact, StepFact>): Series[] {
    switch (fact.kind) {
      case 'call':
        return [...this.#ofRequest(fact), ...this.#ofAccess(fact)];
      case 'statement':
        return [...this.#ofStatement(fact), ...this.#ofAccess(fact)];
      case 'life':
        return this.#ofLife(fact);
      case 'fault':
        // The sentence of the fault names a file call itself.
        return [
          this.toldAs(this.effects.targetedCalls.get(fact)?.call).filter(
            (target) => !isFileCall(target) && this.isExplainedByCalls(fact.node),
          ),
        ];
      default:
        if (!this.isExplainedByCalls(fact.node)) return [this.#linesIn(fact)];
        return [this.#triggersOf(fact), ...(isUncaught(fact) ? this.memoryOf(fact.node, fact.at.order) : [])];
    }
  }

  /** Returns the history of a node's memory: its steps, output, calls, clock and start, and the requests to it. */
  memoryOf(node: string, order = Infinity): Series[] {
    if (!this.isExplainedByCalls(node)) return this.#pastOf(node, order);
    const requests = this.lifeOf(node, order).filter((fact) => isNetworkCall(fact) && fact.call.target === node);
    const isOfClock = (fact: Fact): boolean =>
      isFault(fact) && familyOf(fact) === 'clocks' && (fact.targets.length === 0 || fact.targets.includes(node));
    return [
      ...(this.steps?.showsState(node) ? this.steps.memoryOf(node, order) : []),
      ...this.#workOf(node, order),
      requests.filter((fact) => callOf(fact)!.fault !== undefined),
      requests.filter(isWrite),
      this.#before(order).filter(isOfClock),
    ];
  }

  /** Returns a node's last steps. Of a black box that shows none, only its faults and unusual log lines are known. */
  #pastOf(node: string, order: number): Series[] {
    if (this.steps?.isFullyTold(node)) return this.steps.memoryOf(node, order);
    const earlier = this.#before(order);
    return [earlier.filter((fact) => isDisruptionOf(node, fact)), listNews(node, earlier)];
  }

  /** Any black box may have stored a write, or missed it. Returns what happens to each from then on. */
  #fateOf({ at }: Fact): Series[] {
    const later = this.facts.filter((fact) => (isFault(fact) ? untilOf(fact) > at.atMicros : fact.at.order > at.order));
    return this.blackBoxes.flatMap((node) => [
      later.filter((fact) => isDisruptionOf(node, fact)),
      this.steps?.isFullyTold(node) ? [] : listNews(node, later),
    ]);
  }

  /** Returns the facts of all nodes since the last restart of this one, the nearest first. */
  lifeOf(node: string, order = Infinity): Fact[] {
    const earlier = this.#before(order);
    const restart = earlier.findIndex((fact) => fact.node === node && isRestart(fact));
    // The event of a restart has the first steps of the process.
    return earlier.filter(({ at }) => at.eventIndex >= (earlier[restart]?.at.eventIndex ?? 0));
  }

  #workOf(node: string, order: number): Series[] {
    const life = this.lifeOf(node, order);
    const calls = life.filter((fact) => callOf(fact)?.node === node && !isFileCall(fact) && !isBackground(fact));
    return [
      life.filter((fact) => fact.node === node && isRemark(fact)),
      calls.filter(hasMetTrouble),
      calls.filter((fact) => callOf(fact)!.isPushed === true && this.#hasValue(fact)),
      calls,
      this.effects.outages.findLast((outage) => outage.node === node && outage.from < order)?.facts.slice(-1) ?? [],
    ];
  }

  /** A reply follows from the calls of its handler. Without any, it follows from the memory of its node. */
  #ofRequest(fact: CallFact): Series[] {
    const { call, arrival, end } = fact;
    if (isFileCall(fact)) return [];
    if (call.end?.outcome === 'ECONNREFUSED' && this.effects.metBy(fact).length === 0)
      return this.memoryOf(call.target, fact.at.order);
    if (!this.isExplainedByCalls(call.target))
      return isWrite(fact) && !hasFailed(fact) ? this.#fateOf(fact) : this.#pastOf(call.target, (end ?? fact.at).order);
    if (arrival === undefined) return [];
    if (call.replies === 'unknown') {
      // Nothing says which request these bytes reply to.
      const earlier = this.lifeOf(call.node, fact.at.order).filter(
        (each) => callOf(each)?.node === call.node && callOf(each)!.target === call.target,
      );
      return [earlier.slice(0, 1), earlier.filter(hasMetTrouble)];
    }
    const isAnswered = end !== undefined && call.end!.statusCode !== undefined;
    const calls = this.#before(Infinity)
      .filter((each) => this.requestOf(each) === fact && !isBackground(each))
      .filter((each) => !isFileCall(each) || isRead(each) || (isAnswered && hasFailed(each)));
    const trails = [calls.filter(hasFailed), calls.filter(isWrite), calls.filter((each) => !isWrite(each))];
    if (!isAnswered) return trails;
    const isOutput = (each: Fact): boolean =>
      each.node === call.target && each.at.order >= arrival.order && isRemark(each);
    if (hasFailed(fact)) trails.push(this.#before(end.order).filter(isOutput).slice(0, 1));
    if (calls.length > 0 || !(hasFailed(fact) || isRead(fact))) return trails;
    // The writes of its path explain a read better than all other requests.
    if (isRead(fact) && this.#writesBefore(fact).length > 0) return this.#workOf(call.target, arrival.order);
    return [...trails, ...this.memoryOf(call.target, arrival.order)];
  }

  /**
   * A call follows from its request. A read follows from the last writes of its data, and a write from the reads of its
   * caller at the same server. The next outage of that server may undo the write.
   */
  #ofAccess(fact: CallFact | StatementFact): Series[] {
    const request = this.requestOf(fact);
    const trails: Series[] = [request ? [request] : []];
    if (isRead(fact)) {
      const writes = this.#writesBefore(fact);
      return [writes, writes.filter(hasMetTrouble), ...trails];
    }
    if (!isWrite(fact) || transactionOf(fact) !== undefined) return trails;
    const { node, target } = callOf(fact) ?? {};
    const reads = this.#before(fact.at.order).filter(
      (each) =>
        isRead(each) &&
        this.requestOf(each) === request &&
        callOf(each)?.node === node &&
        callOf(each)?.target === target,
    );
    const outage = this.effects.outages.find((each) => each.node === target && each.from >= fact.at.eventIndex);
    return [reads.slice(0, request ? Infinity : 1), ...trails, outage?.facts.slice(0, 1) ?? []];
  }

  #writesBefore(read: Fact): Fact[] {
    const earlier = this.#before(isCall(read) ? (read.end ?? read.at).order : read.at.order);
    if (!isCall(read) || read.call.file === undefined) {
      const writes = earlier.filter((each) => isWrite(each) && touchSameData(read, each));
      // Of a list, only the items of the violation matter.
      const ofValues = writes.filter((write) => this.#hasValue(write));
      return ofValues.length > 0 ? ofValues : writes;
    }
    const { path } = read.call.file;
    const changes = new Set<Fact>(listChanges(this.facts, read.node, path));
    const isLoss = (each: Fact): boolean =>
      each.kind === 'life' && each.node === read.node && lostFilesOf(each).some((file) => nameOf(file.path) === path);
    return earlier.filter((each) => changes.has(each) || isLoss(each));
  }

  /**
   * A statement follows from the holders of its lock, and from its transaction. Of a long one, only the statements
   * count that wait or fail, or that touch a table of the check or a row of a concurrent transaction.
   */
  #ofStatement(fact: StatementFact): Series[] {
    const holders = transactionsOf(fact.step).flatMap((key) => this.#transactions.get(key)?.slice(-1) ?? []);
    const steps = this.transactionWith(fact);
    if (steps.length <= SHORT_TRANSACTION) return [...steps, ...holders].map((step) => [step]);
    const first = steps[0]!.at.order;
    const last = steps.at(-1)!.at.order;
    const concurrent = [...this.#transactions.values()]
      .filter((other) => other !== steps && other[0]!.at.order < last && other.at(-1)!.at.order > first)
      .flat();
    const counting = steps.filter(
      (each) =>
        each.step.type !== 'statement' ||
        hasFailed(each) ||
        tablesOf(each).some(({ table }) => this.#checked.includes(table)) ||
        concurrent.some((other) => touchSameData(each, other)),
    );
    // Of equal statements, the last one stands for all.
    const distinct = new Map(counting.map((step) => [patternOf(step), step]));
    return [...distinct.values(), ...holders].toReversed().map((step) => [step]);
  }

  /** A loss follows from the last changes of its files. An exit follows from what its node was doing. */
  #ofLife(fact: LifeFact): Series[] {
    const { node, at, change } = fact;
    const earlier = this.#before(at.order);
    if (change.type === 'restart') return [this.#linesIn(fact)];
    if (change.type !== 'own-exit')
      return lostFilesOf(fact)
        .slice(0, 1)
        .map(({ path }) => listChanges(earlier, node, nameOf(path)));
    const request = this.#calls.get(change.request ?? '');
    const errors = this.facts.filter((each) => each.at.eventIndex === at.eventIndex && isUncaught(each));
    return [errors, request ? [request] : [], this.#triggersOf(fact)];
  }

  /** Returns the calls that reach a node or end there in the event of a fact, or else its last failed call. */
  #triggersOf(fact: Fact): Fact[] {
    const triggers = this.#callsIn(fact);
    if (triggers.length > 0) return triggers;
    const earlier = this.#before(fact.at.eventIndex + 1);
    return earlier.filter((each) => isNetworkCall(each) && each.node === fact.node && hasFailed(each)).slice(0, 1);
  }

  /** Returns all that a black box logs in the event of a fact, such as what it has loaded at a restart. */
  #linesIn({ node, at }: Fact): Series {
    if (this.steps?.isFullyTold(node)) return [];
    return this.facts.filter((fact) => 'pattern' in fact && fact.node === node && fact.at.eventIndex === at.eventIndex);
  }

  #callsIn({ node, at }: Fact): Fact[] {
    const isNow = (moment?: { readonly eventIndex: number }): boolean => moment?.eventIndex === at.eventIndex;
    return this.#before(at.eventIndex + 1).filter((fact) => {
      const sent = this.#calls.get(callOf(fact)?.id ?? '');
      if (sent === undefined || (isFileCall(sent) && !isRead(sent))) return false;
      return (sent.node === node && isNow(sent.end)) || (sent.call.target === node && isNow(sent.arrival));
    });
  }

  #hasValue(fact: Fact): boolean {
    return this.values.some((value) => carries(fact, value));
  }

  /** Returns the facts before a moment, the nearest first. */
  #before(order: number): Fact[] {
    return this.facts.filter(({ at }) => at.order < order).reverse();
  }
}

/** A database tells its statements itself. The call of its client only remains if that gets no result. */
function withoutExecuted(facts: readonly Fact[]): Fact[] {
  const statements = facts.filter((fact) => fact.kind === 'statement');
  const databases = new Set(statements.map(({ node }) => node));
  const executed = new Map(statements.map((fact) => [`${fact.sentAs?.start.eventIndex} ${fact.sentAs?.batch}`, fact]));
  return facts.filter((fact) => {
    if (!isCall(fact) || !databases.has(fact.call.target)) return true;
    const statement = executed.get(`${fact.at.eventIndex} ${fact.call.batch}`);
    return statement === undefined ? hasFailed(fact) || !fact.end : hasFailed(fact) && !hasFailed(statement);
  });
}

/** Whether a fact is a note of barksim, or output that is no routine log record. */
export function isRemark(fact: Fact): boolean {
  return (fact.kind === 'output' || fact.kind === 'note') && fact.isRoutine !== true;
}

function isRestart(fact: Fact): boolean {
  return isLife(fact) && fact.change.type === 'restart';
}

/** Whether a fault stops a node or splits the network. */
function isDisruptionOf(node: string, fact: Fact): boolean {
  if (!isFault(fact)) return false;
  return familyOf(fact) === 'partitions' || (familyOf(fact) === 'processes' && fact.targets.includes(node));
}

/** Returns a node's unusual log lines, one of each kind. */
function listNews(node: string, facts: Series): Series {
  const lines = facts.filter((fact) => fact.node === node && isRemark(fact));
  const repeats = groupRepeats(lines);
  return lines.filter((line) => line === repeats.get(line)![0]);
}

/** Whether a call only sets up a connection, or waits for data. */
function isBackground(fact: Fact): boolean {
  return isCall(fact) && !hasFailed(fact) && (fact.isIdle || fact.call.isHandshake === true);
}

/** Returns the request of each call, by id. A call of unknown origin belongs to the newest open one of its node. */
function findParents(calls: ReadonlyMap<string, CallFact>): Map<string, CallFact> {
  const parents = new Map<string, CallFact>();
  let open: CallFact[] = [];
  for (const fact of calls.values()) {
    const { at, call } = fact;
    open = open.filter(({ end, orphaned }) => ((end ?? orphaned)?.order ?? Infinity) > at.order);
    const isHandled = ({ arrival, call: { target } }: CallFact): boolean =>
      target === call.node && arrival !== undefined && arrival.order < at.order;
    const parent = call.place || call.parent ? calls.get(call.parent ?? '') : open.findLast(isHandled);
    if (parent !== undefined) parents.set(call.id, parent);
    if (call.replies === 'status') open.push(fact);
  }
  return parents;
}
