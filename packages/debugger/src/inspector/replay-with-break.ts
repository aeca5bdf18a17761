/**
 * Replays a run in a debugger such as Chrome or VS Code. The run stops at the first line of the user's code in an event,
 * and later at the breakpoints and `debugger` statements of the user.
 *
 * The inspector opens only when the run has reached the event, so no breakpoint can stop it earlier.
 */
import inspector, { type Debugger, type Runtime } from 'node:inspector';
import { formatMicros, Timeline, type TraceLine } from '@barksim/sim-core';
import { withoutGuards, type World } from '@barksim/sim-core/internal';
import type { DebugTarget } from '../target.ts';

export interface BreakOptions {
  readonly target: DebugTarget;
  /** Index of the event, from 1. If it runs no code of the user, the run stops in the next event that does. */
  readonly breakAt: number;
  /** Whether the script with this URL is the user's. */
  readonly isUserCode: (url: string) => boolean;
  /** Called with each line that tells the user where to attach and where the run stops, and with the output of nodes. */
  readonly announce: (line: string) => void;
}

export interface BreakReport {
  readonly events: number;
  readonly fingerprint: string;
  readonly stoppedIn: number;
}

interface FirstStop {
  readonly event: number;
  readonly location: Debugger.Location;
}

/** Throws RangeError if the run has no such event, or if no node runs any code from there on. */
export function replayWithBreak({ target, breakAt, isUserCode, announce }: BreakOptions): BreakReport {
  // A debugger that Node's own options have attached would stop in each of the following executions.
  if (inspector.url() !== undefined) inspector.close();
  const { scenario, seed, savedViolation: _saved, ...timelineOptions } = target;
  const timeline = new Timeline(scenario, seed, timelineOptions);
  if (!Number.isInteger(breakAt) || breakAt < 1 || breakAt > timeline.totalEvents) {
    throw new RangeError(`invalid event ${breakAt}: expected an integer from 1 to ${timeline.totalEvents}`);
  }
  const stop =
    findFirstStop(timeline, breakAt, (session) => listPlaces(session, isUserCode)) ??
    // The programs of a built-in scenario are part of barksim.
    findFirstStop(timeline, breakAt, listHandlers);
  if (stop === undefined) throw new RangeError(`no node runs any code from event ${breakAt} on: choose an earlier one`);
  const { node = 'the simulator', atMicros } = timeline.eventAt(stop.event).header;

  // Within an event, a write of barksim would count as output of the running process, and cause the next note.
  const notes: TraceLine[] = [];
  const printNotes = (): void => {
    if (notes.length > 0) withoutGuards(() => notes.splice(0).forEach((note) => announce(describeNote(note))));
  };
  const world = timeline.worldAt(stop.event - 1, () => (line) => void (line.kind === 'note' && notes.push(line)));
  printNotes();
  if (stop.event !== breakAt) announce(`Event ${breakAt} runs none of your code.`);
  announce(`Stopping in event ${stop.event}, on ${node}, at ${formatMicros(atMicros)}.`);
  waitForDebugger(announce);
  withSession((session) => {
    ask(session, 'Debugger.enable');
    ask(session, 'Debugger.setBreakpoint', { location: stop.location });
    session.once('Debugger.paused', () => ask(session, 'Debugger.disable'));
    timeline.advance(world, timeline.totalEvents, printNotes);
  });
  world.dispose();
  const { violation } = timeline;
  announce(
    violation === undefined
      ? 'The run has ended without a violation.'
      : `The run has ended with a violation of ${violation.property}, in event ${violation.eventIndex}.`,
  );
  return { events: world.eventCount, fingerprint: world.fingerprint.toString(), stoppedIn: stop.event };
}

/** Returns a line with the output of a process, or with a note of another program. */
function describeNote({ atMicros, node, data }: TraceLine): string {
  return `${formatMicros(atMicros)}  ${node}: ${String(data)}`;
}

/** The inspector can reach a value only through a global. */
const SHARED = "globalThis[Symbol.for('barksim.break')]";

function share(value: unknown): void {
  Object.defineProperty(globalThis, Symbol.for('barksim.break'), { value, configurable: true });
}

/** Executes the run from an event on, until it reaches one of the listed places. */
function findFirstStop(
  timeline: Timeline,
  first: number,
  list: (session: inspector.Session, world: World) => Debugger.Location[],
): FirstStop | undefined {
  const world = timeline.worldAt(first - 1);
  let stop: FirstStop | undefined;
  withSession((session) => {
    const places = list(session, world);
    // Only the conditions run. After a pause without a debugger, `waitForDebugger` of Node.js would never return.
    ask(session, 'Debugger.setSkipAllPauses', { skip: true });
    share((at: number) => void (stop ??= { event: world.eventCount, location: places[at]! }));
    for (const [at, location] of places.entries())
      ask(session, 'Debugger.setBreakpoint', { location, condition: `${SHARED}(${at})` });
    for (let event = first; event <= timeline.totalEvents; event += 1) {
      timeline.advance(world, event);
      if (stop !== undefined) return;
    }
  });
  world.dispose();
  return stop;
}

/** V8 returns at most this many places at once. */
const MAX_PLACES = 1_000;

/** Returns all places of the accepted scripts. The timeline has loaded all scripts of the run. */
function listPlaces(session: inspector.Session, accepts: (url: string) => boolean): Debugger.Location[] {
  const scriptIds: string[] = [];
  session.on('Debugger.scriptParsed', ({ params }) => void (accepts(params.url) && scriptIds.push(params.scriptId)));
  ask(session, 'Debugger.enable');
  const listFrom = (start: Debugger.Location): Debugger.Location[] => {
    const places: Debugger.Location[] = ask(session, 'Debugger.getPossibleBreakpoints', { start })?.locations ?? [];
    return places.length < MAX_PLACES ? places : [...places.slice(0, -1), ...listFrom(places.at(-1)!)];
  };
  return scriptIds.flatMap((scriptId) => listFrom({ scriptId, lineNumber: 0 }));
}

/** Returns the start of each handler of the nodes. */
function listHandlers(session: inspector.Session, { nodes }: World): Debugger.Location[] {
  ask(session, 'Debugger.enable');
  const names = ['start', 'onMessage', 'onTimer'] as const;
  return [...new Set(nodes.flatMap(({ program }) => names.map((name) => program[name])))].flatMap((handler) => {
    share(handler);
    const { objectId } = ask(session, 'Runtime.evaluate', { expression: SHARED }).result;
    const properties: Runtime.InternalPropertyDescriptor[] =
      ask(session, 'Runtime.getProperties', { objectId, ownProperties: true })?.internalProperties ?? [];
    return properties.find(({ name }) => name === '[[FunctionLocation]]')?.value?.value ?? [];
  });
}

function withSession(body: (session: inspector.Session) => void): void {
  const session = new inspector.Session();
  session.connect();
  try {
    body(session);
  } finally {
    session.disconnect();
  }
}

/** A session of this thread replies synchronously. Returns undefined if it refuses the request. */
function ask(session: inspector.Session, method: string, parameters: object = {}): any {
  let reply: object | undefined;
  session.post(method, parameters, (_error, result) => void (reply = result));
  return reply;
}

function waitForDebugger(announce: BreakOptions['announce']): void {
  inspector.open();
  // Another process uses the port.
  if (inspector.url() === undefined) inspector.open(0);
  announce(`Waiting for a debugger at ${inspector.url()}. Open chrome://inspect, or attach from an editor.`);
  inspector.waitForDebugger();
}
