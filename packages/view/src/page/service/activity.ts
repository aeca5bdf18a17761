/** Links a run's calls, console output and crashes to its events, and makes them searchable. */
import {
  describeEntryChange,
  formatLatency,
  type CrashedFile,
  type EventSentence,
  type ExposedValue,
  type OutputLine,
  type OverviewEvent,
  type RunCall,
  type RunCrash,
  type RunOverview,
} from '@barksim/debugger';
import type { SourcePlace } from '@barksim/sim-core';
import type { ShownRun } from '../page-content.ts';
import { containsAll } from '../rows.ts';

/** The contents of the Requests, Console, Source, Files and Values tabs. */
export interface PaneItems {
  readonly calls: readonly RunCall[];
  readonly output: readonly OutputLine[];
  readonly source: readonly SourceLine[];
  /** Crashes on nodes that have files. */
  readonly crashes: readonly RunCrash[];
  readonly exposed: readonly ExposedValue[];
}

export interface SourceLine extends SourcePlace {
  readonly text: string;
}

export function listItems({ precomputed, sources }: ShownRun): PaneItems {
  const { calls = [], output = [], crashes = [] } = precomputed?.run.activity ?? {};
  return {
    calls,
    output,
    source: sources.flatMap(({ file, text }) => {
      const lines = text.trimEnd().split(/\r?\n/);
      return lines.map((line, position) => ({ file, line: position + 1, text: line }));
    }),
    crashes: crashes.filter(({ files }) => files.length > 0),
    exposed: precomputed?.exposed ?? [],
  };
}

/** Returns the items that contain all of `words`, which must be lowercase. */
export function searchItems(items: PaneItems, words: readonly string[]): PaneItems {
  if (words.length === 0) return items;
  const has = (...texts: readonly (string | null | undefined)[]): boolean => containsAll(texts.join('\n'), words);
  return {
    calls: items.calls.filter(({ node, target, title, request, end, fault, partialReply, transaction }) => {
      const reply = end?.reply ?? partialReply;
      const contents = [request, reply].flatMap((content) => [content?.head, content?.body]);
      const partOf = transaction === undefined ? '' : `transaction ${transaction}`;
      return has(node, target, title, end?.outcome, fault, partOf, ...contents);
    }),
    output: items.output.filter(({ node, text }) => has(node, text)),
    source: items.source.filter(({ text }) => has(text)),
    crashes: items.crashes
      .map((crash) => ({ ...crash, files: crash.files.filter(({ path, before, after }) => has(path, before, after)) }))
      .filter(({ files }) => files.length > 0),
    exposed: items.exposed.filter(({ node, name, value }) => has(node, name, JSON.stringify(value))),
  };
}

/** Returns the indexes of the events in which the items occur. */
export function eventsOf({ calls, output, crashes }: PaneItems): Set<number> {
  return new Set([...calls.map(({ start }) => start), ...output, ...crashes].map(({ eventIndex }) => eventIndex));
}

/**
 * Returns the calls that start, end or arrive in an event. Calls mentioned in the event's heading come first, followed
 * by calls that a fault hit.
 */
export function callsAt(
  calls: readonly RunCall[],
  index: number | undefined,
  heading: readonly EventSentence[] = [],
): RunCall[] {
  const found = (['start', 'end', 'arrival'] as const).flatMap((moment) =>
    calls.filter((call) => index !== undefined && call[moment]?.eventIndex === index),
  );
  const ordered = [...found.filter(({ fault }) => fault !== undefined), ...found];
  const named = ordered.filter(({ id }) => heading.some(({ call }) => call === id));
  return [...new Set([...named, ...ordered])];
}

/** Returns a call's source location. Prefers the location in the story, which may be further up the call stack. */
export function placeOf({ id, place, start, arrival, end }: RunCall, { events }: RunOverview): SourcePlace | undefined {
  const first = events[0]!.index;
  const during = events.slice(
    Math.max(0, start.eventIndex - first),
    Math.max(0, (end ?? arrival ?? start).eventIndex + 1 - first),
  );
  return during.flatMap(({ story = [] }) => story).find((line) => line.call === id && line.place)?.place ?? place;
}

/** Returns the calls still in progress at an event, including calls whose process dies in that event. */
export function callsInProgress(run: RunOverview, index: number): RunCall[] {
  return run.activity.calls.filter(
    (call) =>
      call.start.eventIndex < index &&
      (call.end === undefined ? (callerEndOf(call, run) ?? index) >= index : call.end.eventIndex > index),
  );
}

/** Returns the index of the event in which the calling process exited or crashed, if it did. */
function callerEndOf({ node, start }: RunCall, { nodeNames, phases, activity }: RunOverview): number | undefined {
  // Check the crashes too, because a process that restarts immediately has no `down` phase.
  const ends = [
    ...phases[nodeNames.indexOf(node)]!.filter(({ kind }) => kind === 'down').map(({ since }) => since),
    ...activity.crashes.filter((crash) => crash.node === node).map(({ eventIndex }) => eventIndex),
  ].filter((index) => index >= start.eventIndex);
  return ends.length === 0 ? undefined : Math.min(...ends);
}

/** Whether a fault occurs in this event. A fault on a call is not an event itself, but is flagged in `story`. */
export function isFault({ kind, story = [] }: OverviewEvent): boolean {
  return kind === 'fault' || story.some((line) => line.isFault === true);
}

/** Whether a fault is injected into this call in the given event. */
export function isHitIn({ node, faultedCalls = [] }: OverviewEvent, call: RunCall): boolean {
  return call.fault !== undefined && call.node === node && faultedCalls.includes(call.kind);
}

/** Describes how a call ended, or why it never did. */
export function outcomeOf(call: RunCall, run: RunOverview): string {
  return call.end?.outcome ?? (callerEndOf(call, run) === undefined ? 'still waiting' : 'caller exited');
}

/** Formats a call's duration: `0.4 ms`, `> 2.50 s` if pending, or empty if it took no time or its caller exited. */
export function durationOf(call: RunCall, run: RunOverview): string {
  const { start, end } = call;
  if (end !== undefined) return end.atMicros === start.atMicros ? '' : formatLatency(end.atMicros - start.atMicros);
  return callerEndOf(call, run) === undefined ? `> ${formatLatency(run.endMicros - start.atMicros)}` : '';
}

export function describeChange({ before, after, lostEntry }: CrashedFile): string {
  if (before === after) return 'unchanged';
  if (lostEntry !== undefined) return `${describeEntryChange(lostEntry)} is lost: the directory was not synced`;
  if (after === null) return 'lost';
  if (before === null) return 'reappeared';
  return after === '' ? 'emptied' : 'changed';
}

/** Splits `text` into the prefix it shares with `other`, the part that differs, and the shared suffix. */
export function splitAtDifference(text: string, other: string): [start: string, differing: string, end: string] {
  const limit = Math.min(text.length, other.length);
  let start = 0;
  while (start < limit && text[start] === other[start]) start += 1;
  let end = 0;
  while (start + end < limit && text.at(-1 - end) === other.at(-1 - end)) end += 1;
  return [text.slice(0, start), text.slice(start, text.length - end), text.slice(text.length - end)];
}
