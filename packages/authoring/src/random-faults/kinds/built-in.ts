/** Joins the engine's kinds of faults with their generators. */
import { FAULT_DEFINITIONS, type FaultKind } from '@barksim/sim-core';
import { CLOCKS } from './clocks.ts';
import { DISKS } from './disks.ts';
import type { DrawableKind, Generators } from './generator.ts';
import { CONNECTIONS, LINKS, PARTITIONS } from './network.ts';
import { PROCESSES } from './processes.ts';

const GENERATORS: Generators = { ...PARTITIONS, ...LINKS, ...CONNECTIONS, ...PROCESSES, ...DISKS, ...CLOCKS };

export const BUILT_IN_KINDS: readonly DrawableKind[] = FAULT_DEFINITIONS.map((definition) => ({
  ...definition,
  ...GENERATORS[definition.kind as FaultKind]!,
}));

export function builtInKind(name: FaultKind): DrawableKind {
  return BUILT_IN_KINDS.find(({ kind }) => kind === name)!;
}
