/** Records the calls on a connection that a process has opened. It gets the bytes as the process does, after all faults. */
import { HELLO_START } from '@barksim/processes';
import type { CallStart, NodeId } from '@barksim/sim-core';
import { isRedisCommand, readStartLine } from '@barksim/wire';
import { PREFACE } from '@barksim/wire/http2';
import { isPostgresStart } from '@barksim/wire/postgres';
import type { Delivery, GuestActivity } from './guest-activity.ts';
import { Http2Recorder, HttpRecorder } from './http-recorders.ts';
import { currentContext, type Context } from './origins.ts';
import type { RecordedCall } from './recorded-call.ts';
import { RedisRecorder } from './redis-recorder.ts';
import { SqlRecorder } from './sql-recorder.ts';
import { TextRecorder } from './text-recorders.ts';

/** Finds the calls of one protocol. */
export interface ProtocolRecorder {
  onSent(bytes: string): void;
  onReceived(bytes: string): void;
  /** Ends the open calls. `outcome` is `CLOSED`, `GIVEN_UP` or the code of an error. */
  onBreak(outcome: string): void;
}

export class ConnectionRecorder implements Delivery {
  /** The group of the node at the other end. */
  readonly server: string;
  /** Undefined until the process sends data. */
  protocol: ProtocolRecorder | undefined = undefined;
  readonly #activity: GuestActivity;
  readonly #target: string;
  /** Of the code that has opened the connection. */
  readonly #context: Context = currentContext();
  #sentBytes = 0;
  #arrivedBytes = 0;
  /** The calls that have not arrived, with the position of the write in which they start. */
  readonly #inFlight: { readonly call: RecordedCall; readonly offset: number }[] = [];
  readonly #unhandled: { readonly id: string; readonly title: string }[] = [];
  /** The calls that start in the last write. */
  #newest: { readonly call: RecordedCall; readonly kind: string }[] = [];
  #awaitsHello = false;
  /** The bytes that the server has sent before the protocol is known. */
  #greeting = '';
  #isBroken = false;

  constructor(activity: GuestActivity, server: string, { peer, id }: { readonly peer: NodeId; readonly id: number }) {
    this.#activity = activity;
    this.server = server;
    this.#target = activity.trace.nameOf(peer);
    activity.deliveries.set(id, this);
  }

  onSent(bytes: string): void {
    this.#newest = [];
    if (bytes.startsWith(HELLO_START)) this.#awaitsHello = true;
    else if (bytes !== '') (this.protocol ?? this.#chooseProtocol(bytes)).onSent(bytes);
    this.#sentBytes += bytes.length;
  }

  #chooseProtocol(bytes: string): ProtocolRecorder {
    if (bytes.startsWith(PREFACE)) this.protocol = new Http2Recorder(this);
    else if (readStartLine(bytes) !== undefined) this.protocol = new HttpRecorder(this);
    else if (isPostgresStart(bytes)) this.protocol = new SqlRecorder(this);
    else this.protocol = isRedisCommand(bytes) ? new RedisRecorder(this) : new TextRecorder(this);
    if (this.#greeting !== '') this.protocol.onReceived(this.#greeting);
    return this.protocol;
  }

  onReceived(received: string): void {
    const start = this.#awaitsHello ? received.indexOf('\n') + 1 : 0;
    if (start > 0) this.#awaitsHello = false;
    const bytes = received.slice(start);
    if (this.#awaitsHello || bytes === '') return;
    if (this.protocol === undefined) this.#greeting += bytes;
    else this.protocol.onReceived(bytes);
  }

  onBreak(outcome: string): void {
    if (this.#isBroken) return;
    this.#isBroken = true;
    this.protocol?.onBreak(outcome);
  }

  /** A request of `fetch` or `node:http` shows the failure itself. */
  onConnectFailed(code: string, port: string): void {
    if (this.protocol !== undefined || this.#activity.awaitsConnection) return;
    const [title, kind] = [`connect to port ${port}`, `connect to ${this.server}`];
    const start = { protocol: 'other', target: this.#target, title, kind, request: { body: '' } } as const;
    this.#activity.start(start, this.#context).end(code, true);
  }

  /** Starts a call in the bytes that are being written. `host` is the one that an HTTP request names. */
  begin(start: Omit<CallStart, 'id' | 'target'>, host?: string): RecordedCall {
    const { title, kind, request } = start;
    const announced = host === undefined ? undefined : this.#activity.takeAnnounced(title, host);
    announced?.update({ target: this.#target, kind, request });
    const call = announced ?? this.#activity.start({ ...start, target: this.#target });
    this.#inFlight.push({ call, offset: this.#sentBytes });
    this.#newest.push({ call, kind });
    if (host !== undefined) this.#unhandled.push({ id: call.id, title });
    return call;
  }

  /** Call this before the program gets the reply that has ended a call. */
  noteAnswered(call: RecordedCall): void {
    this.#activity.noteAnswered(call);
  }

  /** Returns the number that the server has given to the transaction which a batch has begun. */
  findTransaction(batchId: string): number | undefined {
    return this.#activity.findTransaction(this.#target, batchId);
  }

  /** Records a message of the server that replies to no call. */
  notePushed(protocol: CallStart['protocol'], text: string): void {
    const [title, kind] = [`receives ${text}`, `message from ${this.server}`];
    const call = this.#activity.start({ protocol, target: this.#target, title, kind, request: { body: '' } }, {});
    call.end('pushed', false, { body: text });
  }

  /** Returns the call of the last write that a fault for this kind aims at. */
  findNewest(kind: string): RecordedCall | undefined {
    return (this.#newest.find((each) => each.kind === kind) ?? this.#newest[0])?.call;
  }

  noteArrival(length: number): void {
    this.#arrivedBytes += length;
    while (this.#inFlight.length > 0 && this.#inFlight[0]!.offset < this.#arrivedBytes)
      this.#inFlight.shift()!.call.arrive();
  }

  takeRequest(title: string): string | undefined {
    const at = this.#unhandled.findIndex((each) => each.title === title);
    return at < 0 ? undefined : this.#unhandled.splice(at, 1)[0]!.id;
  }
}
