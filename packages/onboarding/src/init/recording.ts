/** Reads the files that `barksim record` saved in a project. */
import fs from 'node:fs';
import path from 'node:path';
import { UsageError } from '@barksim/project';
import { isFile } from '../repository/packages.ts';

export const RECORDED_REQUESTS = 'sim/service.har';
/** The files of recorded rows, keyed by the database option that loads them. */
const RECORDED_ROWS = { sql: 'sim/service.sql', documents: 'sim/service.documents.json' };

export interface Recording {
  /** When the first request was recorded. Recorded tokens and rows are valid as of this date. */
  readonly startDate: string | undefined;
  readonly hasMails: boolean;
  readonly paths: readonly string[];
  /** The files that hold recorded database rows. Files that don't exist are omitted. */
  readonly rows: Partial<typeof RECORDED_ROWS>;
}

/** Returns the project's recording, if it has one. Throws UsageError if the file is malformed. */
export function findRecording(base: string): Recording | undefined {
  const file = path.join(base, RECORDED_REQUESTS);
  if (!isFile(file)) return undefined;
  try {
    const entries: { startedDateTime?: string; _mails?: unknown[]; request: { url: string } }[] = JSON.parse(
      fs.readFileSync(file, 'utf8'),
    ).log.entries;
    return {
      startDate: entries[0]?.startedDateTime,
      hasMails: entries.some(({ _mails: mails = [] }) => mails.length > 0),
      paths: entries.map(({ request }) => new URL(request.url).pathname),
      rows: Object.fromEntries(Object.entries(RECORDED_ROWS).filter(([, name]) => isFile(path.join(base, name)))),
    };
  } catch {
    throw new UsageError(`cannot read ${RECORDED_REQUESTS}: expected a HAR file, such as one from \`barksim record\``);
  }
}

/**
 * Returns the prefix, such as `/api`, that makes the most recorded paths match a route. The empty prefix wins ties.
 * Tests often mount routes without the prefix that the real entry point adds.
 */
export function findPrefix({ paths }: Recording, routes: readonly string[]): string {
  const patterns = routes.map((route) => route.split(' ')[1]!.split('/'));
  const matches = (segments: readonly string[]): boolean =>
    patterns.some(
      (pattern) =>
        pattern.length === segments.length && pattern.every((part, at) => part === segments[at] || /^[:[]/.test(part)),
    );
  // A route parameter matches anything, so the path's first segment must also appear literally in a route.
  const countMatches = (prefix: string): number =>
    paths.filter(
      (each) =>
        matches((prefix + each).replace(/(?<=.)\/$/, '').split('/')) && patterns.flat().includes(each.split('/')[1]!),
    ).length;
  const prefixes = patterns.flatMap((pattern) => pattern.map((_, at) => pattern.slice(0, at).join('/')));
  return [...new Set(prefixes)]
    .filter((prefix) => !/[:[]/.test(prefix))
    .reduce((best, prefix) => (countMatches(prefix) > countMatches(best) ? prefix : best), '');
}

/** Returns the lines that must be added to a scenario's source for it to use the recording. */
export function linesToAdd(text: string, { startDate, hasMails, rows }: Recording): string[] {
  const baseUrl = /http:\/\/service:\d+/.exec(text)?.[0] ?? 'http://service:3000';
  const mail = /([\w.-]+)\W*: smtpServer/.exec(text)?.[1] ?? 'mail';
  const mails = hasMails ? `, mails: 'http://${mail}:8025/mails'` : '';
  const forRequests = [
    "import { recordedRequests } from 'barksim';",
    `...recordedRequests('${RECORDED_REQUESTS}', { baseUrl: '${baseUrl}'${mails} }), // in workload`,
  ];
  return [
    ...(text.includes(RECORDED_REQUESTS) ? [] : forRequests),
    ...(startDate === undefined || text.includes('startDate')
      ? []
      : [`startDate: '${startDate}', // in defineScenario`]),
    ...Object.entries(rows)
      .filter(([, file]) => !text.includes(file))
      .map(([option, file]) => `${option}: '${file}', // in the database's options, after any other files`),
  ];
}
