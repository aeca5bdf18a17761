/** The state machine that Raft replicates. Must be deterministic. Raft ensures that each command is applied once. */
export interface StateMachine<Machine = any, Command = any> {
  /** Returns the initial state, as plain data. */
  create(): Machine;
  /** Executes a command. Returns its result, as immutable plain data. */
  apply(machine: Machine, command: Command): unknown;
  /** Executes a read-only command and returns its result. */
  read(machine: Machine, command: Command): unknown;
  /** Returns a copy of the state that later commands won't affect. */
  snapshot(machine: Machine): unknown;
  /** The snapshot fields that hold long arrays, which can be written in pieces. See the `snapshotPieceItems` option. */
  readonly snapshotLists?: readonly string[];
  /** Rebuilds the state from a snapshot. The result must not share mutable data with the snapshot. */
  restore(snapshot: any): Machine;
}
