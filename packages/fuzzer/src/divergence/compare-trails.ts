/** Compares the recorded events of two runs of the same seed, and describes the first one that differs. */
import { toPlainJson, type Cause, type EventTrail, type TrailEvent, type TraceLine } from '@barksim/sim-core';
import { differencesBetween, type ValueDifference } from './differences.ts';

export type DifferentPart = 'event' | 'state before' | 'effects' | 'state after' | 'timers' | 'random streams';

export interface EventDifference extends ValueDifference {
  readonly part: DifferentPart;
}

/** How two runs of a seed differ. The details are missing if the first event that differs could not be recorded. */
export interface Divergence extends Partial<DivergingEvent> {
  /** A one-sentence description of the divergence. */
  readonly summary: string;
  /** Labels for the two runs, such as `a direct run` and `the same run through Immer`. */
  readonly between: readonly [first: string, second: string];
}

export interface DivergingEvent {
  /** Index of the first event that differs. 0 is the start of the run. */
  readonly eventIndex: number;
  /** The last few events before the runs diverged. */
  readonly common: readonly TraceLine[];
  readonly first: EventInRun;
  readonly second: EventInRun;
  /** The node that handled the diverging event, and the kind of program it runs. */
  readonly node: { readonly name: string; readonly program: string } | undefined;
  /** The node's state in the first run, just before the diverging event. */
  readonly stateBefore: unknown;
  readonly differences: readonly EventDifference[];
  /** Locations in process code that might be nondeterministic, each with an explanation. */
  readonly suspects: readonly string[];
  /** Node names, indexed by node id. */
  readonly nodeNames: readonly string[];
}

/** The diverging event as it happened in one run. */
export interface EventInRun {
  /** Undefined at the start of the run, or if the run had already ended. */
  readonly header: TraceLine | undefined;
  readonly effects: readonly TraceLine[];
  /** The earlier event that sent this one's message or set its timer. */
  readonly cause: Cause | undefined;
  /** How the run ended. */
  readonly ending: string;
}

const MAX_DIFFERENCES = 12;

/** Returns the index of the first event that differs or exists in one run only, or undefined if the runs are equal. */
export function firstDifference(first: EventTrail, second: EventTrail): number | undefined {
  const shorter = Math.min(first.hashes.length, second.hashes.length);
  for (let at = 0; at < shorter; at += 1) if (first.hashes[at] !== second.hashes[at]) return at;
  if (first.hashes.length !== second.hashes.length) return shorter;
  return first.fingerprint === second.fingerprint && first.ending === second.ending
    ? undefined
    : Math.max(0, shorter - 1);
}

export interface ComparedRuns {
  readonly seed: string;
  readonly between: readonly [first: string, second: string];
  readonly nodeNames: readonly string[];
}

/** Describes how two runs differ at event index `at`. Both must have recorded that event in full. */
export function compareTrails(first: EventTrail, second: EventTrail, at: number, runs: ComparedRuns): Divergence {
  const [left, right] = [first, second].map(({ events }) => events.find(({ index }) => index === at));
  const common = first.events
    .filter(({ index, header }) => index < at && header !== undefined)
    .map(({ header }) => plainLine(header as TraceLine));
  const node = left?.node ?? right?.node;
  return {
    summary: summarize(runs.seed, at, left, right),
    between: runs.between,
    eventIndex: at,
    common,
    first: eventInRun(first, left),
    second: eventInRun(second, right),
    node: node === undefined ? undefined : { name: node, program: (left?.program ?? right?.program) as string },
    stateBefore: at === 0 ? undefined : toPlainJson((left ?? right)?.before),
    differences: left === undefined || right === undefined ? [] : differencesOfEvents(left, right),
    suspects: [...new Set([...first.suspects, ...second.suspects])],
    nodeNames: runs.nodeNames,
  };
}

function eventInRun({ ending }: EventTrail, { header, lines = [], cause }: Partial<TrailEvent> = {}): EventInRun {
  return { header: header && plainLine(header), effects: lines.map(plainLine), cause, ending };
}

function differencesOfEvents(left: TrailEvent, right: TrailEvent): EventDifference[] {
  const parts: [DifferentPart, unknown, unknown][] = [
    ['event', left.header, right.header],
    ['state before', left.before, right.before],
    ['effects', left.lines, right.lines],
    ['state after', left.after, right.after],
    ['timers', left.timers, right.timers],
  ];
  const found = parts.flatMap(([part, first, second]) =>
    differencesBetween(first, second, MAX_DIFFERENCES).map((difference): EventDifference => ({ part, ...difference })),
  );
  // We can only report that the streams differ, since their state doesn't reveal which numbers were drawn.
  if (left.streams !== right.streams)
    found.push({ part: 'random streams', path: '', first: left.streams, second: right.streams });
  return found;
}

function summarize(seed: string, at: number, left: TrailEvent | undefined, right: TrailEvent | undefined): string {
  if (left === undefined || right === undefined)
    return `two runs of seed ${seed} diverge at event ${at}: one run had already ended`;
  const where = `two runs of seed ${seed} diverge at event ${at}${at === 0 ? ' (the start)' : ''}`;
  const isSameInput = differencesBetween([left.header, left.before], [right.header, right.before], 1).length === 0;
  if (!isSameInput || left.node === undefined) return where;
  const same = `${left.node} (${left.program}) handled the same ${left.header?.kind} in the same state`;
  return `${where}: ${same} with a different result`;
}

function plainLine(line: TraceLine): TraceLine {
  return line.data === undefined ? line : { ...line, data: toPlainJson(line.data) };
}
