/**
 * Replays a run under an external debugger, such as Chrome DevTools or VS Code. The run pauses at the first line of
 * user code in the chosen event, and after that at the user's breakpoints and `debugger` statements.
 *
 * The inspector opens only when the run has reached the event, so no breakpoint can stop it earlier.
 */
import inspector, { type Debugger, type Runtime } from 'node:inspector';
import { formatMicros, Timeline, type TraceLine } from '@barksim/sim-core';
import { withoutGuards, type World } from '@barksim/sim-core/internal';
import type { DebugTarget } from '../target.ts';

export interface BreakOptions {
  readonly target: DebugTarget;
  /** The 1-based index of the event to pause in. If it runs no user code, the next event that does is used. */
  readonly breakAt: number;
  /** Whether the script at this URL is user code. */
  readonly isUserCode: (url: string) => boolean;
  /** Called with each line to print: where to attach, where the run pauses, and the nodes' output. */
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

/** Replays the run and pauses at `breakAt`. Throws RangeError if no code runs at or after that event. */
export function replayWithBreak({ target, breakAt, isUserCode, announce }: BreakOptions): BreakReport {
  // A debugger attached through Node's `--inspect` would pause in every preliminary replay below.
  if (inspector.url() !== undefined) inspector.close();
  const timeline = new Timeline(target.scenario, target.seed, target);
  if (!Number.isInteger(breakAt) || breakAt < 1 || breakAt > timeline.totalEvents) {
    throw new RangeError(`invalid event ${breakAt}: expected an integer from 1 to ${timeline.totalEvents}`);
  }
  const stop =
    findFirstStop(timeline, breakAt, (session) => listPlaces(session, isUserCode)) ??
    // Built-in scenarios have no user code, so fall back to the nodes' handlers.
    findFirstStop(timeline, breakAt, listHandlers);
  if (stop === undefined)
    throw new RangeError(`no node runs any code at or after event ${breakAt}: choose an earlier one`);
  const { node = 'the simulator', atMicros } = timeline.eventAt(stop.event).header;

  // Print only between events. During an event, our output would be attributed to the running process, and would itself
  // be traced as a note.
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
      ? 'The run ended without a violation.'
      : `The run ended with a violation of ${violation.property} in event ${violation.eventIndex}.`,
  );
  return { events: world.eventCount, fingerprint: world.fingerprint.toString(), stoppedIn: stop.event };
}

/** Formats a line of process output, or a note from any other kind of node. */
function describeNote({ atMicros, node, data }: TraceLine): string {
  return `${formatMicros(atMicros)}  ${node}: ${String(data)}`;
}

/** An expression that evaluates to the value last passed to `share`. The inspector can only reach globals. */
const SHARED = "globalThis[Symbol.for('barksim.break')]";

function share(value: unknown): void {
  Object.defineProperty(globalThis, Symbol.for('barksim.break'), { value, configurable: true });
}

/** Replays the run from event `first` until it reaches one of the locations that `list` returns. */
function findFirstStop(
  timeline: Timeline,
  first: number,
  list: (session: inspector.Session, world: World) => Debugger.Location[],
): FirstStop | undefined {
  const world = timeline.worldAt(first - 1);
  let stop: FirstStop | undefined;
  withSession((session) => {
    const places = list(session, world);
    // Evaluate conditions but never pause: after a pause with no debugger attached, `waitForDebugger` never returns.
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

/** V8 returns at most this many breakpoint locations per request. */
const MAX_PLACES = 1_000;

/** Lists all possible breakpoint locations in the loaded scripts whose URL passes `accepts`. */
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

/** Returns the start location of every node's handlers. */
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

/** Sends an inspector request, which is synchronous on the same thread. Returns undefined if it fails. */
function ask(session: inspector.Session, method: string, parameters: object = {}): any {
  let reply: object | undefined;
  session.post(method, parameters, (_error, result) => void (reply = result));
  return reply;
}

function waitForDebugger(announce: BreakOptions['announce']): void {
  inspector.open();
  // If the default port is in use, pick a free one.
  if (inspector.url() === undefined) inspector.open(0);
  announce(`Waiting for a debugger at ${inspector.url()}. Open chrome://inspect, or attach from an editor.`);
  inspector.waitForDebugger();
}
