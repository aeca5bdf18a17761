/** Labels a run in reports. It includes a seed only if running that seed reproduces the failure. */
import { formatDuration, type Failure } from '@barksim/sim-core';

export type NamedRun = Pick<Failure, 'scenario' | 'failingSeed' | 'foundIn'> & {
  readonly violation?: Pick<Failure['violation'], 'eventIndex'>;
  readonly options: Pick<Failure['options'], 'bug' | 'strict'>;
};

/** Returns a label such as `counter, seed 19 with --until 20s, bug R1 planted`, or `counter, shrunk from seed 19`. */
export function nameRun({ scenario, failingSeed, foundIn, violation, options: { bug, strict } }: NamedRun): string {
  const parts = [scenario];
  if (failingSeed !== undefined) {
    const { seed, untilMicros, liveness, onlyHarm } = failingSeed;
    const flags = [
      ...(untilMicros === undefined ? [] : [`--until ${formatDuration(untilMicros)}`]),
      ...(liveness === true ? ['--liveness'] : []),
      ...(onlyHarm === true ? ['--only-harm'] : []),
      ...(strict ? ['--strict'] : []),
    ];
    const needs = flags.length === 0 ? '' : ` with ${flags.join(' ')}`;
    const hasShrunk = foundIn !== undefined && foundIn.events !== violation?.eventIndex;
    parts.push(`${hasShrunk ? 'shrunk from ' : ''}seed ${seed}${needs}`);
  }
  if (bug !== null) parts.push(`bug ${bug} planted`);
  return parts.join(', ');
}
