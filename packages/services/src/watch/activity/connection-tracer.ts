/** Traces the calls on an outgoing connection as the process sees them, with any faults already applied. */
import zlib from 'node:zlib';
import type { TcpConnection } from '@barksim/processes';
import type { Call, CallEvent, ConnectionStep, Protocol, Reading } from '@barksim/wire';
import type { GuestActivity } from './guest-activity.ts';
import { currentContext, type Context } from './origins.ts';
import { traitsOf, UNKNOWN_PROTOCOL, type TracedCall } from './traced-call.ts';

export class ConnectionTracer {
  /** The group of the node at the other end. */
  readonly #server: string;
  readonly #activity: GuestActivity;
  readonly #target: string;
  readonly #connection: TcpConnection;
  /** The async context of the code that opened the connection, which identifies its source line. */
  readonly #context: Context = currentContext();
  #hasCalls = false;
  #sentBytes = 0;
  #arrivedBytes = 0;
  #receivedBytes = 0;
  /** The number of bytes that the server had written when the latest call arrived. */
  #replyOffset = 0;
  /** The calls that haven't reached the server yet, each with the byte offset of the write that started it. */
  readonly #inFlight: { readonly call: TracedCall; readonly offset: number }[] = [];
  readonly #unhandled: { readonly id: string; readonly title: string }[] = [];
  /** The calls started by the latest write. */
  #newest: { readonly call: TracedCall; readonly kind: string }[] = [];
  readonly #records = new WeakMap<Call, TracedCall>();

  constructor(activity: GuestActivity, server: string, connection: TcpConnection) {
    const { peer, id } = connection.endpoints;
    this.#connection = connection;
    this.#activity = activity;
    this.#server = server;
    this.#target = activity.trace.nameOf(peer);
    activity.deliveries.set(id, this);
    activity.connections.push(connection.endpoints);
    this.#note({ id, type: 'start', target: this.#target });
    const { middlebox } = connection;
    if (middlebox !== undefined)
      middlebox.onForget = () => this.#note({ id, type: 'drop', isBusy: middlebox.action === 'reset-server' });
  }

  get #id(): number {
    return this.#connection.endpoints.id;
  }

  #note(step: ConnectionStep): void {
    this.#hasCalls ||= step.type === 'call';
    this.#activity.trace.addConnection(this.#activity.node, step);
  }

  onOpen(): void {
    this.#note({ id: this.#id, type: 'open' });
  }

  onBreak(cause: string): void {
    // If the process closed its side first, the peer's EOF is just part of a normal close.
    if (cause === 'EOF' && this.#connection.hasEnded) this.onClose();
    else this.#note({ id: this.#id, type: 'end', cause });
  }

  onClose(): void {
    this.#note({ id: this.#id, type: 'end' });
  }

  noteProcessEnd(side: 'client' | 'server'): void {
    if (this.#hasCalls) this.#note({ id: this.#id, type: 'process-end', side });
  }

  /** Traces the call events parsed from one socket write of `length` bytes. Call this for every write. */
  onSent(readings: readonly Reading[], length: number): void {
    this.#newest = [];
    this.trace(readings);
    this.#sentBytes += length;
  }

  /** Traces the call events parsed from one socket read of `length` bytes. Call this for every read. */
  onReceived(readings: readonly Reading[], length: number): void {
    this.trace(readings);
    this.#receivedBytes += length;
  }

  trace(readings: readonly Reading[]): void {
    for (const { protocol, events } of readings) for (const event of events) this.#onEvent(event, protocol!);
  }

  /** Traces a connection that failed before any call. `fetch` and `node:http` requests trace their own failures. */
  onConnectFailed(code: string, port: string): void {
    if (this.#activity.awaitsConnection) return;
    const title = `connect to port ${port}`;
    const kind = `connect to ${this.#server}`;
    const start = { ...UNKNOWN_PROTOCOL, target: this.#target, title, kind, request: { body: '' } } as const;
    this.#activity.start(start, this.#context).end(code, true);
  }

  /** Of the calls sent in the latest socket write, returns the first of this kind, or else the very first. */
  findNewest(kind: string): TracedCall | undefined {
    return (this.#newest.find((each) => each.kind === kind) ?? this.#newest[0])?.call;
  }

  /** Marks a request as not sent, because `serialRuns` will send it later. Its eventual timeout isn't traced. */
  withdraw(call: Call): void {
    this.#records.get(call)?.update({ isWithdrawn: true });
    this.#records.get(call)?.end('not sent: the trial sends it later', false);
    this.#records.delete(call);
  }

  /** Records that the server received `length` more bytes. `writtenBytes` is the total that it has written. */
  noteArrival(length: number, writtenBytes: number, worker: number | undefined): void {
    this.#arrivedBytes += length;
    while (this.#inFlight.length > 0 && this.#inFlight[0]!.offset < this.#arrivedBytes) {
      this.#inFlight.shift()!.call.arrive(worker);
      this.#replyOffset = writtenBytes;
    }
  }

  /** Returns the id of the oldest unhandled HTTP request with this method and path, such as `GET /cart`. */
  takeRequest(title: string): string | undefined {
    const at = this.#unhandled.findIndex((each) => each.title === title);
    return at < 0 ? undefined : this.#unhandled.splice(at, 1)[0]!.id;
  }

  #onEvent(event: CallEvent, protocol: Protocol): void {
    if (event.type === 'push') return this.#notePushed(protocol, event.describe());
    if (event.type === 'call') return this.#begin(event.call, protocol);
    // An unknown protocol's reader treats any bytes as a reply, even those written before the call arrived.
    const predatesCall = this.#inFlight.length > 0 || this.#receivedBytes < this.#replyOffset;
    if (event.type === 'reply' && protocol.replies === 'unknown' && predatesCall)
      return this.#notePushed(protocol, event.describe().reply!.body.trim());
    const record = 'call' in event ? this.#records.get(event.call) : undefined;
    if (record === undefined) return;
    switch (event.type) {
      case 'request-body':
      case 'reply-head':
      case 'reply-body':
        return record.updateBodies(() => event.call.describe());
      case 'transaction':
        return record.update({ firstBatch: event.id });
      case 'reply':
      case 'cancel':
      case 'break':
        // No code is awaiting the reply to a one-way message.
        if (event.type === 'reply' && protocol.replies !== 'unknown') this.#activity.noteAnswered(record);
        return record.endWith(event.describe());
      default:
    }
  }

  #begin(call: Call, protocol: Protocol): void {
    if (call.isPreparation === true) return;
    const { kind, http, batch } = call;
    const shown = call.describe();
    const { title, request } = shown;
    const announced = http && this.#activity.takeAnnounced(title, http.host);
    announced?.update({ target: this.#target, kind, request });
    const record =
      announced ??
      this.#activity.start({
        ...traitsOf(protocol),
        kind,
        ...shown,
        ...(batch !== undefined && { batch }),
        target: this.#target,
      });
    this.#records.set(call, record);
    // HTTP/1 clients open connections on demand, so they aren't expected to replace a lost one.
    const type = protocol.replies !== 'status' || protocol.isMultiplexed === true ? 'call' : 'request';
    this.#note({ id: this.#id, type, call: record.id });
    this.#inFlight.push({ call: record, offset: this.#sentBytes });
    this.#newest.push({ call: record, kind });
    if (http !== undefined) this.#unhandled.push({ id: record.id, title });
    // If a reply does arrive, it overrides this outcome.
    if (protocol.replies === 'unknown') record.endSilently('sent');
  }

  #notePushed(protocol: Protocol, text: string): void {
    const title = `receives ${text}`;
    const kind = `message from ${this.#server}`;
    const call = this.#activity.start(
      { ...traitsOf(protocol), target: this.#target, title, kind, request: { body: '' }, isPushed: true },
      {},
    );
    this.#note({ id: this.#id, type: 'call', call: call.id });
    call.end('pushed', false, { body: text });
  }
}

/** Decompresses a body, even a partial one. Returns undefined if the bytes don't match the encoding. */
export function decompress(body: string, encoding: string): Uint8Array | undefined {
  const { Z_SYNC_FLUSH, BROTLI_OPERATION_FLUSH } = zlib.constants;
  const bytes = Buffer.from(body, 'latin1');
  try {
    if (encoding === 'br') return zlib.brotliDecompressSync(bytes, { finishFlush: BROTLI_OPERATION_FLUSH });
    if (encoding === 'gzip' || encoding === 'deflate') return zlib.unzipSync(bytes, { finishFlush: Z_SYNC_FLUSH });
  } catch {
    // Fall back to showing the raw body.
  }
  return undefined;
}
