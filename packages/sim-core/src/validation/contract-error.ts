/**
 * Thrown when a program, scenario or caller misuses the engine, for example by reading the real clock during a run.
 * This is a usage error, not a violation.
 */
export class ContractError extends Error {
  override readonly name: string = 'ContractError';

  /** The platform API that caused the error, such as `Date.now`. Only set for APIs that are forbidden during a run. */
  declare readonly forbiddenCall?: string;
}

/** Thrown when something outside the simulation fails, such as a real server or disk. The scenario is not at fault. */
export class OutsideError extends ContractError {
  override readonly name: string = 'OutsideError';
}

/**
 * Thrown for a name that isn't defined, such as a misspelled message type. It is reported as a ScenarioError rather
 * than a violation, even if it comes from a handler.
 */
export class UnknownNameError extends ContractError {}

/** Thrown when a handler uses an invalid delay, receiver or message. After a fault, this counts as a violation. */
export class InvalidValueError extends ContractError {}

/**
 * Thrown when a value contains itself. Before any fault, this is a usage error. After one, a bug may have corrupted the
 * value, so it just makes the run inconclusive.
 */
export class CyclicDataError extends ContractError {}

/** Thrown when a scenario has an invalid option or check. The message includes the file and line. */
export class ScenarioError extends ContractError {
  override readonly name = 'ScenarioError';

  /** The message without the source location. */
  readonly problem: string;

  /** `place` is a source location, such as `shop.sim.ts:12`. */
  constructor(problem: string, place?: string) {
    super(place === undefined ? problem : `${problem} (${place})`);
    this.problem = problem;
  }
}

/**
 * Thrown when a check can't interpret a node's state or message. Before any fault, this means that the scenario is
 * wrong. After a fault, a bug may have corrupted the state, so it just makes the run inconclusive.
 */
export class UnreadableStateError extends ScenarioError {}
