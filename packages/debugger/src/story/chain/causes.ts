/** The causal graph that explains a violation. It links each call, fault, log line and state change to its causes. */
import { addToGroup } from '@barksim/checkers/internal';
import type { RunCall } from '../../model/run-activity.ts';
import { queriedNamesOf, startOfRace, transactionsNamedBy, transactionsOf } from '../../model/trace-facts.ts';
import { nameOf } from '../../rendering/file-text.ts';
import { isSameValue } from '../../rendering/short-texts.ts';
import { isRead, isWrite, listChanges, tablesOf, touchSameData } from '../facts/accesses.ts';
import {
  callOf,
  hasFailed,
  isFailedOrHit,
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
import { carries } from '../facts/values.ts';

/** Up to this length, all of a transaction's statements count as causes. See `#ofStatement` for longer ones. */
const SHORT_TRANSACTION = 12;
const MAX_RESTARTS = 3;

export class Causes {
  /** The calls, faults, exits and log lines that the story can choose from, in chronological order. */
  readonly facts: readonly Fact[];
  readonly effects: FaultEffects;
  readonly #run: FactsOfRun;
  readonly #steps: Steps;
  readonly #calls: ReadonlyMap<string, CallFact>;
  readonly #parents: ReadonlyMap<string, CallFact>;
  readonly #transactions = new Map<string | undefined, StatementFact[]>();
  readonly #checked: readonly string[];

  constructor(run: FactsOfRun) {
    const { facts, violation, steps } = run;
    this.#run = run;
    this.#steps = steps;
    this.effects = new FaultEffects(run);
    this.#calls = new Map(facts.filter(isCall).map((fact) => [fact.call.id, fact]));
    this.#parents = findParents(this.#calls);
    this.#checked = queriedNamesOf(violation);
    for (const fact of facts)
      if (fact.kind === 'statement' && transactionOf(fact) !== undefined)
        addToGroup(this.#transactions, transactionOf(fact), fact);
    // Ignore facts from before the reported race, and other transactions that don't involve the reported values.
    const racing = transactionsNamedBy(violation);
    const isBystander = (transaction: Series): boolean =>
      racing.length > 1 && !transaction.some((step) => racing.includes(transactionOf(step)!) || this.#hasValue(step));
    const bystanders = new Set<Fact>([...this.#transactions.values()].filter(isBystander).flat());
    const startMicros = startOfRace(violation) ?? 0;
    this.facts = withoutExecuted(facts).filter((fact) => fact.at.atMicros >= startMicros && !bystanders.has(fact));
  }

  /**
   * Whether to explain a node's behavior through its calls. False if barksim can't inspect its code, or if its state
   * changes already describe it fully.
   */
  isExplainedByCalls(node: string): boolean {
    return !this.#run.blackBoxes.includes(node) && !this.#steps.hasAllSteps(node);
  }

  /** Returns the entry in `facts` for a call, if any. For a SQL call, this can be the statement that the server ran. */
  factFor(call: RunCall | undefined): Fact[] {
    return call === undefined ? [] : this.facts.filter((fact) => callOf(fact) === call).slice(-1);
  }

  /** Returns the request that was being handled when a call or statement was issued. */
  requestOf(fact: Fact): CallFact | undefined {
    return this.#parents.get(callOf(fact)?.id ?? '');
  }

  /** If `fact` is a statement in an explicit transaction, returns all of that transaction's statements. */
  transactionWith(fact: Fact): readonly StatementFact[] {
    return this.#transactions.get(transactionOf(fact)) ?? [];
  }

  /** Returns the context to show with `fact`: related faults and outages, and its transaction's start and end. */
  partsOf(fact: Fact): Fact[] {
    const parts = fact.kind === 'step' ? this.#partsOfStep(fact) : this.#partsOfOther(fact);
    return [...parts, ...[fact, ...parts].filter(isLife).flatMap((life) => this.#lastOutputOf(life))];
  }

  /**
   * Whether to leave `fact` out of the story's text. For example, restarts are only shown for services, because for
   * other nodes the fault's description implies them.
   */
  isSilent(fact: Fact): boolean {
    const showsState = this.#steps.showsState(fact.node);
    if (fact.kind === 'step') return fact.isSilent || !showsState;
    const isImplied =
      isRestart(fact) ||
      (showsState && isLife(fact) && fact.change.type === 'exit' && this.isExplainedByCalls(fact.node));
    return isImplied && (showsState || !this.isExplainedByCalls(fact.node));
  }

  /** Returns the call that a fault hit, and any resulting restarts that changed a state machine's state. */
  effectsOf(fault: Fact): Trail[] {
    const outages = this.effects.outages.filter(({ facts }) => facts.includes(fault));
    const boots = outages.flatMap(({ node, to }) => this.#steps.in(to, node));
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
      ...ofOutage.flatMap((fact) => this.#steps.writersOf(fact)),
      ...this.effects.targeting(node, at.eventIndex),
      ...[...this.#steps.lastHeardBy(step)].flatMap(([peer, since]) => this.effects.silencing(peer, since, step)),
      ...this.#steps.lossesOf(step).flatMap((message) => this.effects.causeOfLoss(message)),
    ];
  }

  /** If a program chose to exit with an error code, returns the first and last lines of its final output. */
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
      ...(call === undefined ? [] : this.effects.affecting(call)),
      ...steps.slice(0, 1),
      ...steps.slice(-1),
      ...outages.slice(0, fact.kind === 'fault' ? Infinity : 1).flatMap(({ facts }) => facts),
    ];
  }

  of(fact: Fact): Trail[] {
    if (fact.kind !== 'step') return this.#ofOther(fact).map(toTrail);
    const ofState = this.#steps.causesOf(fact);
    if (this.isSilent(fact) || !this.#steps.isProcess(fact.node)) return ofState;
    if (this.#steps.isClient(fact.node) && this.#run.blackBoxes.length > 0)
      return [...this.#fateOf(fact), ...this.#run.blackBoxes.flatMap((node) => this.#pastOf(node, Infinity))].map(
        toTrail,
      );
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
        // Skip file operations, because the fault's own sentence already mentions them.
        return [
          this.factFor(this.effects.targetedCalls.get(fact)?.call).filter(
            (target) => !isFileCall(target) && this.isExplainedByCalls(fact.node),
          ),
        ];
      default:
        if (!this.isExplainedByCalls(fact.node)) return [this.#linesIn(fact)];
        return [this.#triggersOf(fact), ...(isUncaught(fact) ? this.memoryOf(fact.node, fact.at.order) : [])];
    }
  }

  /** Returns possible causes of a node's in-memory state, such as its earlier calls, restarts and clock faults. */
  memoryOf(node: string, order = Infinity): Series[] {
    if (!this.isExplainedByCalls(node)) return this.#pastOf(node, order);
    const requests = this.lifeOf(node, order).filter((fact) => isNetworkCall(fact) && fact.call.target === node);
    const isOfClock = (fact: Fact): boolean =>
      isFault(fact) && familyOf(fact) === 'clocks' && (fact.targets.length === 0 || fact.targets.includes(node));
    return [
      ...(this.#steps.showsState(node) ? this.#steps.memoryOf(node, order) : []),
      ...this.#workOf(node, order),
      requests.filter((fact) => callOf(fact)!.fault !== undefined),
      requests.filter(isWrite),
      this.#before(order).filter(isOfClock),
    ];
  }

  /** Returns a node's latest state changes or, if its state isn't visible, its faults and unusual log lines. */
  #pastOf(node: string, order: number): Series[] {
    if (this.#steps.hasAllSteps(node)) return this.#steps.memoryOf(node, order);
    const earlier = this.#before(order);
    return [earlier.filter((fact) => isDisruptionOf(node, fact)), listUnusualLines(node, earlier)];
  }

  /** Returns each Linux server's faults and unusual log lines after a write, since any server could have lost it. */
  #fateOf({ at }: Fact): Series[] {
    const later = this.facts.filter((fact) => (isFault(fact) ? untilOf(fact) > at.atMicros : fact.at.order > at.order));
    return this.#run.blackBoxes.flatMap((node) => [
      later.filter((fact) => isDisruptionOf(node, fact)),
      this.#steps.hasAllSteps(node) ? [] : listUnusualLines(node, later),
    ]);
  }

  /** Returns everything that happened on any node since `node` last restarted, newest first. */
  lifeOf(node: string, order = Infinity): Fact[] {
    const earlier = this.#before(order);
    const restart = earlier.findIndex((fact) => fact.node === node && isRestart(fact));
    // Include the restart event itself, because the process starts running in it.
    return earlier.filter(({ at }) => at.eventIndex >= (earlier[restart]?.at.eventIndex ?? 0));
  }

  #workOf(node: string, order: number): Series[] {
    const life = this.lifeOf(node, order);
    const calls = life.filter((fact) => callOf(fact)?.node === node && !isFileCall(fact) && !isBackground(fact));
    return [
      life.filter((fact) => fact.node === node && isRemark(fact)),
      calls.filter(isFailedOrHit),
      calls.filter((fact) => callOf(fact)!.isPushed === true && this.#hasValue(fact)),
      calls,
      this.effects.outages.findLast((outage) => outage.node === node && outage.from < order)?.facts.slice(-1) ?? [],
    ];
  }

  /** Returns a reply's causes: the calls that its handler made or, if there were none, what the server did earlier. */
  #ofRequest(fact: CallFact): Series[] {
    const { call, arrival, end } = fact;
    if (isFileCall(fact)) return [];
    if (call.end?.outcome === 'ECONNREFUSED' && this.effects.affecting(fact).length === 0)
      return this.memoryOf(call.target, fact.at.order);
    if (!this.isExplainedByCalls(call.target))
      return isWrite(fact) && !hasFailed(fact) ? this.#fateOf(fact) : this.#pastOf(call.target, (end ?? fact.at).order);
    if (arrival === undefined) return [];
    if (call.replies === 'unknown') {
      // In an unknown protocol, these bytes could be the reply to an earlier request.
      const earlier = this.lifeOf(call.node, fact.at.order).filter(
        (each) => callOf(each)?.node === call.node && callOf(each)!.target === call.target,
      );
      return [earlier.slice(0, 1), earlier.filter(isFailedOrHit)];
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
    // Writes to the same path explain a read, so the server's other requests aren't needed.
    if (isRead(fact) && this.#writesBefore(fact).length > 0) return this.#workOf(call.target, arrival.order);
    return [...trails, ...this.memoryOf(call.target, arrival.order)];
  }

  /**
   * Returns the causes of a read or write. Both depend on the request being handled. A read also depends on earlier
   * writes to its data. A write also depends on the caller's reads from that server, and on any outage that could undo
   * it.
   */
  #ofAccess(fact: CallFact | StatementFact): Series[] {
    const request = this.requestOf(fact);
    const trails: Series[] = [request ? [request] : []];
    if (isRead(fact)) {
      const writes = this.#writesBefore(fact);
      return [writes, writes.filter(isFailedOrHit), ...trails];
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
      // When a whole list is read, only the items that the violation mentions matter.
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
   * Returns a statement's causes: the lock holders and the rest of its transaction. In a long transaction, it keeps
   * only the statements that wait, fail, touch a table that the failed check queried, or conflict with a concurrent
   * transaction.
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
    // Keep only the last of any identical statements.
    const distinct = new Map(counting.map((step) => [patternOf(step), step]));
    return [...distinct.values(), ...holders].toReversed().map((step) => [step]);
  }

  /** Returns the causes of lost data (the file's last changes) or of an exit (whatever the node was doing). */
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

  /** Returns the requests and replies that the node received in the same event, or else its last failed call. */
  #triggersOf(fact: Fact): Fact[] {
    const triggers = this.#callsIn(fact);
    if (triggers.length > 0) return triggers;
    const earlier = this.#before(fact.at.eventIndex + 1);
    return earlier.filter((each) => isNetworkCall(each) && each.node === fact.node && hasFailed(each)).slice(0, 1);
  }

  /** Returns everything that a Linux server logged in the same event, such as what it loaded after a restart. */
  #linesIn({ node, at }: Fact): Series {
    if (this.#steps.hasAllSteps(node)) return [];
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
    return this.#run.values.some((value) => carries(fact, value));
  }

  /** Returns the entries in `facts` that precede `order`, newest first. */
  #before(order: number): Fact[] {
    return this.facts.filter(({ at }) => at.order < order).reverse();
  }
}

/** Drops SQL calls that the database also reported as statements, unless the client never saw the result. */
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

/** Whether this is program output or a `note` line in the trace, other than a routine log record. */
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
function listUnusualLines(node: string, facts: Series): Series {
  const lines = facts.filter((fact) => fact.node === node && isRemark(fact));
  const repeats = groupRepeats(lines);
  return lines.filter((line) => line === repeats.get(line)![0]);
}

/** Whether a call only sets up a connection, or waits for data. */
function isBackground(fact: Fact): boolean {
  return isCall(fact) && !hasFailed(fact) && (fact.isIdle || fact.call.isHandshake === true);
}

/** Maps each call id to its parent request. If that is unknown, assumes the node's newest open request. */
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
