/**
 * Replays a run in a debugger such as Chrome or VS Code. The run stops before the handler of an event, and at the
 * breakpoints and `debugger` statements of the user.
 *
 * If an event runs several handlers, for example a fault that restarts nodes, the run stops before the first one. If an
 * event runs no handler, the run stops before the engine executes the event.
 */
import inspector from 'node:inspector';
import {
  formatMicros,
  Timeline,
  withGuards,
  withoutGuards,
  type TraceLine,
  type World,
} from '@barksim/sim-core/internal';
import type { DebugTarget } from '../target.ts';

export interface BreakOptions {
  readonly target: DebugTarget;
  /** Index of the event, from 1. Default: the first one, when all nodes have booted. */
  readonly breakAt?: number;
  /** Called with each line that tells the user where to attach and where the run stops, and with the output of nodes. */
  readonly announce: (line: string) => void;
  /** Port of the inspector if the process was started without --inspect and --inspect-brk. Default 9229. */
  readonly port?: number;
}

export interface BreakReport {
  readonly events: number;
  readonly fingerprint: string;
  /** The first handler of the event, such as `n2 onMessage`, or `nothing`. */
  readonly stoppedBefore: string;
}

interface HandlerCall {
  /** `n2 onMessage`. */
  readonly name: string;
  readonly program: any;
  readonly handler: Handler;
  readonly operands: readonly unknown[];
}

type Handler = 'start' | 'onMessage' | 'onTimer';

const HANDLERS: readonly Handler[] = ['start', 'onMessage', 'onTimer'];

/** Throws RangeError if the run has no such event. */
export function replayWithBreak(options: BreakOptions): BreakReport {
  const { target, breakAt = 1, announce } = options;
  const isDefault = options.breakAt === undefined;
  const { scenario, seed, recorded: _recorded, ...timelineOptions } = target;
  const timeline = new Timeline(scenario, seed, timelineOptions);
  if (!Number.isInteger(breakAt) || breakAt < 1 || breakAt > timeline.totalEvents) {
    throw new RangeError(`invalid event ${breakAt}: expected an integer from 1 to ${timeline.totalEvents}`);
  }
  // The first handler is only known after the event, so the event runs once without a stop.
  const rehearsal = timeline.worldAt(breakAt - 1);
  const stoppedBefore = firstHandlerOf(rehearsal, () => step(rehearsal, timeline));
  rehearsal.dispose();
  waitForInspector(options);
  announce(
    isDefault
      ? 'Stopping when all nodes have booted. Set breakpoints in your files, then resume.'
      : stoppedBefore === 'nothing'
        ? `Stopping before event ${breakAt}, which runs no handler.`
        : `Stopping before ${stoppedBefore} of event ${breakAt}. Use "step into" twice to enter the handler.`,
  );

  // Within an event, a write of barksim would count as output of the running process, and cause the next note.
  const notes: TraceLine[] = [];
  const printNotes = (): void => {
    if (notes.length > 0) withoutGuards(() => notes.splice(0).forEach((note) => announce(describeNote(note))));
  };
  const world = timeline.worldAt(breakAt - 1, () => (line) => void (line.kind === 'note' && notes.push(line)));
  printNotes();
  if (stoppedBefore === 'nothing') {
    breakBeforeEvent(world, timeline);
  } else {
    const unwrap = wrapHandlers(world, (call) => {
      unwrap();
      return breakBeforeHandler(call);
    });
    step(world, timeline);
  }
  printNotes();
  timeline.advance(world, timeline.totalEvents, printNotes);
  world.dispose();
  const { violation } = timeline;
  announce(
    violation === undefined
      ? 'The run has ended without a violation.'
      : `The run has ended with a violation of ${violation.property}, in event ${violation.eventIndex}.`,
  );
  return { events: world.eventCount, fingerprint: world.fingerprint.toString(), stoppedBefore };
}

/** Returns a line with the output of a process, or with a note of another program. */
function describeNote({ atMicros, node, data }: TraceLine): string {
  return `${formatMicros(atMicros)}  ${node}: ${String(data)}`;
}

function step(world: World, timeline: Timeline): void {
  withGuards(() => world.step(timeline.untilMicros), false, world.realms);
}

/** Returns the name of the first handler that runs during `body`. */
function firstHandlerOf(world: World, body: () => void): string {
  let first = 'nothing';
  const unwrap = wrapHandlers(world, ({ name, program, handler, operands }) => {
    if (first === 'nothing') first = name;
    return program[handler](...operands);
  });
  body();
  unwrap();
  return first;
}

/** Wraps every handler of every node in a function. Returns a function that removes the wrappers. */
function wrapHandlers(world: World, around: (call: HandlerCall) => unknown): () => void {
  const originals = world.nodes.map((node) => node.program);
  const nodes = world.nodes as { name: string; program: any }[];
  for (const node of nodes) {
    const { program } = node;
    const wrapped = Object.create(program) as Record<Handler, unknown>;
    for (const handler of HANDLERS) {
      const name = `${node.name} ${handler}`;
      wrapped[handler] = (...operands: unknown[]) => around({ name, program, handler, operands });
    }
    node.program = wrapped;
  }
  return () => {
    for (const [id, program] of originals.entries()) nodes[id]!.program = program;
  };
}

function breakBeforeHandler({ program, handler, operands }: HandlerCall): unknown {
  // oxlint-disable-next-line no-debugger -- stops here if an inspector is attached
  debugger;
  return program[handler](...operands);
}

function breakBeforeEvent(world: World, timeline: Timeline): void {
  withGuards(
    () => {
      // oxlint-disable-next-line no-debugger -- stops here if an inspector is attached
      debugger;
      world.step(timeline.untilMicros);
    },
    false,
    world.realms,
  );
}

/** Waits until a debugger is attached. With --inspect-brk, Node.js itself has waited already. */
function waitForInspector({ announce, port = 9229 }: BreakOptions): void {
  const isOpen = inspector.url() !== undefined;
  const hasWaited = [...process.execArgv, process.env['NODE_OPTIONS'] ?? ''].some((option) =>
    option.includes('--inspect-brk'),
  );
  if (isOpen && hasWaited) return;
  if (!isOpen) inspector.open(port, '127.0.0.1');
  // Another process uses the port.
  if (inspector.url() === undefined) inspector.open(0, '127.0.0.1');
  announce(`Waiting for a debugger at ${inspector.url()}. Open chrome://inspect, or attach from an editor.`);
  inspector.waitForDebugger();
}
