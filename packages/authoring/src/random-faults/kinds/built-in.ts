/** Pairs fault definitions with their generators. */
import { FAULT_DEFINITIONS, type FaultDefinition, type FaultKind } from '@barksim/sim-core';
import { CLOCKS } from './clocks.ts';
import { DISKS } from './disks.ts';
import type { DrawableKind, Generators } from './generator.ts';
import { NETWORK } from './network.ts';
import { PROCESSES } from './processes.ts';
import { PROGRAMS } from './programs.ts';

const GENERATORS: Generators = { ...NETWORK, ...PROCESSES, ...DISKS, ...CLOCKS, ...PROGRAMS };

export const BUILT_IN_KINDS: readonly DrawableKind[] = FAULT_DEFINITIONS.map(withGenerator);

export function withGenerator(definition: FaultDefinition): DrawableKind {
  return { ...definition, ...GENERATORS[definition.kind as FaultKind]! };
}

export function builtInKind(name: FaultKind): DrawableKind {
  return BUILT_IN_KINDS.find(({ kind }) => kind === name)!;
}
