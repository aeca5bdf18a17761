/** A generator picks the targets and parameters for one fault kind. Its caller picks the start and end times. */
import type { Fault, FaultDefinition, FaultKind, ProgramFaultKind } from '@barksim/sim-core';
import type { FaultDrawing } from './drawing.ts';

export type FaultFrequency = 'often' | 'rarely';

interface Occurrence {
  /** How often random runs include this fault kind. Default: rarely. */
  readonly frequency?: FaultFrequency;
  /** Whether `drawSwarmFaults` skips this kind unless it's listed in the `exceptions` option. */
  readonly isOptional?: boolean;
  /** Whether a run gets at most one random fault of this kind. */
  readonly isDrawnOnce?: boolean;
}

interface SingleFault<F> extends Occurrence {
  /** Returns one fault's fields. `at` and `until` default to the values in `drawing`. */
  readonly drawFields: (drawing: FaultDrawing) => Omit<F, 'kind' | 'at' | 'until'>;
}

interface FaultList extends Occurrence {
  /** Returns the fault plus any crashes that it needs to take effect, or an empty list if there's no target. */
  readonly draw: (drawing: FaultDrawing) => readonly Fault[];
}

export type FaultGenerator<F = object> = SingleFault<F> | FaultList;

export type Generators = { readonly [Kind in FaultKind]?: FaultGenerator<Fault & { kind: Kind }> };

/** A fault kind's definition together with its generator. */
export type DrawableKind = FaultDefinition & FaultGenerator;

/** The definition of a fault kind that the `services` package adds. Its generator is in `programs.ts`. */
export type AddedFaultKind<Kind extends FaultKind = FaultKind> = {
  [Each in Kind]: ProgramFaultKind<Extract<Fault, { kind: Each }>> & { readonly kind: Each };
}[Kind];

export function drawKind(definition: DrawableKind, drawing: FaultDrawing): readonly Fault[] {
  if ('draw' in definition) return definition.draw(drawing);
  const fault: Record<string, unknown> = { kind: definition.kind, ...definition.drawFields(drawing) };
  fault['at'] ??= drawing.at;
  if (definition.isMomentary !== true) fault['until'] ??= drawing.until;
  return [fault as unknown as Fault];
}
