/**
 * One end of a TCP connection: segments, cumulative acknowledgements, a window, retransmission and resets.
 *
 * The model keeps what a program can observe: bytes arrive in order and in arbitrary pieces, writes wait for a slow reader,
 * and connections are refused, reset, half closed or time out. It leaves out:
 *
 * - Congestion control and estimates of the round trip. The window is fixed, and the timeout starts at 200 ms. These
 *   mechanisms change when bytes arrive, which the faults of links vary anyway. Do not measure throughput here.
 * - Selective acknowledgements. Lost segments are sent again one by one, which only takes longer.
 * - The advertised window. A receiver that does not read acknowledges no new segments. That stops the sender too, and needs
 *   no probes.
 * - The third step of the handshake, and the backlog. A process accepts at the first `syn`, because its code takes no time
 *   in which a backlog could fill.
 * - TIME_WAIT. A random number identifies a connection, so old segments do not reach a new one. Ports never run out.
 * - A kernel that runs beside the process. This state belongs to the process, which keeps the model small. A paused
 *   process answers keepalive probes but acknowledges no data, and the last segments of an ended one are never sent
 *   again.
 *
 * Sequence numbers count segments instead of bytes, which is easier to read in traces.
 */
import { MILLISECOND, SECOND, STREAM_PIECES, type Micros, type NodeId, type TimerId } from '@barksim/sim-core';
import { KeepAlive, type KeepAliveSettings } from './keep-alive.ts';
import { Middlebox } from './middlebox.ts';
import { otherSide, USUAL_SEGMENT_BYTES, type Data, type Port, type Segment, type Side } from './segment.ts';
import type { ConnectionTimer, TcpStack } from './tcp-stack.ts';

/** Maximum number of bytes in a segment within a host. */
const LOCAL_SEGMENT_BYTES = 65_483;
/** Maximum length of a header that is masked completely. Node.js accepts no longer ones. */
const MAX_LINE_BYTES = 16 * 1_024;
/** In HTTP/2, the length between the name and the value of a header can look like the end of a line. */
const MAX_NAME_BYTES = 66;
/** Maximum number of segments that await an acknowledgement. */
const WINDOW = 64;
/** Maximum number of bytes that the operating system takes from a process before they are acknowledged. */
const SEND_BUFFER_BYTES = 128 * 1_024;
const FIRST_TIMEOUT: Micros = 200 * MILLISECOND;
/** `TCP_RTO_MAX` of Linux. */
const LAST_TIMEOUT: Micros = 120 * SECOND;
/** Number of retransmissions before the connection fails, after 924.6 s. This is `tcp_retries2` of Linux. */
const MAX_RETRIES = 15;
/** Number of further attempts to connect, one second after the first one, then after twice the time. */
const MAX_CONNECT_RETRIES = 6;
const ACK_DELAY: Micros = 20 * MILLISECOND;
/** Time from the last data to the reset of a connection that a fault breaks. The data arrives first. */
const BREAK_DELAY: Micros = 5 * MILLISECOND;
/** Number of repeated acknowledgements that mean that a segment was lost (RFC 5681, section 3.2). */
const REPEATED_ACKS = 3;

export type ConnectionError = 'ECONNREFUSED' | 'ECONNRESET' | 'ETIMEDOUT';

/** Callbacks for the owner of a connection. */
export interface ConnectionEvents {
  onOpen(): void;
  onData(bytes: string): void;
  /** The other end sends no more data. */
  onEnd(): void;
  onError(code: ConnectionError): void;
}

/** Stands between a process and a connection that it has opened, like a proxy. It also replaces the connection's `events`. */
export interface Interceptor {
  /** Runs before the bytes are sent. */
  onWrite(bytes: string): void;
  /** The time of `setInterceptorTimer` has passed. */
  onTimer(): void;
  /** An attempt to connect has got no reply. */
  onConnectUnanswered(): void;
  /** Nothing listens on the port. Runs before `onError`. */
  onRefused(): void;
  /** TCP has given up retransmitting. Runs before `onError`. */
  onGivenUp(): void;
  /** The process closes the connection. */
  onClose(): void;
}

export interface Endpoints {
  readonly peer: NodeId;
  readonly id: number;
  readonly side: Side;
  readonly localPort: Port;
  readonly remotePort: Port;
  /** See `Syn`. */
  readonly isToLocalhost: boolean;
}

/** A write that does not fit in the send buffer yet. */
interface PendingWrite {
  /** Position of its end in the stream, in bytes. */
  readonly end: number;
  readonly onAccepted: () => void;
}

export class TcpConnection {
  readonly endpoints: Endpoints;
  readonly key: string;
  /** Undefined once the process has closed the connection. */
  events: ConnectionEvents | undefined = undefined;
  interceptor: Interceptor | undefined = undefined;
  /** Only at the client, and only between machines. */
  readonly middlebox: Middlebox | undefined;
  isOpen = false;
  isClosed = false;
  /** The last data in each direction, for the debugger. */
  lastSent: Data | undefined = undefined;
  lastReceived: Data | undefined = undefined;
  #stack: TcpStack;
  readonly #segmentBytes: number;
  readonly #timers = new Map<ConnectionTimer, TimerId>();
  readonly #keepAlive = new KeepAlive();
  #connectRetries = 0;

  // Sending.
  /** Whether small segments wait for the acknowledgement of earlier ones (Nagle's algorithm, RFC 896). */
  #joinsWrites = true;
  readonly #inFlight: Data[] = [];
  /** Written, but not sent yet. */
  #unsent = '';
  /** The part of the current line that has been sent. */
  #sentLine = '';
  readonly #pendingWrites: PendingWrite[] = [];
  /** Number of bytes that the process has written, and that the other end has acknowledged. */
  #writtenBytes = 0;
  #acknowledgedBytes = 0;
  #nextSequence = 0;
  #hasEnded = false;
  #hasSentEnd = false;
  /** Whether a fault has cut off the last segment. A reset follows. */
  #isBreaking = false;
  /** Whether a fault has closed the connection between its ends. No more data arrives, such as a status 400 for half a request. */
  #isCutOff = false;
  /** Number of bytes that may still leave before a fault holds back the rest. */
  #allowedBytes = Infinity;
  #retries = 0;
  #timeoutMicros = FIRST_TIMEOUT;
  #repeatedAcks = 0;
  /** Segments below this number were in flight when one was lost. Each acknowledgement resends the next of them. */
  #recoverBelow = 0;

  // Receiving.
  #expected = 0;
  /** Segments that the process has not read, or that arrived before an earlier one. */
  readonly #received = new Map<number, Data>();
  #isReading = false;
  #hasPeerEnded = false;

  constructor(stack: TcpStack, endpoints: Endpoints, isLocal: boolean) {
    this.#stack = stack;
    this.#segmentBytes = isLocal ? LOCAL_SEGMENT_BYTES : stack.drawSegmentBytes();
    this.endpoints = endpoints;
    this.middlebox = isLocal || endpoints.side === 'server' ? undefined : new Middlebox();
    this.key = `${endpoints.peer} ${endpoints.id} ${endpoints.side}`;
  }

  // Opening.

  startConnecting(): void {
    const { localPort, remotePort, isToLocalhost } = this.endpoints;
    const ports = { port: remotePort, clientPort: Number(localPort) };
    this.#send({ type: 'syn', ...this.#address, ...ports, ...(isToLocalhost && { isToLocalhost }) });
    this.#startTimer('connect', SECOND * 2 ** this.#connectRetries);
  }

  acceptConnection(): void {
    this.#keepAlive.onSegment(this.#stack.nowMicros);
    this.isOpen = true;
    this.#send({ type: 'syn-ack', ...this.#address, ack: 0 });
  }

  /** Passes the connection to another process of the machine. Its timers start again. */
  moveTo(stack: TcpStack): void {
    const purposes = [...this.#timers.keys()];
    for (const purpose of purposes) this.#stopTimer(purpose);
    this.stopReading();
    this.#stack.forget(this);
    this.#stack = stack;
    stack.adopt(this);
    for (const purpose of purposes) this.#startTimer(purpose, purpose === 'ack' ? ACK_DELAY : this.#timeoutMicros);
  }

  // Sending.

  setNoDelay(isSet: boolean): void {
    this.#joinsWrites = !isSet;
    this.#sendQueued();
  }

  /** Calls `onAccepted` once all bytes fit in the send buffer, which may be at once. */
  write(bytes: string, onAccepted: () => void): void {
    this.#stack.searchForSecrets(bytes);
    this.interceptor?.onWrite(bytes);
    this.#unsent += bytes;
    this.#writtenBytes += bytes.length;
    this.#pendingWrites.push({ end: this.#writtenBytes, onAccepted });
    this.#acceptWrites();
    this.#sendQueued();
  }

  #acceptWrites(): void {
    const limit = this.#acknowledgedBytes + SEND_BUFFER_BYTES;
    while (this.#pendingWrites.length > 0 && this.#pendingWrites[0]!.end <= limit)
      this.#pendingWrites.shift()!.onAccepted();
  }

  get writtenBytes(): number {
    return this.#writtenBytes;
  }

  /** Number of bytes that do not fit in the send buffer yet. */
  get pendingBytes(): number {
    return Math.max(0, this.#writtenBytes - this.#acknowledgedBytes - SEND_BUFFER_BYTES);
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /** Whether it is open, and has nothing to send, to repeat or to acknowledge. */
  get isAtRest(): boolean {
    return !this.isClosed && [...this.#timers.keys()].every((purpose) => purpose === 'keepalive');
  }

  /** The idle time before the first probe. Undefined if there are no probes. */
  get keepAliveMicros(): Micros | undefined {
    return this.#keepAlive.settings?.idleMicros;
  }

  get canWrite(): boolean {
    return !this.isClosed && !this.#hasEnded;
  }

  /** Sends no more data. The other end may continue to send. Calls `onAccepted` when earlier writes are accepted. */
  end(onAccepted: () => void): void {
    this.#hasEnded = true;
    this.write('', onAccepted);
  }

  holdSending(isHeld: boolean, afterBytes = 0): void {
    this.#allowedBytes = isHeld ? afterBytes : Infinity;
    this.#sendQueued();
  }

  /** Sends what the window allows. Segments do not depend on the writes that their bytes come from. */
  #sendQueued(): void {
    while (this.isOpen && !this.isClosed && !this.#isBreaking && this.#inFlight.length < WINDOW) {
      if (this.#allowedBytes === 0) return;
      const isFull = this.#unsent.length >= this.#segmentBytes;
      if (!isFull && this.#joinsWrites && !this.#hasEnded && this.#inFlight.length > 0) return;
      if (this.#unsent.length > 0) {
        const length = Math.min(this.#unsent.length, this.#segmentBytes, this.#allowedBytes);
        this.#allowedBytes -= length;
        this.#sendNext('data', this.#unsent.slice(0, length));
        this.#unsent = this.#unsent.slice(length);
      } else {
        if (this.#hasEnded && !this.#hasSentEnd) this.#sendNext('fin', '');
        return;
      }
    }
  }

  #sendNext(type: 'data' | 'fin', bytes: string): void {
    if (type === 'fin') this.#hasSentEnd = true;
    const cut = type === 'data' ? this.#stack.takeBreak(bytes.length) : undefined;
    if (cut?.how === 'close') {
      this.#unsent = '';
      this.#hasEnded = this.#isCutOff = true;
    } else if (cut !== undefined) {
      this.#isBreaking = true;
      this.#startTimer('break', BREAK_DELAY);
    }
    const segment: Data = {
      type,
      ...this.#address,
      sequence: this.#nextSequence,
      ack: this.#expected,
      bytes: bytes.slice(0, cut?.length),
    };
    this.#nextSequence += 1;
    if (type === 'data') {
      this.lastSent = segment;
      this.#notePiece(segment);
    }
    this.#inFlight.push(segment);
    this.#stopTimer('ack');
    this.#send(segment);
    if (!this.#timers.has('retransmit')) this.#startTimer('retransmit', this.#timeoutMicros);
  }

  /** Records the text around a segment, so that reports can mask a credential that is split across segments. */
  #notePiece(segment: Data): void {
    const { bytes } = segment;
    const after = this.#unsent.slice(bytes.length, bytes.length + USUAL_SEGMENT_BYTES);
    STREAM_PIECES.set(segment, { before: this.#sentLine, after });
    const sent = (this.#sentLine += bytes);
    // A binary protocol has no lines, and each cut copies the whole text.
    if (sent.length < MAX_LINE_BYTES + USUAL_SEGMENT_BYTES && !bytes.includes('\n')) return;
    this.#sentLine = sent.slice(Math.max(0, sent.lastIndexOf('\n') - MAX_NAME_BYTES, sent.length - MAX_LINE_BYTES));
  }

  #resend(segment: Data | undefined): void {
    if (segment === undefined) return;
    const copy = { ...segment, ack: this.#expected };
    const piece = STREAM_PIECES.get(segment);
    if (piece !== undefined) STREAM_PIECES.set(copy, piece);
    this.#send(copy);
  }

  // Receiving.

  receive(segment: Segment): void {
    if (!this.#passesMiddlebox(segment, false)) return;
    this.#keepAlive.onSegment(this.#stack.nowMicros);
    switch (segment.type) {
      case 'syn':
        // The reply was lost.
        this.#send({ type: 'syn-ack', ...this.#address, ack: this.#expected });
        return;
      case 'syn-ack':
        this.#onSynAck();
        return;
      case 'rst':
        // Linux gives a slow reader the data that has arrived before the reset.
        if (this.#timers.has('read')) this.#deliver();
        if (!this.isClosed) this.#fail(segment.isRefused ? 'ECONNREFUSED' : 'ECONNRESET');
        return;
      case 'ack':
        this.#onAck(segment.ack, true);
        if (segment.isProbe === true && !this.isClosed) this.#sendAck();
        return;
      case 'data':
      case 'fin':
        this.#onAck(segment.ack, false);
        this.#onData(segment);
    }
  }

  #onSynAck(): void {
    if (this.isOpen) return;
    this.isOpen = true;
    this.#stopTimer('connect');
    this.#stack.enter(() => this.events?.onOpen());
    this.#sendQueued();
  }

  #onAck(ack: number, isPure: boolean): void {
    const oldest = this.#inFlight[0];
    if (oldest === undefined) return;
    // The other end is alive, even if its process does not read.
    this.#retries = 0;
    if (ack <= oldest.sequence) {
      this.#repeatedAcks += isPure ? 1 : 0;
      if (this.#repeatedAcks === REPEATED_ACKS) this.#recover();
      return;
    }
    for (const { bytes } of this.#inFlight.splice(0, ack - oldest.sequence)) this.#acknowledgedBytes += bytes.length;
    this.#repeatedAcks = 0;
    this.#timeoutMicros = FIRST_TIMEOUT;
    this.#stopTimer('retransmit');
    if (this.#inFlight.length > 0) this.#startTimer('retransmit', this.#timeoutMicros);
    if (ack < this.#recoverBelow) this.#resend(this.#inFlight[0]);
    this.#sendQueued();
    if (this.#pendingWrites.length > 0) this.#stack.enter(() => this.#acceptWrites());
    this.#forgetIfDone();
  }

  /** Resends the first segment in flight at once, and the others as acknowledgements arrive. */
  #recover(): void {
    this.#recoverBelow = this.#nextSequence;
    this.#resend(this.#inFlight[0]);
  }

  #onData(segment: Data): void {
    if (this.isClosed) return;
    if (this.events === undefined && segment.type === 'data' && segment.sequence >= this.#expected) {
      // The process has closed the connection, and will not read this.
      this.reset();
      return;
    }
    const isInOrder = segment.sequence === this.#expected;
    if (segment.sequence >= this.#expected && segment.sequence < this.#expected + WINDOW)
      this.#received.set(segment.sequence, segment);
    if (this.#postponesReading()) return;
    this.#deliver();
    if (this.isClosed) return;
    // A segment out of order is acknowledged at once, so that the other end resends the lost one.
    if (!isInOrder) this.#sendAck();
    else if (segment.type === 'data' && !this.#timers.has('ack')) this.#startTimer('ack', ACK_DELAY);
  }

  /** Returns whether a fault keeps the process from reading now. A timer then delivers and acknowledges the data. */
  #postponesReading(): boolean {
    if (this.#timers.has('read')) return true;
    const delay = this.#stack.readDelayMicros(this.endpoints.peer);
    if (delay === 0) return false;
    this.#stopTimer('ack');
    this.#startTimer('read', delay);
    return true;
  }

  /**
   * Passes on what has arrived, as one piece. While the process does not read, segments are not acknowledged, so that
   * the other end stops to send.
   */
  #deliver(): void {
    let bytes = '';
    for (let next = this.#takeNext('data'); next !== undefined; next = this.#takeNext('data')) bytes += next.bytes;
    if (bytes !== '' && !this.#isCutOff) this.#stack.enter(() => this.events?.onData(bytes));
    if (this.isClosed) return;
    if (this.#takeNext('fin') !== undefined) {
      this.#hasPeerEnded = true;
      this.#sendAck();
      this.#stack.enter(() => this.events?.onEnd());
    }
    this.#forgetIfDone();
  }

  /** Returns the next segment if it is of this type, and if the process reads or has closed the connection. */
  #takeNext(type: 'data' | 'fin'): Data | undefined {
    const next = this.#received.get(this.#expected);
    if (next?.type !== type || !(this.#isReading || this.events === undefined)) return undefined;
    this.#received.delete(this.#expected);
    this.#expected += 1;
    if (type === 'data') this.lastReceived = next;
    return next;
  }

  stopReading(): void {
    this.#isReading = false;
  }

  /** Segments that have already arrived follow in a later event. */
  startReading(): void {
    if (this.#isReading || this.isClosed) return;
    this.#isReading = true;
    if (this.#received.size === 0) return;
    this.#stopTimer('ack');
    this.#startTimer('ack', 0);
  }

  get #hasUnreadData(): boolean {
    return [...this.#received.values()].some(({ type }) => type === 'data');
  }

  #sendAck(): void {
    this.#stopTimer('ack');
    this.#send({ type: 'ack', ...this.#address, ack: this.#expected });
  }

  // Timers.

  onTimer(purpose: ConnectionTimer): void {
    this.#timers.delete(purpose);
    if (purpose === 'connect') this.#onConnectTimeout();
    else if (purpose === 'retransmit') this.#onRetransmitTimeout();
    else if (purpose === 'break') this.breakBothEnds();
    else if (purpose === 'keepalive') this.#onKeepAliveDue();
    else if (purpose === 'call') this.interceptor?.onTimer();
    else this.#onAckDue();
  }

  /** Sets or moves the timer of `interceptor`. */
  setInterceptorTimer(delay: Micros): void {
    this.#stopTimer('call');
    this.#startTimer('call', delay);
  }

  /** Undefined turns the probes off. */
  setKeepAlive(settings: KeepAliveSettings | undefined): void {
    this.#keepAlive.settings = settings;
    this.#stopTimer('keepalive');
    if (settings !== undefined && this.isOpen && !this.isClosed)
      this.#startTimer('keepalive', this.#keepAlive.delayMicros(this.#stack.nowMicros));
  }

  #onKeepAliveDue(): void {
    if (this.events === undefined || this.#hasPeerEnded) return;
    const { idleMicros, intervalMicros } = this.#keepAlive.settings!;
    // Retransmissions watch a connection that has data in flight.
    const delay = this.#inFlight.length > 0 ? idleMicros : this.#keepAlive.delayMicros(this.#stack.nowMicros);
    if (delay > 0) {
      this.#startTimer('keepalive', delay);
    } else if (this.#keepAlive.takeProbe()) {
      this.#send({ type: 'ack', ...this.#address, ack: this.#expected, isProbe: true });
      this.#startTimer('keepalive', intervalMicros);
    } else {
      this.#send({ type: 'rst', ...this.#address, isRefused: false });
      this.#fail('ETIMEDOUT');
    }
  }

  #onConnectTimeout(): void {
    this.interceptor?.onConnectUnanswered();
    this.#connectRetries += 1;
    if (this.#connectRetries > MAX_CONNECT_RETRIES) this.#fail('ETIMEDOUT');
    else this.startConnecting();
  }

  #onRetransmitTimeout(): void {
    this.#retries += 1;
    if (this.#retries > MAX_RETRIES) {
      this.interceptor?.onGivenUp();
      this.#fail('ETIMEDOUT');
      return;
    }
    this.#timeoutMicros = Math.min(this.#timeoutMicros * 2, LAST_TIMEOUT);
    this.#recover();
    this.#startTimer('retransmit', this.#timeoutMicros);
  }

  #onAckDue(): void {
    this.#deliver();
    if (!this.isClosed) this.#sendAck();
  }

  #startTimer(purpose: ConnectionTimer, delay: Micros): void {
    this.#timers.set(purpose, this.#stack.setTimer(this, purpose, delay));
  }

  #stopTimer(purpose: ConnectionTimer): void {
    const timer = this.#timers.get(purpose);
    if (timer === undefined) return;
    this.#timers.delete(purpose);
    this.#stack.cancelTimer(timer);
  }

  // Closing.

  /** The process closes the connection. Data in the send buffer still arrives. */
  close(): void {
    if (this.isClosed) return;
    if (!this.isOpen || this.#hasUnreadData) {
      this.reset();
      return;
    }
    this.events = undefined;
    this.#unsent = this.#unsent.slice(0, Math.max(0, this.#unsent.length - this.pendingBytes));
    this.#pendingWrites.length = 0;
    this.#hasEnded = true;
    this.#sendQueued();
    this.#deliver();
  }

  /** Closes the connection at once. The other end gets an error, unless the message is lost. */
  reset(): void {
    if (this.isClosed) return;
    this.#send({ type: 'rst', ...this.#address, isRefused: false });
    this.#forget();
  }

  /** Closes the connection after the end of the process. Returns the last segments to send, which are never repeated. */
  abandon(): Segment[] {
    this.isClosed = true;
    if (this.middlebox?.passes(this.#stack.nowMicros) === false) return [];
    if (this.#hasUnreadData || !this.isOpen) return [{ type: 'rst', ...this.#address, isRefused: false }];
    if (this.#hasSentEnd) return [];
    const segments: Segment[] = [];
    const add = (type: 'data' | 'fin', bytes: string): void => {
      const sequence = this.#nextSequence + segments.length;
      segments.push({ type, ...this.#address, sequence, ack: this.#expected, bytes });
    };
    for (let at = 0; at < this.#unsent.length; at += this.#segmentBytes)
      add('data', this.#unsent.slice(at, at + this.#segmentBytes));
    add('fin', '');
    return segments;
  }

  /** Both ends get an error, as when a device between them gives up the connection. */
  breakBothEnds(): void {
    this.#send({ type: 'rst', ...this.#address, isRefused: false });
    this.#fail('ECONNRESET');
  }

  #fail(code: ConnectionError): void {
    if (code === 'ECONNREFUSED') this.interceptor?.onRefused();
    this.#forget();
    this.#stack.enter(() => this.events?.onError(code));
  }

  #forgetIfDone(): void {
    const hasSentAll = this.#hasSentEnd && this.#inFlight.length === 0;
    if (hasSentAll && this.#hasPeerEnded && !this.isClosed) this.#forget();
  }

  #forget(): void {
    this.isClosed = true;
    for (const purpose of this.#timers.keys()) this.#stopTimer(purpose);
    this.#stack.forget(this);
  }

  get #address(): { readonly connection: number; readonly to: Side } {
    return { connection: this.endpoints.id, to: otherSide(this.endpoints.side) };
  }

  #send(segment: Segment): void {
    if (this.#passesMiddlebox(segment, true)) this.#stack.send(this.endpoints.peer, segment);
  }

  /** If the device has forgotten the connection, it may answer with a reset. The other end learns nothing. */
  #passesMiddlebox({ type }: Segment, isOutgoing: boolean): boolean {
    const { middlebox, endpoints } = this;
    if (middlebox === undefined || middlebox.passes(this.#stack.nowMicros)) return true;
    if (type === 'data' && !middlebox.hasLostData) {
      middlebox.hasLostData = true;
      this.#stack.noteLoss(endpoints.peer, isOutgoing);
    }
    if (middlebox.action === 'drop' || type === 'rst') return false;
    if (!isOutgoing) this.#stack.send(endpoints.peer, { type: 'rst', ...this.#address, isRefused: false });
    else if (!middlebox.isSilent && !this.#timers.has('break')) this.#startTimer('break', BREAK_DELAY);
    return false;
  }
}
