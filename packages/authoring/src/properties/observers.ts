/** The options `observers` and `deadlines`. A mistake in them could let a scenario pass untested. */
import {
  checkMicros,
  checkName,
  checkOptionNames,
  ContractError,
  runCheck,
  ScenarioError,
  type CheckResult,
  type Deadline as EngineDeadline,
  type Observer,
  type OptionNames,
  type Reporter,
  type WorldView,
} from '@barksim/sim-core';

/** A condition that must hold at a given time, such as progress after all faults have ended. */
export interface Deadline extends Omit<EngineDeadline, 'check' | 'patience'> {
  /** Its result means the same as that of a check in `always`. */
  readonly check: (view: WorldView) => CheckResult;
}

type Locate = () => string | undefined;

const DEADLINE: OptionNames<Deadline> = { property: true, atMicros: true, expected: true, applies: true, check: true };

/** Throws ContractError if the deadline is invalid. */
export function readDeadline(deadline: Deadline, locate: Locate): EngineDeadline {
  checkOptionNames(deadline, DEADLINE, 'a deadline');
  const { property, atMicros, expected = property, check } = deadline;
  if (typeof property !== 'string' || typeof check !== 'function')
    throw new ContractError('invalid deadline: expected { property, atMicros, expected, check(view) }');
  checkMicros(atMicros, `atMicros of the deadline '${property}'`);
  return { ...deadline, expected, check: (view) => runCheck(property, () => check(view), locate) };
}

const REQUIRED = ['afterEvent', 'save', 'load'] as const;
const HOOKS = ['afterEvent', 'afterAbort', 'onSend', 'onBoot', 'atTheEnd'] as const;

/** Throws ContractError if a method is missing, misspelled or asynchronous. */
export function checkObserver(observer: Observer): Observer {
  const missing = REQUIRED.find((method) => typeof observer?.[method] !== 'function');
  if (missing !== undefined)
    throw new ContractError(`an observer has no method ${missing}(): expected at least ${REQUIRED.join(', ')}`);
  const names = [observer, Object.getPrototypeOf(observer) ?? {}].flatMap((each) => Object.getOwnPropertyNames(each));
  for (const name of names.filter((each) => /^(on|after|at(The)?End$)/i.test(each))) {
    const method: unknown = observer[name as keyof Observer];
    if (typeof method !== 'function') continue;
    checkName(name, HOOKS, `method ${name}() of an observer`);
    if (method.constructor.name === 'AsyncFunction')
      throw new ContractError(`${name}() of an observer is async, but nothing waits for it: expected no async`);
  }
  return observer;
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

/** The engine calls one observer. This one calls all of these, in order. */
export function combineObservers(observers: readonly Observer[]): Observer {
  const watchers = observers.filter((observer) => observer.onSend !== undefined);
  return {
    afterEvent(node) {
      for (const observer of observers) refuseText(observer.afterEvent(node));
    },
    afterAbort(node) {
      for (const observer of observers) refuseText(observer.afterAbort?.(node));
    },
    ...(watchers.length > 0 && {
      onSend(from, to, message) {
        for (const observer of watchers) refuseText(observer.onSend!(from, to, message));
      },
    }),
    onBoot(node) {
      for (const observer of observers) refuseText(observer.onBoot?.(node));
    },
    atTheEnd() {
      for (const observer of observers) refuseText(observer.atTheEnd?.());
    },
    countChecks: () => Object.assign({}, ...observers.map((observer) => observer.countChecks?.())),
    save: () => observers.map((observer) => observer.save()),
    load(saved: readonly unknown[]) {
      for (const [position, observer] of observers.entries()) observer.load(saved[position]);
    },
  };
}

/** A check in `always` reports in this way, so the mistake is likely. */
function refuseText(result: unknown): void {
  if (typeof result === 'string')
    throw new ScenarioError(
      `an observer returns the text '${result}': expected a call of report.violation()`,
      undefined,
    );
}
