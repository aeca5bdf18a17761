/** Finds the lines of the user's code that a run names, and reads their files. */
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import type { RunOverview } from '@barksim/debugger';
import type { Story } from '@barksim/sim-core';
import { BUILT_IN_SOURCE } from '@barksim/sim-core/built-in-sources';
import type { EventPlace, SourceFile } from '../page/page-content.ts';

/** A page never contains other files, such as `.env` or a key. */
const CODE = /\.[cm]?[jt]sx?$/;
/** The servers of barksim run as processes too. A linked barksim is not in `node_modules`. */
const BUNDLE = fileURLToPath(new URL('.', import.meta.url));
/** Larger files are usually generated. */
const MAX_BYTES = 200_000;
/** A frame of a stack trace, in output or in the message of a violation. The path does not leave the working directory. */
const PLACE_IN_TEXT = /(?<![^\s(])((?:[\w@-][\w@.-]*\/)*[\w@-][\w@.-]*\.[cm]?[jt]sx?):(\d+)/g;

/** Returns the places of calls and output, and those that the story and the violation name. They are ordered by event. */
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

/** Returns the files of the places to look at. A story may come from a stranger, so other folders are left out. */
export function filesOfFocus(story: Story | undefined): string[] {
  const files = [story?.focus, story?.rival].flatMap((focus) => focus?.place?.file ?? []);
  return files.filter((file) => isBuiltIn(file) || !(path.isAbsolute(file) || path.normalize(file).startsWith('..')));
}

/**
 * Leaves out files that are missing or large, or are neither the user's code nor that of a built-in node. `mask` hides
 * their credentials.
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
