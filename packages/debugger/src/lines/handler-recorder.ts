/** Replays a failure and records the lines, conditions and reads that selected events execute. */
import path from 'node:path';
import { nodeKindsOf, type Scenario } from '@barksim/sim-core';
import { execute, WorldSource, type World } from '@barksim/sim-core/internal';
import { maskAt } from '../rendering/paths.ts';
import type { TracingData } from './line-protocol.ts';
import type { HandlerTrace, TracedFunction, TracedRead } from './line-types.ts';
import type { ReadSite, StopTracker, TrackedCall } from './stop-tracker.ts';
import { lastNameIn, learnSecretsOfNode, maskFor } from './variable-masks.ts';
import { briefOf } from './values.ts';

const MAX_VALUES = 6;
const VALUE_LENGTH = 100;
const STRING = /"((?:[^"\\]|\\.)*)"/g;
/** Maximum number of statements and reads recorded per event. */
const MAX_STEPS = 50_000;

/** The lines executed and values read by one function, merged across all its calls in an event. */
interface Visit {
  readonly call: TrackedCall;
  readonly lines: Set<number>;
  /** The values read, keyed by `ReadSite` id. */
  readonly reads: Map<number, TracedRead>;
}

export function recordHandlers(scenario: Scenario, tracker: StopTracker, data: TracingData): HandlerTrace[] {
  const { seed, options, violation, laterEvents, tracedEvents } = data;
  const source = new WorldSource(scenario, seed, { ...options, shortOvertime: { violation, laterEvents } });
  // Finding all of a process's credentials requires tracing. Run to the end, because a later event might reveal one.
  const hasProcesses = nodeKindsOf(scenario).some(({ canCheckpoint }) => !canCheckpoint);
  const world = source.create(hasProcesses ? { trace() {}, activity: { wantsOrigin: () => false } } : {});
  const recorders = new Map(
    [...tracedEvents].map((event) => [event, new EventRecorder(tracker, world.results.secrets)]),
  );
  tracker.listener = {
    world,
    onStop: (call, line) => recorders.get(world.eventCount)?.addStop(call, line),
    onRead: (call, site, value) => recorders.get(world.eventCount)?.addRead(call, site, value),
  };
  try {
    execute(world, () => {
      world.bootAll();
      while (world.step(source.untilMicros)) if (recorders.has(world.eventCount)) learnSecretsOfNode(world);
      world.runUntil(source.untilMicros);
      world.finish();
    });
  } finally {
    tracker.listener = undefined;
    // The last handler may have thrown.
    learnSecretsOfNode(world);
    world.dispose();
  }
  const isSameRun = world.results.findings.violations.some(
    ({ eventIndex, atMicros }) => eventIndex === violation.eventIndex && atMicros === violation.atMicros,
  );
  return isSameRun
    ? [...recorders].map(([eventIndex, each]) => ({ eventIndex, functions: each.finish(), isCut: each.isFull }))
    : [];
}

class EventRecorder {
  readonly #statements: StopTracker['statements'];
  readonly #secrets: World['results']['secrets'];
  readonly #visits = new Map<string, Visit>();
  #steps = 0;

  constructor({ statements }: StopTracker, secrets: World['results']['secrets']) {
    this.#statements = statements;
    this.#secrets = secrets;
  }

  get isFull(): boolean {
    return this.#steps === MAX_STEPS;
  }

  /** Marks all of a statement's lines as executed, up to the first statement of any nested function. */
  addStop(call: TrackedCall, first: number): void {
    if (this.isFull) return;
    this.#steps += 1;
    const { lines } = this.#visitOf(call);
    const statements = this.#statements.get(call.file);
    const last = statements?.get(first) ?? first;
    lines.add(first);
    for (let line = first + 1; line <= last && !statements!.has(line); line += 1) lines.add(line);
  }

  addRead(call: TrackedCall, site: ReadSite, value: unknown): void {
    if (this.isFull) return;
    this.#steps += 1;
    const { lines, reads } = this.#visitOf(call);
    // A line that resumes after an `await` doesn't trigger `addStop`, so mark it here.
    lines.add(site.line);
    const text = this.#describe(site.label, site.isCondition ? Boolean(value) : value);
    if (text === undefined || text === site.label) return;
    const { count = 0, values = [] } = reads.get(site.id) ?? {};
    reads.set(site.id, { ...site, count: count + 1, values: [...values.slice(0, MAX_VALUES - 1), text] });
  }

  finish(): TracedFunction[] {
    const visits = [...this.#visits.values()];
    const outermostFirst = visits.toSorted((one, other) => sizeOf(other.call) - sizeOf(one.call));
    const owners = visits.map((visit) => outermostFirst.find(({ call }) => contains(call, visit.call))!.call);
    return [...new Set(owners)].map((call) => {
      const within = visits.filter((_visit, at) => owners[at] === call);
      const lines = within.flatMap((visit) => [...visit.lines]);
      return {
        file: path.relative('', call.file).replaceAll(path.sep, '/'),
        name: this.#secrets.mask(call.functionName),
        firstLine: call.firstLine,
        lastLine: Math.max(call.lastLine, ...lines),
        lines,
        reads: within.flatMap(({ reads }) => [...reads.values()]).map((read) => this.#mask(read)),
      };
    });
  }

  #describe(label: string, value: unknown): string | undefined {
    const { mask, texts } = this.#secrets;
    const { text, shown } = briefOf(value, VALUE_LENGTH) ?? {};
    if (texts === undefined || !text?.includes('"')) return text;
    // This label might identify the value as a credential, which must then be masked under any other name too.
    texts.search(`${label} = ${text}`);
    const asField = maskAt(mask, [lastNameIn(label)], shown);
    // The value may also come from a list, such as an entry in a loop over a Map.
    const [asItem] = mask([asField]);
    return briefOf(asItem, Infinity)?.text;
  }

  #mask(read: TracedRead): TracedRead {
    const { mask, texts } = this.#secrets;
    const values = read.values
      .map(maskFor(this.#secrets, read.label))
      // Also mask parts of credentials, such as a token's signature, which code reads when it builds or splits them.
      .map((value) => value.replaceAll(STRING, (_quoted, piece: string) => `"${texts?.maskPiece(piece) ?? piece}"`));
    return { ...read, label: mask(read.label), values };
  }

  #visitOf(call: TrackedCall): Visit {
    const key = `${call.file}:${call.firstLine}-${call.lastLine}`;
    return this.#visits.getOrInsertComputed(key, () => ({ call, lines: new Set(), reads: new Map() }));
  }
}

function sizeOf({ firstLine, lastLine }: TrackedCall): number {
  return lastLine - firstLine;
}

function contains(outer: TrackedCall, inner: TrackedCall): boolean {
  return outer.file === inner.file && outer.firstLine <= inner.firstLine && inner.lastLine <= outer.lastLine;
}
