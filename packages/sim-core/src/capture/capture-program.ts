/** Logs a program's events on a real cluster for later replay. Messages and timers are tagged with their origin. */
import type { Typed } from '../values/ids.ts';
import type { AnyProgram, Host } from '../contract/node-contract.ts';
import { payloadText } from '../values/payload.ts';
import type { Micros } from '../values/time.ts';
import type { EventCause, CaptureEntry, Tag } from './capture.ts';
import { hashOfMessage, onTappedTimer, TAP_TIMER_TYPES, tappedHost, type Tap } from './tapped-host.ts';

export interface CaptureSink {
  readonly boot: number;
  /** Appends entries to the capture. Once this returns, they must survive a process crash. */
  write(entries: readonly CaptureEntry[]): void;
  diskPosition(): number;
  /** Returns the time of day, which only needs to agree roughly across nodes. */
  nowMicros(): Micros;
}

interface Tagged extends Typed {
  readonly captureTag?: Tag;
  readonly value: Typed;
}

/** Wraps a program to log its events until it exits. The host must buffer sends until each handler returns. */
export function captureProgram(program: AnyProgram, sink: CaptureSink): AnyProgram {
  const entries: CaptureEntry[] = [];
  let tagCount = 0;

  function tagged(value: Typed): Required<Tagged> {
    tagCount += 1;
    return { type: value.type, captureTag: `${sink.boot}.${tagCount}`, value };
  }

  const tapOf = (host: Host): Tap => ({
    clock: host.clock,
    send(to, message) {
      const sent = tagged(message);
      entries.push(['send', `${to} ${message.type}`, hashOfMessage(message), sent.captureTag]);
      host.send(to, sent);
    },
    timer(timer, start) {
      const started = tagged(timer);
      const id = start(started) ?? 0;
      entries.push(['timer', timer.type, id, started.captureTag]);
      return id;
    },
    cancelTimer: (id) => host.cancelTimer(id),
    result(kind, call) {
      const value = call();
      entries.push([kind, '', value]);
      return value;
    },
    beforeWrite(subject) {
      entries.push(['write', subject, sink.diskPosition()]);
      sink.write(entries.splice(0));
    },
  });

  function capture<Result>(cause: EventCause, host: Host, handler: (host: Host) => Result): Result {
    entries.push(['event', sink.nowMicros(), host.clock.monotonic(), host.clock.wall(), cause]);
    try {
      return handler(tappedHost(host, tapOf(host)));
    } finally {
      entries.push(['end']);
      sink.write(entries.splice(0));
    }
  }

  return {
    ...program,
    timerTypes: [...program.timerTypes, ...TAP_TIMER_TYPES],
    start: (host, options) => capture(['boot'], host, (tapped) => program.start(tapped, options)),
    onMessage(state, { captureTag, value }: Tagged, from, host) {
      if (captureTag === undefined)
        throw new Error(`node ${from} is not capturing: turn capturing on for all nodes, or for none`);
      capture(['tag', from, captureTag], host, (tapped) => program.onMessage(state, value, from, tapped));
    },
    onTimer(state, timer: Tagged, host) {
      const { captureTag, value } = timer;
      if (captureTag === undefined)
        capture(['input', withTextPayloads(timer)], host, (tapped) => program.onTimer(state, timer, tapped));
      else capture(['tag', host.id, captureTag], host, (tapped) => onTappedTimer(program, state, value, tapped));
    },
  };
}

function withTextPayloads(value: any): any {
  if (value instanceof Uint8Array) return payloadText(value);
  if (Array.isArray(value)) return value.map(withTextPayloads);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, field]) => [key, withTextPayloads(field)]));
}
