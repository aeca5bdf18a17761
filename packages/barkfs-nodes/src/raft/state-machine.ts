/** The state machine that Raft replicates. Must be deterministic. Raft ensures that each command is applied once. */
export interface StateMachine<Machine = any, Command = any> {
  /** Returns the initial state, as plain data. */
  create(): Machine;
  /** Executes a command. Returns its result, as immutable plain data. */
  apply(machine: Machine, command: Command): unknown;
  /** Returns the result of a command that changes nothing. */
  read(machine: Machine, command: Command): unknown;
  /** Returns a copy that later commands do not change. */
  snapshot(machine: Machine): unknown;
  /** The fields of a snapshot that are long arrays. See the option `snapshotPieceItems`. */
  readonly snapshotLists?: readonly string[];
  /** Returns the state from a snapshot, as a copy. */
  restore(snapshot: any): Machine;
}
