/** Finds the source locations that a run refers to, and reads those files. */
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import type { RunOverview } from '@barksim/debugger';
import type { Story } from '@barksim/sim-core';
import { BUILT_IN_SOURCE } from '@barksim/sim-core/built-in-sources';
import type { EventPlace, SourceFile } from '../page/page-content.ts';

/** Only JavaScript and TypeScript files are embedded, so files such as `.env` or a private key can't leak. */
const CODE = /\.[cm]?[jt]sx?$/;
/**
 * The folder with barksim's own code, some of which runs inside simulated processes. It isn't under `node_modules` if
 * barksim is symlinked, as with `npm link`.
 */
const BUNDLE = fileURLToPath(new URL('.', import.meta.url));
/** The size limit for an embedded file. Anything larger is usually generated code. */
const MAX_BYTES = 200_000;
/** Matches `file:line` in console output or a violation message, if the path is inside the working directory. */
const PLACE_IN_TEXT = /(?<![^\s(])((?:[\w@-][\w@.-]*\/)*[\w@-][\w@.-]*\.[cm]?[jt]sx?):(\d+)/g;

/** Returns the source locations of calls and console output, and those that the report mentions, sorted by event. */
export function listPlaces({ activity, events, violation }: RunOverview): EventPlace[] {
  const inText = (eventIndex: number, text: string): EventPlace[] =>
    [...text.matchAll(PLACE_IN_TEXT)].map(([, file, line]) => ({ eventIndex, file: file!, line: Number(line) }));
  const placed = [
    ...activity.calls.flatMap(({ start, place, callers = [] }) =>
      [place, ...callers].map((each) => ({ ...start, place: each })),
    ),
    ...activity.output,
  ];
  return [
    ...(violation === null ? [] : inText(violation.eventIndex, `${violation.seen} ${violation.expected}`)),
    ...placed.flatMap(({ eventIndex, place }) => (place === undefined ? [] : { eventIndex, ...place })),
    ...events.flatMap(({ index: eventIndex, story = [] }) =>
      story
        .flatMap(({ place, mentions = [] }) => [place ?? [], mentions].flat())
        .filter(({ file }) => !file.startsWith('..'))
        .map((place) => ({ eventIndex, ...place })),
    ),
    ...activity.output.flatMap(({ eventIndex, text }) => inText(eventIndex, text)),
  ].sort((left, right) => left.eventIndex - right.eventIndex);
}

/**
 * Returns the files that the report tells the user to look at. Failure files are untrusted, so this drops paths outside
 * the working directory, except for the source of barksim's built-in protocols.
 */
export function filesOfFocus(story: Story | undefined): string[] {
  const files = [story?.focus?.place?.file ?? []].flat();
  return files.filter((file) => isBuiltIn(file) || !(path.isAbsolute(file) || path.normalize(file).startsWith('..')));
}

/**
 * Reads source files and applies `mask` to hide credentials. Skips files that are missing or too large, and files that
 * belong to neither the user's project nor barksim's built-in protocols.
 */
export function readSources(files: readonly string[], mask: (text: string) => string): SourceFile[] {
  return [...new Set(files)].sort().flatMap((file) => {
    if (!fs.existsSync(file)) return [];
    const target = fs.realpathSync(file);
    const status = fs.statSync(target);
    const isOwn = isOwnCode(file) && isOwnCode(path.relative('.', target)) && !target.startsWith(BUNDLE);
    if (!(isOwn || isBuiltIn(target)) || !status.isFile() || status.size > MAX_BYTES) return [];
    return { file, text: mask(fs.readFileSync(target, 'utf8')) };
  });
}

function isBuiltIn(file: string): boolean {
  return BUILT_IN_SOURCE.test(path.resolve(file));
}

function isOwnCode(file: string): boolean {
  return CODE.test(file) && !file.split(/[/\\]/).some((part) => part === 'node_modules' || part.startsWith('.env'));
}
