/** A generator picks the targets and parameters of one kind of fault. Its caller picks the start and the end. */
import type { Fault, FaultDefinition, FaultKind, ProgramFaultKind } from '@barksim/sim-core';
import type { FaultDrawing } from './drawing.ts';

export type FaultFrequency = 'often' | 'rarely';

interface Occurrence {
  /** How often swarms draw this kind. Default: rarely. */
  readonly frequency?: FaultFrequency;
  /** Whether a swarm draws this kind only if its exceptions name it. */
  readonly isOptional?: boolean;
  /** Whether swarms draw at most one such fault for a run. */
  readonly isDrawnOnce?: boolean;
}

interface SingleFault<F> extends Occurrence {
  /** Returns the fields of one fault. Its times default to those of the drawing. */
  readonly drawFields: (drawing: FaultDrawing) => Omit<F, 'kind' | 'at' | 'until'>;
}

interface FaultList extends Occurrence {
  /** Returns the fault with the crashes that it needs to have an effect, or nothing if it has no target. */
  readonly draw: (drawing: FaultDrawing) => readonly Fault[];
}

export type FaultGenerator<F = object> = SingleFault<F> | FaultList;

export type Generators = { readonly [Kind in FaultKind]?: FaultGenerator<Fault & { kind: Kind }> };

/** A kind of fault with its generator. */
export type DrawableKind = FaultDefinition & FaultGenerator;

/** The definition of a fault kind that an extension adds. Its generator is in `programs.ts`. */
export type AddedFaultKind<Kind extends FaultKind> = ProgramFaultKind<Extract<Fault, { kind: Kind }>>;

/** Runs the generator of a kind. */
export function drawKind(definition: DrawableKind, drawing: FaultDrawing): readonly Fault[] {
  if ('draw' in definition) return definition.draw(drawing);
  const fault: Record<string, unknown> = { kind: definition.kind, ...definition.drawFields(drawing) };
  fault['at'] ??= drawing.at;
  if (definition.isMomentary !== true) fault['until'] ??= drawing.until;
  return [fault as unknown as Fault];
}
