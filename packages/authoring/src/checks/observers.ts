/** The check `observer`, and the one observer that the engine gets. A mistake in one could let a scenario pass untested. */
import {
  addCounts,
  checkName,
  ContractError,
  HARMS,
  ScenarioError,
  type Harms,
  type NodeId,
  type Observer,
  type Plan,
  type Reporter,
  type WorldView,
} from '@barksim/sim-core';
import { defineCheck, type Check, type Locate } from './check.ts';

/** Creates the observer of a run. `plan` has the settings and the faults. */
export type CreateObserver<Settings = any> = (view: WorldView, report: Reporter, plan: Plan<Settings>) => Observer;

/**
 * Returns a check that creates an observer for each run. An observer sees sent messages and disks, keeps a state of its
 * own, and reports any number of properties. It is the fastest kind of check.
 *
 * `harms` names the properties whose violation is harm. With `--only-harm`, the observer then runs on after it has
 * reported other ones. If it throws then, the run is inconclusive.
 *
 * @example
 * import { observer } from 'barksim';
 *
 * const noEcho = observer((view, report) => ({
 *   onSend(from, to) {
 *     if (from === to) report.violation('no echo', 'no message to oneself', `${view.nameOf(from)} sends one`, [from]);
 *   },
 *   afterEvent() {},
 *   save() {},
 *   load() {},
 * }));
 */
export function observer<Settings = any>(create: CreateObserver<Settings>, harms: Harms = {}): Check<any, Settings> {
  return defineCheck(() => {
    if (typeof create !== 'function')
      throw new ContractError('invalid argument of observer(): expected a function, such as (view, report) => ({ … })');
    return {
      needsEvents: true,
      needsWholeRun: true,
      harms: checkHarms(harms),
      observe: (view, report, { plan }) => checkObserver(create(view, report, plan)),
    };
  });
}

/** Throws ContractError if a kind of harm is unknown. */
export function checkHarms(harms: Harms): Harms {
  for (const [name, harm] of Object.entries(harms))
    checkName(`${harm}`, Object.keys(HARMS), `harm '${harm}' of '${name}'`);
  return harms;
}

/** The `afterEvent` of an observer that has nothing to do then. */
export function ignoreEvent(): void {}

const REQUIRED = ['afterEvent', 'save', 'load'] as const;
const HOOKS = ['afterEvent', 'afterAbort', 'onSend', 'onBoot', 'atTheEnd'] as const;
/** Each run creates its observers again. */
const checkedPrototypes = new WeakSet<object>();

/** Throws ContractError if a method is missing, misspelled or asynchronous. */
function checkObserver(created: Observer): Observer {
  const missing = REQUIRED.find((method) => typeof created?.[method] !== 'function');
  if (missing !== undefined)
    throw new ContractError(`an observer has no method ${missing}(): expected at least ${REQUIRED.join(', ')}`);
  const prototype = Object.getPrototypeOf(created) ?? Object.prototype;
  const owners = checkedPrototypes.has(prototype) ? [created] : [created, prototype];
  const names = owners.flatMap((each) => Object.getOwnPropertyNames(each));
  for (const name of names.filter((each) => /^(on|after|at(The)?End$)/i.test(each))) {
    const method: unknown = created[name as keyof Observer];
    if (typeof method !== 'function') continue;
    checkName(name, HOOKS, `method ${name}() of an observer`);
    if (method.constructor.name === 'AsyncFunction')
      throw new ContractError(`${name}() of an observer is async, but nothing waits for it: expected no async`);
  }
  checkedPrototypes.add(prototype);
  return created;
}

/** Returns a reporter that throws ScenarioError if a violation could not be shown. */
export function checkingReporter(report: Reporter, { nodeCount }: WorldView, locate: Locate): Reporter {
  return {
    ...report,
    violation(property, expected, seen, nodes, events) {
      const hasIds = Array.isArray(nodes) && nodes.every((node) => Number.isInteger(node) && node < nodeCount);
      if (hasIds && [property, expected, seen].every((text) => typeof text === 'string'))
        return report.violation(property, expected, seen, nodes, events);
      const usage = 'expected violation(property, expected, seen, nodes), with three texts and a list of node ids';
      throw new ScenarioError(`an observer reports an invalid violation: ${usage}`, locate());
    },
  };
}

/** The engine calls one observer. The result calls all of these, in order. */
export function combineObservers([first = NO_OBSERVER, ...others]: readonly Observer[]): Observer {
  const second = others.length > 1 ? combineObservers(others) : (others[0] ?? NO_OBSERVER);
  // Messages cost less if no observer sees them.
  const seesMessages = first.onSend !== undefined || second.onSend !== undefined;
  return seesMessages ? new MessageObserverPair(first, second) : new ObserverPair(first, second);
}

const NO_OBSERVER: Observer = { afterEvent: ignoreEvent, save() {}, load() {} };

/** V8 can inline these calls, but not those in a loop over a list. */
class ObserverPair implements Observer {
  readonly first: Observer;
  readonly second: Observer;

  constructor(first: Observer, second: Observer) {
    this.first = first;
    this.second = second;
  }

  afterEvent(node: NodeId): void {
    refuseText(this.first.afterEvent(node));
    refuseText(this.second.afterEvent(node));
  }

  afterAbort(node: NodeId): void {
    refuseText(this.first.afterAbort?.(node));
    refuseText(this.second.afterAbort?.(node));
  }

  onBoot(node: NodeId): void {
    refuseText(this.first.onBoot?.(node));
    refuseText(this.second.onBoot?.(node));
  }

  atTheEnd(): void {
    refuseText(this.first.atTheEnd?.());
    refuseText(this.second.atTheEnd?.());
  }

  countChecks(): Readonly<Record<string, number>> {
    const [first, second] = [this.first.countChecks?.(), this.second.countChecks?.()];
    return first && second ? addCounts(first, second) : (first ?? second ?? {});
  }

  save(): unknown {
    return [this.first.save(), this.second.save()];
  }

  load([first, second]: readonly unknown[]): void {
    this.first.load(first);
    this.second.load(second);
  }
}

class MessageObserverPair extends ObserverPair {
  onSend(from: NodeId, to: NodeId, message: unknown): void {
    refuseText(this.first.onSend?.(from, to, message));
    refuseText(this.second.onSend?.(from, to, message));
  }
}

/** The condition of `always` reports in this way, so the mistake is likely. */
function refuseText(result: unknown): void {
  if (typeof result === 'string') throw textError(result);
}

function textError(text: string): ScenarioError {
  return new ScenarioError(`an observer returns the text '${text}': expected a call of report.violation()`, undefined);
}
