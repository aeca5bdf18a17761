/**
 * Follows the calls that a process makes on one connection, and counts them by outcome. It reads the bytes, so it works for
 * every client library.
 *
 * In other protocols than HTTP/1 and HTTP/2, each write is a call, and any bytes from the server reply to all of them.
 * Such a connection counts as one request, which is one-way until the server sends any bytes.
 */
import { HELLO_START } from '@barksim/processes';
import type { Call, Micros } from '@barksim/sim-core';
import { findHttp2Messages, httpKind, isRedisCommand, MessageReader, readStartLine, streamKind } from '@barksim/wire';
import { PREFACE } from '@barksim/wire/http2';
import { isPostgresStart, SqlCalls } from '@barksim/wire/postgres';
import { BodyOutline } from './body-outline.ts';

/** The first frame of an HTTP/2 server, after its length. It can arrive before the client has sent anything. */
const SETTINGS_HEADER = '\x04\0\0\0\0\0';
/** A RST_STREAM frame. The group is its stream. */
// oxlint-disable-next-line no-control-regex -- Frames are binary.
const RESET_FRAME = /\0\0\x04\x03\0([^]{4})/g;
/** Enough for the header of a frame and the field `:status`. */
const RESPONSE_START_BYTES = 32;

type Settle = (outcome: string) => void;

/** A call whose reply is not complete. A call of HTTP/2 ends with the head of its response. */
export interface OpenCall extends Call {
  /** On the monotonic clock of the caller. */
  readonly startedAtMicros: Micros;
  /** Set once the head of an HTTP response has arrived. */
  status?: number;
  hasLength?: boolean;
  /** The part of its body that has arrived. */
  body?: BodyOutline;
  readonly isHttp?: boolean;
  readonly isRedis?: boolean;
  readonly isSql?: boolean;
}

interface CountedCall extends OpenCall {
  readonly settle: Settle;
  /** Only for HTTP/2. */
  readonly stream?: number;
}

/** The process, as the calls of a connection need it. */
export interface Caller {
  /** The group of the node at the other end. */
  readonly server: string;
  now(): Micros;
  countRequest(): Settle;
  onReply(call: OpenCall): void;
  /** Gets the values of secret columns. Those of a statement come before its bytes are sent. */
  readonly onSecret?: (value: string) => void;
}

export class OutgoingCalls {
  /** Undefined until one side sends data. An upgrade changes `http` to `other`. */
  protocol: 'http' | 'http2' | 'other' | undefined = undefined;
  readonly #caller: Caller;
  /** Oldest first. */
  #open: CountedCall[] = [];
  /** The first request, if it was counted before its bytes were written. */
  #awaitsConnection: Settle | undefined = undefined;
  /** Counts the outcome of a connection with another protocol. */
  #settleOther: Settle | undefined = undefined;
  /** Whether the reply to a TLS handshake is still to come. */
  #awaitsHello = false;
  /** Set if the server is PostgreSQL. */
  #sql: SqlCalls | undefined = undefined;
  /** The last bytes from an HTTP/2 server. */
  #tail = '';
  readonly #responses = new MessageReader('response', {
    onHead: (status, head) => this.#onHead(status, /\r\ncontent-length: *\d/i.test(head)),
    onBody: (bytes) => this.#open[0] && (this.#open[0].body ??= new BodyOutline()).add(bytes, 'latin1'),
    onComplete: () => this.#complete(0),
  });

  constructor(caller: Caller) {
    this.#caller = caller;
  }

  /** Oldest first. Of other protocols, only the first call since the last reply. */
  get open(): readonly OpenCall[] {
    return this.#open;
  }

  #startRequest(): Settle {
    const settle = this.#awaitsConnection ?? this.#caller.countRequest();
    this.#awaitsConnection = undefined;
    return settle;
  }

  /** Counts the request of a client that writes only to an open connection, such as `fetch`. It may never open. */
  onConnectUnanswered(): void {
    if (this.protocol === undefined) this.#awaitsConnection ??= this.#caller.countRequest();
  }

  onConnectFailed(outcome: string): void {
    (this.#open.shift()?.settle ?? this.#startRequest())(outcome);
  }

  /** Returns the calls that start in these bytes. */
  onSent(bytes: string): readonly Call[] {
    if (bytes === '') return [];
    if (this.protocol !== 'other' && bytes.startsWith(HELLO_START)) {
      this.#awaitsHello = true;
      return [];
    }
    if (this.protocol !== 'other' && bytes.startsWith(PREFACE)) this.protocol = 'http2';
    const { server } = this.#caller;
    if (this.protocol === 'http2') {
      const calls = findHttp2Messages(bytes).map(({ start, stream }) =>
        this.#begin({
          kind: httpKind(server, start),
          medium: 'stream',
          isHttp: true,
          settle: this.#startRequest(),
          stream,
        }),
      );
      this.#forgetResetStreams(bytes);
      return calls;
    }
    const start = this.protocol === 'other' ? undefined : readStartLine(bytes);
    if (start !== undefined) {
      this.protocol = 'http';
      return [
        this.#begin({ kind: httpKind(server, start), medium: 'http', isHttp: true, settle: this.#startRequest() }),
      ];
    }
    if (this.protocol === 'http') return [];
    if (this.protocol === undefined && isPostgresStart(bytes)) this.#sql = new SqlCalls(server, this.#caller.onSecret);
    if (this.protocol === undefined) this.#beginOther()('one-way');
    const named = this.#nameOther(bytes);
    if (named === undefined) return [];
    const call = { ...named, medium: 'stream', settle: () => {} } as const;
    return [this.#open.length > 0 ? call : this.#begin(call)];
  }

  /** Returns undefined if the bytes need no reply. */
  #nameOther(bytes: string): Pick<OpenCall, 'kind' | 'isCommit' | 'isRedis' | 'isSql'> | undefined {
    if (this.#sql === undefined)
      return { kind: streamKind(this.#caller.server, bytes), isRedis: isRedisCommand(bytes) };
    const call = this.#sql.onSent(bytes);
    return call && { ...call, isSql: true };
  }

  #begin(call: Omit<CountedCall, 'startedAtMicros'>): Call {
    this.#open.push({ ...call, startedAtMicros: this.#caller.now() });
    return call;
  }

  #beginOther(): Settle {
    this.protocol = 'other';
    return (this.#settleOther = this.#startRequest());
  }

  onReceived(received: string): void {
    const start = this.#awaitsHello ? received.indexOf('\n') + 1 : 0;
    if (start > 0) this.#awaitsHello = false;
    const bytes = received.slice(start);
    if (this.#awaitsHello || bytes === '') return;
    if (this.protocol === undefined && bytes.startsWith(SETTINGS_HEADER, 3)) this.protocol = 'http2';
    if (this.protocol === 'http2') return this.#onFrames(bytes);
    if (this.protocol === 'http') return this.#responses.read(bytes);
    if (this.protocol === undefined) this.#beginOther();
    this.#sql?.onReceived(bytes);
    this.#settleOther?.('answered');
    this.#settleOther = undefined;
    this.#complete(0);
  }

  #complete(position: number): void {
    for (const call of this.#open.splice(position, 1)) this.#caller.onReply(call);
  }

  #forgetResetStreams(bytes: string): void {
    for (const [, id] of bytes.matchAll(RESET_FRAME))
      this.#open = this.#open.filter(({ stream }) => stream !== Buffer.from(id!, 'latin1').readUInt32BE());
  }

  /** The server sends no more data. */
  onEnd(): void {
    if (this.protocol === 'http') this.#responses.end();
  }

  #onHead(status: number, hasLength: boolean): boolean {
    const [call] = this.#open;
    if (call === undefined) return true;
    call.status = status;
    call.hasLength = hasLength;
    call.settle(status === 101 ? 'answered' : `${Math.floor(status / 100)}xx`);
    if (status === 101) this.protocol = 'other';
    return !/^(?:HEAD|CONNECT) /.test(call.kind);
  }

  #onFrames(bytes: string): void {
    for (const { stream, start: status } of findHttp2Messages(this.#tail + bytes)) {
      const at = /^[2-5]/.test(status) ? this.#open.findIndex((call) => call.stream === stream) : -1;
      if (at < 0) continue;
      this.#open[at]!.status = Number.parseInt(status, 10);
      this.#open[at]!.settle(`${status[0]}xx`);
      this.#complete(at);
    }
    this.#forgetResetStreams(this.#tail + bytes);
    this.#tail = (this.#tail + bytes).slice(-RESPONSE_START_BYTES);
  }
}
