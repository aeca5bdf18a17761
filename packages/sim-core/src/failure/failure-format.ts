/** Formats and names failure files. Avoids the file system, because the browser viewer also saves failures. */
import type { Failure } from './failure.ts';

/** The format name and version at the top of every JSON file that barksim writes. */
export interface FormatVersion {
  readonly name: string;
  readonly version: number;
}

/** The failure file format. Version 2 added `plan.interventions` and `foundIn`. Version 3 dropped `lastEvents`. */
export const FAILURE_FORMAT: FormatVersion = { name: 'barksim-failure', version: 3 };

export function formatVersionedFile({ name, version }: FormatVersion, content: object): string {
  return `${JSON.stringify({ format: name, version, ...content }, undefined, 2)}\n`;
}

/** Serializes a failure as the contents of a failure file. */
export function formatFailure(failure: Failure): string {
  return formatVersionedFile(FAILURE_FORMAT, failure);
}

/** Builds a file name from the scenario, seed, finding and bug, plus the `onlyHarm` and `strict` options. */
export function failureFileName(failure: Failure): string {
  const { bug, strict } = failure.options;
  // A failure from `barksim explore` depends on its event order, so its seed may pass on its own.
  const origin = failure.plan.isExplored === true ? 'explored' : `seed-${failure.ruleSeed ?? failure.seed}`;
  const parts = [failure.scenario.replaceAll('/', '-'), origin];
  // Built-in rules can report several findings for the same seed.
  if (failure.violation.title !== undefined) parts.push(shortHash(failure.violation.title));
  if (bug !== null) parts.push(`bug-${bug}`);
  if ((failure.failingSeed ?? failure.plan).onlyHarm === true) parts.push('harm');
  if (strict) parts.push('strict');
  return `${safeFileName(parts.join('.'))}.json`;
}

/** Sanitizes and truncates a file name. If that changes the name, appends a hash to keep it unique. */
export function safeFileName(wanted: string): string {
  const safe = wanted.replaceAll(/[^A-Za-z0-9._-]/g, '_').slice(0, 150);
  return safe === wanted ? safe : `${safe}.${shortHash(wanted)}`;
}

/** Returns the 32-bit FNV-1a hash of a string, in hexadecimal. */
export function shortHash(text: string): string {
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index += 1) hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  return (hash >>> 0).toString(16).padStart(8, '0');
}
