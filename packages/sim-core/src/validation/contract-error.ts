/**
 * A node program, a scenario or a caller broke a rule of the engine, for example by reading a real clock during a run.
 * This is a usage error, not a violation.
 */
export class ContractError extends Error {
  override readonly name: string = 'ContractError';
}

/** Something outside of the simulation has failed, such as a real server or the real disk. The scenario is not at fault. */
export class OutsideError extends ContractError {
  override readonly name: string = 'OutsideError';
}

/** A name is not among the known ones. It becomes a ScenarioError, also if a handler has used the name. */
export class UnknownNameError extends ContractError {}

/** A handler has computed an invalid delay, receiver or message. After a fault, this is a violation. */
export class InvalidValueError extends ContractError {}

/** A value contains itself. After a fault, a bug may have caused that, so only that run is inconclusive. */
export class CyclicDataError extends ContractError {}

/** An option or a check of a scenario is invalid. This is a usage error, and its message names the file and line. */
export class ScenarioError extends ContractError {
  override readonly name = 'ScenarioError';

  /** The message without the place. */
  readonly problem: string;

  /** `place` is a file and a line, such as `shop.sim.ts:12`. */
  constructor(problem: string, place: string | undefined) {
    super(place === undefined ? problem : `${problem} (${place})`);
    this.problem = problem;
  }
}

/**
 * A check cannot make sense of a node's state or message. Before any fault, the scenario is wrong. Afterward, a bug may
 * have damaged the state, so only that run is inconclusive.
 */
export class UnreadableStateError extends ScenarioError {}
