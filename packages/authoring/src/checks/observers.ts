/** The `observer` check. Also validates observers and combines them into the single observer that the engine calls. */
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

/** Creates the observer for a run. `plan` contains the run's settings and faults. */
export type CreateObserver<Settings = any> = (view: WorldView, report: Reporter, plan: Plan<Settings>) => Observer;

/**
 * Returns a check that creates an observer for each run. An observer can inspect sent messages and disks, keep its own
 * state, and report on any number of properties. It is the fastest kind of check.
 *
 * `harms` lists the properties whose violation causes user-visible harm, such as data loss. With `--only-harm`, the
 * observer keeps running after it reports any other violation. If it throws after that, the run is inconclusive.
 *
 * @example
 * import { observer } from 'barksim';
 *
 * const noEcho = observer((view, report) => ({
 *   onSend(from, to) {
 *     if (from === to) report.violation('no echo', 'no messages to self', `${view.nameOf(from)} sent one`, [from]);
 *   },
 *   afterEvent() {},
 *   save() {},
 *   load() {},
 * }));
 */
export function observer<Settings = any>(create: CreateObserver<Settings>, harms: Harms = {}): Check<any, Settings> {
  return defineCheck(() => {
    if (typeof create !== 'function')
      throw new ContractError('invalid argument to observer(): expected a function, such as (view, report) => ({ … })');
    return {
      needsEvents: true,
      needsWholeRun: true,
      harms: checkHarms(harms),
      observe: (view, report, { plan }) => checkObserver(create(view, report, plan)),
    };
  });
}

/** Throws ContractError unless each property maps to one of the kinds of user-visible damage in `HARMS`. */
export function checkHarms(harms: Harms): Harms {
  for (const [name, harm] of Object.entries(harms))
    checkName(`${harm}`, Object.keys(HARMS), `harm '${harm}' for '${name}'`);
  return harms;
}

export function ignoreEvent(): void {}

const REQUIRED = ['afterEvent', 'save', 'load'] as const;
const HOOKS = ['afterEvent', 'afterAbort', 'onSend', 'onBoot', 'atTheEnd'] as const;
/** Observers are recreated for every run, so each prototype is only validated once. */
const checkedPrototypes = new WeakSet<object>();

/** Throws ContractError if a method is missing, misspelled or asynchronous. */
function checkObserver(created: Observer): Observer {
  const missing = REQUIRED.find((method) => typeof created?.[method] !== 'function');
  if (missing !== undefined)
    throw new ContractError(`an observer has no ${missing}() method: expected at least ${REQUIRED.join(', ')}`);
  const prototype = Object.getPrototypeOf(created) ?? Object.prototype;
  const owners = checkedPrototypes.has(prototype) ? [created] : [created, prototype];
  const names = owners.flatMap((each) => Object.getOwnPropertyNames(each));
  for (const name of names.filter((each) => /^(on|after|at(The)?End$)/i.test(each))) {
    const method: unknown = created[name as keyof Observer];
    if (typeof method !== 'function') continue;
    checkName(name, HOOKS, `observer method ${name}()`);
    if (method.constructor.name === 'AsyncFunction')
      throw new ContractError(`an observer's ${name}() is async, but barksim doesn't await it: make it synchronous`);
  }
  checkedPrototypes.add(prototype);
  return created;
}

/** Wraps a reporter so that it throws ScenarioError if `violation()` is called with invalid arguments. */
export function checkingReporter(report: Reporter, { nodeCount }: WorldView, locate: Locate): Reporter {
  return {
    ...report,
    violation(property, expected, seen, nodes, events) {
      const hasIds = Array.isArray(nodes) && nodes.every((node) => Number.isInteger(node) && node < nodeCount);
      if (hasIds && [property, expected, seen].every((text) => typeof text === 'string'))
        return report.violation(property, expected, seen, nodes, events);
      const usage = 'expected violation(property, expected, seen, nodes), with three strings and a list of node ids';
      throw new ScenarioError(`an observer reported an invalid violation: ${usage}`, locate());
    },
  };
}

/** Returns a single observer that calls all the given observers in order. */
export function combineObservers([first = NO_OBSERVER, ...others]: readonly Observer[]): Observer {
  const second = others.length > 1 ? combineObservers(others) : (others[0] ?? NO_OBSERVER);
  // Sending is faster if there is no `onSend` hook.
  const seesMessages = first.onSend !== undefined || second.onSend !== undefined;
  return seesMessages ? new MessageObserverPair(first, second) : new ObserverPair(first, second);
}

export const NO_OBSERVER: Observer = { afterEvent: ignoreEvent, save() {}, load() {} };

/** Calls two observers. V8 can inline these calls, which it can't do in a loop over a list. */
class ObserverPair implements Observer {
  readonly first: Observer;
  readonly second: Observer;

  constructor(first: Observer, second: Observer) {
    this.first = first;
    this.second = second;
  }

  afterEvent(node: NodeId): void {
    rejectString(this.first.afterEvent(node));
    rejectString(this.second.afterEvent(node));
  }

  afterAbort(node: NodeId): void {
    rejectString(this.first.afterAbort?.(node));
    rejectString(this.second.afterAbort?.(node));
  }

  onBoot(node: NodeId): void {
    rejectString(this.first.onBoot?.(node));
    rejectString(this.second.onBoot?.(node));
  }

  atTheEnd(): void {
    rejectString(this.first.atTheEnd?.());
    rejectString(this.second.atTheEnd?.());
  }

  countChecks(): Readonly<Record<string, number>> {
    const first = this.first.countChecks?.();
    const second = this.second.countChecks?.();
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
    rejectString(this.first.onSend?.(from, to, message));
    rejectString(this.second.onSend?.(from, to, message));
  }
}

/** Catches a likely mistake: reporting a violation by returning a string, as an `always` condition would. */
function rejectString(result: unknown): void {
  if (typeof result === 'string') throw returnedStringError(result);
}

function returnedStringError(text: string): ScenarioError {
  return new ScenarioError(`an observer returned the string '${text}': call report.violation() instead`, undefined);
}
