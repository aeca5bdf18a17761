/** Records one network, database or file call in a run's trace. */
import type { CallPlaces, SourcePlace } from '@barksim/sim-core';
import { placeOfCall } from '@barksim/processes';
import {
  MAX_KEPT_BYTES,
  type Protocol,
  type ShownReply,
  type CallBodies,
  type CallContent,
  type CallStart,
  type CallUpdate,
} from '@barksim/wire';
import type { IncomingRequest } from '../incoming-requests.ts';
import type { GuestActivity } from './guest-activity.ts';
import type { Origin } from './origins.ts';

const MAX_CALLERS = 4;
const MAX_TITLE_LENGTH = 400;
const MAX_CONTENT_LENGTH = 32_000;

type Traits = Pick<CallStart, 'protocol' | 'replies' | 'isSql'>;

/** The protocol fields to trace for datagrams, and for connections that never sent anything. */
export const UNKNOWN_PROTOCOL: Traits = { protocol: 'other', replies: 'unknown' };

/** Returns the trace fields shared by all calls that use a protocol. */
export function traitsOf({ name, replies, isSql }: Protocol): Traits {
  return { protocol: name, replies, ...(isSql && { isSql }) };
}

/** Converts a call stack to source locations: the innermost line, followed by its nearest callers. */
export function placesOf(calls: Origin['calls']): SourcePlace[] {
  // Remove duplicates, because a line with an inline callback is on the stack twice.
  const places = new Map(calls.map(placeOfCall).map((each) => [`${each.file}:${each.line}`, each]));
  return [...places.values()].slice(0, 1 + MAX_CALLERS);
}

export class TracedCall {
  readonly id: string;
  hasOrigin = false;
  hasEnded = false;
  readonly #activity: GuestActivity;
  /**
   * The incoming requests in progress when the call started. Only these can be its parent in the trace, so a call from
   * a timer isn't attributed to a request that set the timer but has since finished.
   */
  readonly #unfinished: readonly IncomingRequest[];

  constructor(activity: GuestActivity, id: string, { title, request, ...start }: Omit<CallStart, 'id'> & CallPlaces) {
    this.id = id;
    this.#activity = activity;
    this.#unfinished = activity.listUnfinished();
    activity.trace.addCall(activity.node, 'start', {
      id,
      ...start,
      title: this.#cut(title, MAX_TITLE_LENGTH).replace(/\s*\n\s*/g, ' '),
      request: this.#shorten(request),
    });
  }

  update({ request, ...facts }: Omit<CallUpdate, 'id'> & CallPlaces): void {
    this.#activity.trace.addCall(this.#activity.node, 'update', {
      id: this.id,
      ...facts,
      ...(request && { request: this.#shorten(request) }),
    });
  }

  /** Notes that a body has grown. `read` is called at most once, no matter how many chunks follow. */
  updateBodies(read: () => CallBodies): void {
    this.update({
      readBodies: () => {
        const { request, partialReply } = read();
        return this.#activity.mask({
          request: this.#shorten(request),
          ...(partialReply && { partialReply: this.#shorten(partialReply) }),
        });
      },
    });
  }

  setOrigin({ calls, request }: Origin): void {
    const [place, ...callers] = placesOf(calls);
    this.hasOrigin = true;
    this.update({
      place: place!,
      callers,
      ...(request !== undefined && this.#unfinished.includes(request.record) && { parent: request.id }),
    });
  }

  /** Records that the request reached its target. `worker` is the id of the cluster worker that received it. */
  arrive(worker?: number): void {
    this.#activity.trace.addCall(this.#activity.node, 'arrival', {
      id: this.id,
      ...(worker !== undefined && { worker }),
    });
  }

  end(outcome: string, isFailed: boolean, reply?: CallContent): void {
    this.endWith({ outcome, isFailed, ...(reply && { reply }) });
  }

  /** Ends a call that has no result. */
  endSilently(outcome: 'done' | 'sent'): void {
    this.endWith({ outcome, status: '', isFailed: false });
  }

  endWith({ outcome, reply, ...facts }: ShownReply): void {
    this.hasEnded = true;
    this.#activity.trace.addCall(this.#activity.node, 'end', {
      id: this.id,
      outcome: this.#cut(outcome, MAX_TITLE_LENGTH).replace(/\s*\n\s*/g, ' '),
      ...facts,
      ...(reply && { reply: this.#shorten(reply) }),
    });
  }

  #shorten({ head, body, wholeBytes }: CallContent): CallContent {
    const size = wholeBytes ?? (body.length > MAX_CONTENT_LENGTH ? Buffer.byteLength(body) : undefined);
    const content = { body: this.#cut(body, MAX_CONTENT_LENGTH), ...(size !== undefined && { wholeBytes: size }) };
    return head === undefined ? content : { head: this.#cut(head, MAX_CONTENT_LENGTH), ...content };
  }

  /** Truncates a string. It's masked first, because a partial credential wouldn't be recognized. */
  #cut(text: string, length: number): string {
    return text.length <= length ? text : `${this.#activity.mask(text.slice(0, MAX_KEPT_BYTES)).slice(0, length)}…`;
  }
}
