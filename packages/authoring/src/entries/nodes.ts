/** Programs on the node contract, which is the fastest way to write a node, and their disks, clocks and bytes. */
export type { AnyProgram, Host, NodeClock, NodeProgram, OperationRecorder, Probe, Typed } from '@barksim/sim-core';
export { withWrappedHost, wrapHost } from '@barksim/sim-core';
export { ContractError, copyData, STATE_MACHINE } from '@barksim/sim-core';
export type { Group, GroupProgram, Groups } from '../groups.ts';

// Kinds of nodes
export type { NodeFeature, NodeInspector, NodeKind, Realm } from '@barksim/sim-core';
export type { PlacedProgram } from '../groups.ts';

// Disks
export { DiskError, type Cell, type Disk, type DiskErrorCode, type File, type Log } from '@barksim/sim-core';

// Bytes
export { digest, extendChecksum, joinPayloads, payloadBytes, payloadsAreEqual, payloadText } from '@barksim/sim-core';
export type { Payload } from '@barksim/sim-core';
