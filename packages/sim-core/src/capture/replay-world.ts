/**
 * Replays a capture on a simulated cluster. Every scheduled event has a unique virtual time, so the current time
 * identifies the event being replayed. This keeps the replay stateless, and checkpoints work as in any other run.
 */
import type { NodeSpec, WorldSpec } from '../engine/world-spec.ts';
import type { NodeId, Typed } from '../values/ids.ts';
import type { Intervention } from '../interventions/intervention.ts';
import type { AnyProgram, Host } from '../contract/node-contract.ts';
import type { WorldView } from '../properties/observer.ts';
import type { Micros } from '../values/time.ts';
import type { CallKind, HostCall, NodeInput, Schedule, ScheduledEvent } from './capture.ts';
import { hashOfMessage, onTappedTimer, TAP_TIMER_TYPES, tappedHost } from './tapped-host.ts';

/** The property violated when a replayed program behaves differently than it did on the real cluster. */
export const FOLLOWS_CAPTURE = 'node/follows-capture';

const KILLED = 137;
/** Minimal disk delays, so that the capture alone decides when syncs complete and when programs restart. */
const INSTANT_DISK = { syncMinMicros: 1, syncMaxMicros: 1, restartMicros: 2 };

/** Inputs are scheduled in batches of this size, because a node can only have a limited number of timers. */
const INPUT_BATCH_SIZE = 256;

interface NextInputs {
  readonly type: 'next-inputs';
  readonly position: number;
}

/** Returns a world spec whose nodes receive the given inputs, which must be sorted by time. */
export function withInputs(spec: WorldSpec, inputs: readonly NodeInput[]): WorldSpec {
  const nodes = spec.nodes.map((node): NodeSpec => {
    const own = inputs.filter((input) => input.node === node.name);
    return { ...node, program: programWithInputs(node.program, own) };
  });
  return { ...spec, nodes };
}

function programWithInputs(program: AnyProgram, inputs: readonly NodeInput[]): AnyProgram {
  function setTimersFrom(position: number, host: Host): void {
    const setAt = (atMicros: Micros, timer: Typed | NextInputs): void =>
      void host.after(Math.max(0, atMicros - host.clock.monotonic()), timer);
    const end = position + INPUT_BATCH_SIZE;
    for (const { atMicros, timer } of inputs.slice(position, end)) setAt(atMicros, timer);
    if (end < inputs.length) setAt(inputs[end - 1]!.atMicros, { type: 'next-inputs', position: end });
  }
  return {
    ...program,
    timerTypes: [...program.timerTypes, 'next-inputs'],
    start(host, options) {
      const now = host.clock.monotonic();
      setTimersFrom(inputs.findLastIndex(({ atMicros }) => atMicros < now) + 1, host);
      return program.start(host, options);
    },
    onTimer: (state, timer: NextInputs, host) =>
      timer.type === 'next-inputs' ? setTimersFrom(timer.position, host) : program.onTimer(state, timer, host),
  };
}

/** Makes the nodes replay recorded events, keeping the safety checks. `arrivalsOf` supplies the message timing. */
export function withSchedule({ nodes, network, observer }: WorldSpec, schedule: Schedule): WorldSpec {
  return {
    nodes: nodes.map(({ name, program, options, narrator }, id) => ({
      name,
      program: replayedProgram(program, schedule[id]!),
      options,
      restart: 'always',
      ...(narrator && { narrator }),
    })),
    network,
    disk: INSTANT_DISK,
    ...(observer && { observer: (view, report) => observer(withCapturedClocks(view, schedule), report) }),
  };
}

/** Returns an `Intervention` per message, which delivers it at its recorded time or drops it if it never arrived. */
export function arrivalsOf({ nodes }: WorldSpec, schedule: Schedule): Intervention[] {
  const counts = new Map<string, number>();
  return schedule.flatMap((events, from) =>
    events
      .flatMap(({ calls }) => calls.filter(([kind]) => kind === 'send'))
      .map(([, subject, , atMicros]): Intervention => {
        const name = `${nodes[from]!.name}>${subject.replace(/^\d+/, (to) => nodes[Number(to)]!.name)}`;
        counts.set(name, (counts.get(name) ?? 0) + 1);
        const on = `${name} #${counts.get(name)}`;
        return atMicros === undefined ? { on, action: 'drop' } : { on, action: 'at', atMicros };
      }),
  );
}

function replayedProgram(program: AnyProgram, events: readonly ScheduledEvent[]): AnyProgram {
  return {
    ...program,
    timerTypes: [...program.timerTypes, ...TAP_TIMER_TYPES],
    start: (host, options) => replayEvent(events, host, (tapped) => program.start(tapped, options)),
    onMessage: (state, message, from, host) =>
      replayEvent(events, host, (tapped) => program.onMessage(state, message, from, tapped)),
    onTimer: (state, timer, host) =>
      replayEvent(events, host, (tapped) => onTappedTimer(program, state, timer, tapped)),
  };
}

function replayEvent<Result>(events: readonly ScheduledEvent[], host: Host, handler: (host: Host) => Result): Result {
  const now = host.clock.monotonic();
  const { atMicros, monotonic, wall, calls, isCut } = events[positionAt(events, now)]!;
  let position = 0;
  const diverge = (expected: string, seen: string): never => {
    host.probe.always(false, FOLLOWS_CAPTURE, `${expected}, as in the capture`, seen);
    return host.exit(KILLED);
  };
  const nextCall = (kind: CallKind, subject: string): HostCall<Micros> => {
    const call = calls[position++];
    if (call === undefined && isCut === true) host.exit(KILLED);
    return call?.[0] === kind && call[1] === subject ? call : diverge(describe(call), describe([kind, subject, 0]));
  };
  if (atMicros !== now) diverge('no event at this time', 'an event');
  const result = handler(
    tappedHost(host, {
      clock: { monotonic: () => monotonic, wall: () => wall },
      send(to, message) {
        const call = nextCall('send', `${to} ${message.type}`);
        if (call[2] !== hashOfMessage(message)) diverge(describe(call), 'that message with different contents');
        host.send(to, message);
      },
      timer(timer) {
        const [, , id, firesAtMicros] = nextCall('timer', timer.type);
        if (firesAtMicros !== undefined) host.after(firesAtMicros - now, timer);
        return id;
      },
      // Nothing to cancel, because a replay only sets the timers that fired in the capture.
      cancelTimer() {},
      result: (kind) => nextCall(kind, '')[2],
      beforeWrite: (subject) => void nextCall('write', subject),
    }),
  );
  if (position < calls.length) diverge(describe(calls[position]), describe(undefined));
  return result;
}

function describe(call: HostCall<Micros> | undefined): string {
  if (call === undefined) return 'the end of the handler';
  const [kind, subject] = call;
  return {
    send: subject.replace(/^(\d+) (.*)/, 'message $2 to node $1'),
    timer: `timer ${subject}`,
    reset: 'a timer reset',
    random: 'a random number',
    'free-space': 'a free-space query',
    write: `a write to a ${subject}`,
  }[kind];
}

/** Returns the position of the last event at or before a time. */
function positionAt(events: readonly ScheduledEvent[], atMicros: Micros): number {
  let low = 0;
  let high = events.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (events[middle]!.atMicros <= atMicros) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** Returns a view whose node clocks show the values recorded on the real cluster, extrapolated between events. */
function withCapturedClocks(view: WorldView, schedule: Schedule): WorldView {
  const reader = (clock: 'monotonic' | 'wall') => (node: NodeId) => {
    const events = schedule[node]!;
    const position = positionAt(events, view.nowMicros);
    const last = events[position]!;
    return Math.min(last[clock] + view.nowMicros - last.atMicros, events[position + 1]?.[clock] ?? Infinity);
  };
  const clocks: Partial<WorldView> = { monotonicClockOf: reader('monotonic'), wallClockOf: reader('wall') };
  return new Proxy(view, {
    get(_, name: keyof WorldView) {
      const member = clocks[name] ?? view[name];
      return typeof member === 'function' ? member.bind(view) : member;
    },
  });
}
