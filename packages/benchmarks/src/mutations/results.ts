/** The results of a sample: a file with one line of JSON for the sample, and one for each mutation. */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import type { FileMutation, Sample, SampleOptions } from './sample.ts';

/** A mutation only counts if it changes the fingerprint of one of the first seeds. */
export const COMPARED_SEEDS = 20;

export const SURVIVED = 'survived';
export const UNCHANGED = 'unchanged';

export interface Verdict {
  /** `SURVIVED`, `UNCHANGED`, or what has found the mutation. */
  readonly outcome: string;
  /** The seed that has found it. */
  readonly seed?: number;
  /** Number of seeds that ran with the mutation. */
  readonly runs: number;
}

/** Why a mutation has survived. docs/internals/mutations.md explains the classes. */
export const CLASSES = ['equivalent', 'speed', 'choice', 'rare', 'gap'] as const;

export interface Result extends Verdict, Pick<FileMutation, 'file' | 'scope' | 'original' | 'replacement'> {
  readonly number: number;
  /** People fill in these two for each survivor. */
  readonly class?: string;
  readonly why?: string;
}

export type Header = SampleOptions & Pick<Sample, 'code' | 'possible'>;

/** Returns undefined if there is no such file. */
export function readResults(path: string): { readonly header: Header; readonly results: Result[] } | undefined {
  if (!existsSync(path)) return undefined;
  const [header, ...results] = readFileSync(path, 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  return { header, results };
}

export function appendLine(path: string, line: Header | Result): void {
  appendFileSync(path, `${JSON.stringify(line)}\n`);
}

export function counted(results: readonly Result[]): Result[] {
  return results.filter(({ outcome }) => outcome !== UNCHANGED);
}

/** Returns the section of the page. */
export function formatResults({ seeds, possible, draw }: Header, results: readonly Result[]): string {
  const judged = counted(results);
  const survivors = judged.filter(({ outcome }) => outcome === SURVIVED);
  const found = judged.filter(({ outcome }) => outcome !== SURVIVED);
  return [
    `**${found.length} of ${judged.length} mutations are found within ${seeds} seeds.** They are drawn from ${possible}, with \`--draw ${draw}\`.`,
    `Another ${results.length - judged.length} were drawn, but change no fingerprint of the first ${COMPARED_SEEDS} seeds.`,
    '',
    ...formatCounts(
      'found by',
      found.map(({ outcome }) => `\`${outcome}\``),
    ),
    '',
    ...formatCounts('class of survivor', survivors.map(classOf)),
    '',
    '| survivor in | code | mutation | class | why |',
    '|---|---|---|---|---|',
    ...survivors.map((result) => `| ${formatMutation(result)} | ${classOf(result)} | ${result.why ?? ''} |`).sort(),
  ].join('\n');
}

function classOf(result: Result): string {
  return CLASSES.find((name) => name === result.class) ?? '**not classified**';
}

function formatCounts(title: string, values: readonly string[]): string[] {
  const counts = [...new Set(values)]
    .sort()
    .map((value) => [value, values.filter((other) => other === value).length] as const);
  const rows = counts.sort(([, left], [, right]) => right - left).map(([value, count]) => `| ${value} | ${count} |`);
  return [`| ${title} | mutations |`, '|---|---:|', ...rows];
}

export function formatMutation({ file, scope, original, replacement }: Result): string {
  const code = (text: string): string =>
    `\`${text
      .replaceAll(/\s+/g, ' ')
      .replace(/(.{90}).+/, '$1…')
      .replaceAll('|', '\\|')}\``;
  return `\`${file}\`, \`${scope}\` | ${code(original)} | ${replacement === null ? 'removed' : code(replacement)}`;
}
