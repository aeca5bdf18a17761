/**
 * One end of a TCP connection: segments, cumulative acknowledgements, a window, retransmission and resets.
 *
 * The model covers what a program can observe: bytes arrive in order but in arbitrary chunks, a slow reader causes
 * backpressure, and connections can be refused, be reset, half-close or time out. It leaves out:
 *
 * - Congestion control and RTT estimation. The window for new data is fixed, and the retransmission timeout starts at
 *   200 ms. These mechanisms only affect timing, which link faults vary anyway. Don't measure throughput here.
 * - Selective acknowledgements. After a loss, the sender may also resend segments that have arrived.
 * - The advertised window. A receiver that isn't reading stops acknowledging new segments instead. This also stalls
 *   the sender, without the need for window probes.
 * - The handshake's final ACK, and a limit on the listen backlog. A process accepts on the first `syn`, unless it is
 *   paused.
 * - TIME_WAIT. Connections have random ids, so stale segments can't reach a new connection. Ports never run out.
 * - A kernel that runs independently of the process. The process owns the TCP state until it ends (see `orphans.ts`),
 *   which keeps the model small. A paused process responds to keepalive probes, but doesn't acknowledge data.
 *
 * Sequence numbers count segments instead of bytes, which is easier to read in traces.
 */
import { MILLISECOND, SECOND, STREAM_PIECES, type Micros, type NodeId, type TimerId } from '@barksim/sim-core';
import { KeepAlive, type KeepAliveSettings } from './keep-alive.ts';
import { Middlebox } from './middlebox.ts';
import {
  otherSide,
  replyWithoutConnection,
  USUAL_SEGMENT_BYTES,
  type Address,
  type Data,
  type Port,
  type Reset,
  type Segment,
  type Side,
} from './segment.ts';
import type { ConnectionTimer, TcpStack, TcpTimer } from './tcp-stack.ts';

/** Maximum segment size on loopback, and with segment offloading. */
const LARGE_SEGMENT_BYTES = 65_483;
/** How much of a line to remember, to redact credentials that span segments. This is Node's header size limit. */
const MAX_LINE_BYTES = 16 * 1_024;
/**
 * How many bytes to remember before the last newline. In HTTP/2, a header value's length can be 10, which looks like a
 * newline, and we need the header name in front of it to recognize a credential.
 */
const MAX_NAME_BYTES = 66;
/** Maximum number of unacknowledged segments. */
const WINDOW = 64;
const FIRST_TIMEOUT: Micros = 200 * MILLISECOND;
/** The upper limit for the retransmission timeout, which is `TCP_RTO_MAX` in Linux. */
const LAST_TIMEOUT: Micros = 120 * SECOND;
/** Number of retransmissions before the connection fails, after 924.6 s. This is Linux's `tcp_retries2`. */
const MAX_RETRIES = 15;
/** The same limit after the process has ended, which is reached after 102.2 s. This is Linux's `tcp_orphan_retries`. */
const MAX_ORPHAN_RETRIES = 8;
/** Number of times a `syn` is retried, with exponential backoff starting at one second. */
const MAX_CONNECT_RETRIES = 6;
const ACK_DELAY: Micros = 20 * MILLISECOND;
/** When a fault breaks a connection, its sender reads the end or the reset this much after its last data. */
const BREAK_DELAY: Micros = 5 * MILLISECOND;
/** Number of duplicate ACKs that signal a lost segment (RFC 5681, section 3.2). */
const REPEATED_ACKS = 3;

export type ConnectionError = 'ECONNREFUSED' | 'ECONNRESET' | 'ETIMEDOUT';

/** Callbacks through which a connection notifies the socket that uses it. */
export interface ConnectionEvents {
  onOpen(): void;
  onData(bytes: string): void;
  /** Called when the peer has finished sending. */
  onEnd(): void;
  onError(code: ConnectionError): void;
}

/** Hooks for observing an outgoing connection and injecting faults into it, like a proxy would. */
export interface Interceptor {
  /** Runs before the bytes are sent. */
  onWrite(bytes: string): void;
  /** Called when the timer set with `setInterceptorTimer` fires. */
  onTimer?(): void;
  /** Called when a connection attempt gets no reply. */
  onConnectUnanswered?(): void;
  /** Called before `onError` if nothing is listening on the port. */
  onRefused?(): void;
  /** Called before `onError` when TCP gives up retransmitting. */
  onGivenUp?(): void;
  /** Called when the process closes the connection. */
  onClose?(): void;
}

/** The socket options that decide how soon a connection gives up on a silent peer. Both are off by default. */
export interface TcpTimeouts {
  readonly keepAlive?: KeepAliveSettings;
  /** See `TcpConnection.userTimeoutMicros`. */
  readonly userMicros?: Micros;
}

export interface Endpoints {
  readonly peer: NodeId;
  readonly id: number;
  readonly side: Side;
  readonly localPort: Port;
  readonly remotePort: Port;
  /** Whether the client connected to a `localhost` port declared in the scenario. */
  readonly isToLocalhost: boolean;
}

/** A callback that waits until the peer has acknowledged a number of bytes, such as a write that doesn't fit yet. */
interface Waiter {
  readonly acknowledgedBytes: number;
  readonly callBack: () => void;
  /** Called instead if the connection ends first. */
  readonly onGivenUp?: () => void;
}

export class TcpConnection {
  readonly endpoints: Endpoints;
  readonly key: string;
  /** The socket's callbacks, or undefined once the process has closed the connection. */
  events: ConnectionEvents | undefined = undefined;
  interceptor: Interceptor | undefined = undefined;
  /** The NAT or firewall state. Only set at the client end of a connection between two machines. */
  readonly middlebox: Middlebox | undefined;
  isOpen = false;
  isClosed = false;
  /** How long sent data may go unacknowledged before the connection fails. This is Linux's `TCP_USER_TIMEOUT`. */
  userTimeoutMicros: Micros = Infinity;
  /** The last data segment in each direction, for the debugger. */
  lastSent: Data | undefined = undefined;
  lastReceived: Data | undefined = undefined;
  #stack: TcpStack;
  readonly #segmentBytes: number;
  readonly #timers = new Map<ConnectionTimer, TimerId>();
  readonly #keepAlive = new KeepAlive();
  #connectRetries = 0;
  /** See `Segment.attempt`. A client only learns it from the server's first segment. */
  #attempt: number | undefined = undefined;
  /** Whether the connection's process has ended. */
  #isOrphan = false;

  // Sending.
  /** Whether small segments wait for the acknowledgement of earlier ones (Nagle's algorithm, RFC 896). */
  #joinsWrites = true;
  readonly #inFlight: Data[] = [];
  /** Bytes that have been written but not yet sent. */
  #unsent = '';
  /** The text sent since the last newline, kept so that a credential that spans segments can be redacted. */
  #sentLine = '';
  readonly #waiters: Waiter[] = [];
  /** Total bytes written by the process, and total bytes acknowledged by the peer. */
  #writtenBytes = 0;
  #acknowledgedBytes = 0;
  #nextSequence = 0;
  #hasEnded = false;
  #hasSentEnd = false;
  /** Whether a fault truncated the last segment. A reset follows. */
  #isBreaking = false;
  /** Whether a fault closed the connection midway. Later data, such as a 400 for the partial request, is dropped. */
  #isCutOff = false;
  /** Number of bytes that can still be sent before a fault holds back the rest. */
  #allowedBytes = Infinity;
  #retries = 0;
  #timeoutMicros = FIRST_TIMEOUT;
  /** How long the retransmission timer has run since the last new acknowledgement. */
  #waitedMicros: Micros = 0;
  /** Whether the peer was paused at the last timeout. Only tracked with a user timeout. */
  #wasPeerPaused = false;
  #repeatedAcks = 0;
  /** Segments below this number were in flight when one was lost. */
  #recoverBelow = 0;
  /** The segments that the latest round of that recovery has resent: how many, and the number after the last. */
  #resent = { count: 1, below: 0 };

  // Receiving.
  #expected = 0;
  /** Segments that the process hasn't read yet, or that arrived out of order. */
  readonly #received = new Map<number, Data>();
  #isReading = false;
  #hasPeerEnded = false;
  #hasReadEnd = false;

  constructor(stack: TcpStack, endpoints: Endpoints) {
    const isLocal = endpoints.peer === stack.owner.nodeId;
    this.#stack = stack;
    const hasLargeSegments = isLocal || stack.owner.probe.hasSegmentOffload();
    this.#segmentBytes = hasLargeSegments ? LARGE_SEGMENT_BYTES : stack.owner.jitter.segmentBytes();
    this.endpoints = endpoints;
    this.middlebox = isLocal || endpoints.side === 'server' ? undefined : new Middlebox();
    this.key = `${endpoints.peer} ${endpoints.id} ${endpoints.side}`;
  }

  // Opening.

  startConnecting(): void {
    const { localPort, remotePort, isToLocalhost } = this.endpoints;
    const ports = { port: remotePort, clientPort: Number(localPort) };
    const address = this.#addressOf(this.#connectRetries);
    this.#send({ type: 'syn', ...address, ...ports, ...(isToLocalhost && { isToLocalhost }) });
    this.#startTimer('connect', SECOND * 2 ** this.#connectRetries);
  }

  acceptConnection(attempt = 0): void {
    this.#attempt = attempt;
    this.#keepAlive.onSegment(this.#stack.nowMicros);
    this.isOpen = true;
    this.#send(this.synAck);
  }

  get synAck(): Segment {
    return { type: 'syn-ack', ...this.#address, ack: this.#expected };
  }

  /** Hands the connection to another process on the same machine and restarts its timers. */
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
    this.#stack.owner.listener.beforeEffect?.();
    this.#joinsWrites = !isSet;
    this.#sendQueued();
  }

  /** Queues bytes for sending. Calls `onAccepted`, possibly synchronously, once they all fit in the send buffer. */
  write(bytes: string, onAccepted: () => void): void {
    // A fault may stop the process here, and its bytes must not be in the send buffer by then.
    this.#stack.owner.listener.beforeEffect?.();
    this.#stack.owner.probe.searchForSecrets(bytes);
    this.interceptor?.onWrite(bytes);
    this.#unsent += bytes;
    this.#writtenBytes += bytes.length;
    this.#wait({ acknowledgedBytes: this.#writtenBytes - this.#stack.owner.sendBufferBytes, callBack: onAccepted });
    this.#sendQueued();
  }

  /** Calls back, possibly synchronously, once the peer has acknowledged everything so far, or never will. */
  whenAcknowledged(callBack: () => void): void {
    if (this.isClosed || this.#isCutOff) callBack();
    else this.#wait({ acknowledgedBytes: this.#writtenBytes, callBack, onGivenUp: callBack });
  }

  #wait(waiter: Waiter): void {
    if (waiter.acknowledgedBytes <= this.#acknowledgedBytes) waiter.callBack();
    else this.#waiters.push(waiter);
  }

  #giveUpWaiters(): void {
    for (const { onGivenUp } of this.#waiters.splice(0)) if (onGivenUp) this.#stack.owner.enter(onGivenUp);
  }

  #wakeWaiters(): void {
    while (this.#waiters.length > 0 && this.#waiters[0]!.acknowledgedBytes <= this.#acknowledgedBytes)
      this.#waiters.shift()!.callBack();
  }

  get writtenBytes(): number {
    return this.#writtenBytes;
  }

  /** Number of bytes that do not fit in the send buffer yet. */
  get pendingBytes(): number {
    return Math.max(0, this.#writtenBytes - this.#acknowledgedBytes - this.#stack.owner.sendBufferBytes);
  }

  /** Whether the program has ended or closed its side. */
  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /** Whether the connection is open and has nothing to send, retransmit or acknowledge. */
  get isAtRest(): boolean {
    return !this.isClosed && [...this.#timers.keys()].every((purpose) => purpose === 'keepalive');
  }

  /** The idle time before the first keepalive probe, or undefined if keepalive is off. */
  get keepAliveMicros(): Micros | undefined {
    return this.#keepAlive.settings?.idleMicros;
  }

  get canWrite(): boolean {
    return !this.isClosed && this.#isSending;
  }

  get #isSending(): boolean {
    return !this.#hasEnded && !this.#isCutOff;
  }

  /** Half-closes the connection, so the peer can keep sending. Calls `onAccepted` once earlier writes are accepted. */
  end(onAccepted: () => void): void {
    this.#hasEnded = true;
    this.write('', onAccepted);
  }

  holdSending(isHeld: boolean, afterBytes = 0): void {
    this.#allowedBytes = isHeld ? afterBytes : Infinity;
    this.#sendQueued();
  }

  /** Sends as much as the window allows. Segment boundaries are independent of write boundaries. */
  #sendQueued(): void {
    while (this.isOpen && !this.isClosed && !this.#isBreaking && this.#inFlight.length < WINDOW) {
      if (this.#allowedBytes === 0) return;
      const isFull = this.#unsent.length >= this.#segmentBytes;
      if (!isFull && this.#joinsWrites && this.#isSending && this.#inFlight.length > 0) return;
      if (this.#unsent.length > 0) {
        const length = Math.min(this.#unsent.length, this.#segmentBytes, this.#allowedBytes);
        this.#allowedBytes -= length;
        this.#sendNext('data', this.#unsent.slice(0, length));
        this.#unsent = this.#unsent.slice(length);
      } else {
        if (!this.#isSending && !this.#hasSentEnd) this.#sendNext('fin', '');
        return;
      }
    }
  }

  #sendNext(type: 'data' | 'fin', bytes: string): void {
    if (type === 'fin') this.#hasSentEnd = true;
    const cut = type === 'data' ? this.#stack.takeBreak(bytes.length) : undefined;
    if (cut !== undefined) this.#beginBreak(cut.how);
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
    if (!this.#timers.has('retransmit')) this.#startRetransmitTimer();
  }

  /** Stops sending after the current segment. The process reads the end or the reset when the `break` timer fires. */
  #beginBreak(how: 'close' | 'reset'): void {
    this.#startTimer('break', BREAK_DELAY);
    if (how === 'reset') {
      this.#isBreaking = true;
      return;
    }
    this.#isCutOff = true;
    // The proxy has taken the rest of the bytes, and never passes them on.
    this.#unsent = '';
    this.#acknowledgedBytes = this.#writtenBytes;
  }

  /** Records the text around a segment, so that reports can redact a credential that is split across segments. */
  #notePiece(segment: Data): void {
    const { bytes } = segment;
    const after = this.#unsent.slice(bytes.length, bytes.length + USUAL_SEGMENT_BYTES);
    STREAM_PIECES.set(segment, { before: this.#sentLine, after });
    const sent = (this.#sentLine += bytes);
    // Trim only occasionally: binary protocols have no line breaks, and each trim copies the whole string.
    if (sent.length < MAX_LINE_BYTES + USUAL_SEGMENT_BYTES && !bytes.includes('\n')) return;
    this.#sentLine = sent.slice(Math.max(0, sent.lastIndexOf('\n') - MAX_NAME_BYTES, sent.length - MAX_LINE_BYTES));
  }

  #resend(segment: Data): void {
    const copy = { ...segment, ack: this.#expected };
    const piece = STREAM_PIECES.get(segment);
    if (piece !== undefined) STREAM_PIECES.set(copy, piece);
    this.#send(copy);
  }

  // Receiving.

  receive(segment: Segment): void {
    if (!this.#passesMiddlebox(segment, false)) return;
    const { attempt = 0 } = segment;
    this.#attempt ??= attempt;
    if (attempt !== this.#attempt && segment.type !== 'syn') return this.#reject(segment);
    this.#keepAlive.onSegment(this.#stack.nowMicros);
    switch (segment.type) {
      case 'syn':
        // Our `syn-ack` was lost, so send it again.
        return this.#send(this.synAck);
      case 'syn-ack':
        return this.#onSynAck();
      case 'rst':
        return this.#onReset(segment);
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

  /** Resets the sender's end of a connection that another `syn` has opened. */
  #reject(segment: Segment): void {
    const reset = replyWithoutConnection(segment);
    if (reset !== undefined) this.#send(reset);
    // The server sent data, but forgot the connection before its `syn-ack` got through.
    if (!this.isOpen) this.#fail('ECONNRESET');
  }

  #onReset({ isRefused, sequence = 0 }: Reset): void {
    let arrived = this.#expected;
    while (this.#received.has(arrived)) arrived += 1;
    // A reset that overtakes data only gets a challenge, and the peer then sends another (RFC 5961, section 3.2).
    if (arrived < sequence) return this.#sendProbe();
    // On Linux, a slow reader still receives the data that arrived before the reset.
    if (this.#timers.has('read')) this.#deliver();
    if (!this.isClosed) this.#fail(isRefused ? 'ECONNREFUSED' : 'ECONNRESET');
  }

  #onSynAck(): void {
    if (this.isOpen) return;
    this.isOpen = true;
    this.#stopTimer('connect');
    this.#stack.owner.enter(() => this.events?.onOpen());
    this.#sendQueued();
  }

  #onAck(ack: number, isPure: boolean): void {
    const oldest = this.#inFlight[0];
    if (oldest === undefined) return;
    // The peer is alive, even if its process isn't reading.
    this.#retries = 0;
    if (ack <= oldest.sequence) {
      this.#repeatedAcks += isPure ? 1 : 0;
      // During a recovery, our own copies cause repeated ACKs (RFC 6582, section 4).
      if (isPure && this.#repeatedAcks === REPEATED_ACKS && oldest.sequence >= this.#recoverBelow) this.#recover();
      return;
    }
    for (const { bytes } of this.#inFlight.splice(0, ack - oldest.sequence)) this.#acknowledgedBytes += bytes.length;
    this.#repeatedAcks = 0;
    this.#timeoutMicros = FIRST_TIMEOUT;
    this.#waitedMicros = 0;
    this.#stopTimer('retransmit');
    if (this.#inFlight.length > 0) this.#startRetransmitTimer();
    if (ack < this.#recoverBelow && ack >= this.#resent.below) this.#resendMore(ack);
    this.#sendQueued();
    if (this.#waiters.length > 0) this.#stack.owner.enter(() => this.#wakeWaiters());
    this.#forgetIfDone();
  }

  /** Resends the first segment in flight immediately, and the others as acknowledgements arrive. */
  #recover(): void {
    const [oldest] = this.#inFlight;
    if (oldest === undefined) return;
    const count = oldest.sequence < this.#recoverBelow ? this.#resent.count : 1;
    this.#resent = { count, below: oldest.sequence + 1 };
    this.#recoverBelow = this.#nextSequence;
    this.#resend(oldest);
  }

  /** Resends twice as many segments as in the last round trip, as slow start does (RFC 5681, section 3.1). */
  #resendMore(ack: number): void {
    const count = Math.min(2 * this.#resent.count, this.#recoverBelow - ack);
    this.#resent = { count, below: ack + count };
    for (const segment of this.#inFlight.slice(0, count)) this.#resend(segment);
  }

  #onData(segment: Data): void {
    if (this.isClosed) return;
    if (this.events === undefined && segment.type === 'data' && segment.sequence >= this.#expected) {
      // The process has closed the connection, so it will never read this data.
      this.reset();
      return;
    }
    const isInOrder = segment.sequence === this.#expected;
    if (segment.sequence >= this.#expected && segment.sequence < this.#expected + WINDOW)
      this.#received.set(segment.sequence, segment);
    if (this.#postponesReading()) return;
    this.#deliver();
    if (this.isClosed) return;
    // Acknowledge out-of-order segments immediately, so that the peer retransmits the missing one.
    if (!isInOrder) this.#sendAck();
    else if (segment.type === 'data' && !this.#timers.has('ack')) this.#startTimer('ack', ACK_DELAY);
  }

  /** Returns whether a fault delays the process's reads. If so, a timer delivers and acknowledges the data later. */
  #postponesReading(): boolean {
    if (this.#timers.has('read')) return true;
    const { nodeId, listener } = this.#stack.owner;
    const delay = this.endpoints.peer === nodeId ? 0 : (listener.readDelayMicros?.() ?? 0);
    if (delay === 0) return false;
    this.#stopTimer('ack');
    this.#startTimer('read', delay);
    return true;
  }

  /**
   * Delivers the received data as one chunk. While the process isn't reading, segments go unacknowledged so that the
   * peer stops sending.
   */
  #deliver(): void {
    let bytes = '';
    for (let next = this.#takeNext('data'); next !== undefined; next = this.#takeNext('data')) bytes += next.bytes;
    if (bytes !== '' && !this.#isCutOff) this.#stack.owner.enter(() => this.events?.onData(bytes));
    if (this.isClosed) return;
    if (this.#takeNext('fin') !== undefined) {
      this.#hasPeerEnded = true;
      this.#sendAck();
    }
    // The proxy closes both directions, so the sender reads an end even if the peer never answers.
    const hasLearnedOfCut = this.#isCutOff && this.#isReading && !this.#timers.has('break');
    if ((this.#hasPeerEnded || hasLearnedOfCut) && !this.#hasReadEnd) {
      this.#hasReadEnd = true;
      this.#stack.owner.enter(() => this.events?.onEnd());
    }
    this.#forgetIfDone();
  }

  /** Takes the next segment if it has the given type and the process is reading or has closed the connection. */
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

  /** Resumes reading. Segments that have already arrived are delivered in a later event. */
  startReading(): void {
    if (this.#isReading || this.isClosed) return;
    this.#isReading = true;
    if (this.#received.size === 0 && !this.#isCutOff) return;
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

  #sendProbe(): void {
    this.#send({ type: 'ack', ...this.#address, ack: this.#expected, isProbe: true });
  }

  // Timers.

  onTimer(purpose: ConnectionTimer): void {
    this.#timers.delete(purpose);
    if (purpose === 'connect') this.#onConnectTimeout();
    else if (purpose === 'retransmit') this.#onRetransmitTimeout();
    else if (purpose === 'break') this.#onBreakDue();
    else if (purpose === 'keepalive') this.#onKeepAliveDue();
    else if (purpose === 'call') this.interceptor?.onTimer?.();
    else this.#onAckDue();
  }

  setInterceptorTimer(delay: Micros): void {
    this.#stopTimer('call');
    this.#startTimer('call', delay);
  }

  /** Configures keepalive probes. Pass undefined to turn them off. */
  setKeepAlive(settings: KeepAliveSettings | undefined): void {
    this.#keepAlive.settings = settings;
    this.#stopTimer('keepalive');
    if (settings !== undefined && this.isOpen && !this.isClosed)
      this.#startTimer('keepalive', this.#keepAlive.delayMicros(this.#stack.nowMicros));
  }

  #onKeepAliveDue(): void {
    if (this.events === undefined || this.#hasPeerEnded) return;
    const { idleMicros, intervalMicros } = this.#keepAlive.settings!;
    // No probe is needed while data is in flight, because retransmissions detect a dead peer.
    const delay = this.#inFlight.length > 0 ? idleMicros : this.#keepAlive.delayMicros(this.#stack.nowMicros);
    if (delay > 0) {
      this.#startTimer('keepalive', delay);
    } else if (this.#keepAlive.takeProbe()) {
      this.#stack.noteProbing(this.#keepAlive.waitMicros);
      this.#sendProbe();
      this.#startTimer('keepalive', intervalMicros);
    } else {
      this.#send(this.#resetSegment);
      this.#fail('ETIMEDOUT');
    }
  }

  #onBreakDue(): void {
    if (!this.#isCutOff) return this.breakBothEnds();
    this.#stack.owner.enter(() => this.#wakeWaiters());
    this.#deliver();
  }

  #onConnectTimeout(): void {
    this.interceptor?.onConnectUnanswered?.();
    this.#connectRetries += 1;
    if (this.#connectRetries > MAX_CONNECT_RETRIES) this.#fail('ETIMEDOUT');
    else this.startConnecting();
  }

  #onRetransmitTimeout(): void {
    this.#retries += 1;
    // As on Linux, a user timeout replaces the limit on retries.
    const hasUserTimeout = this.userTimeoutMicros < Infinity;
    // A paused peer's kernel would have acknowledged the data.
    const isPeerPaused = hasUserTimeout && this.#stack.owner.probe.isPaused(this.endpoints.peer);
    this.#waitedMicros = isPeerPaused || this.#wasPeerPaused ? 0 : this.#waitedMicros + this.#timeoutMicros;
    this.#wasPeerPaused = isPeerPaused;
    const maxRetries = this.#isOrphan ? MAX_ORPHAN_RETRIES : MAX_RETRIES;
    if (hasUserTimeout ? this.#waitedMicros >= this.userTimeoutMicros : this.#retries > maxRetries) {
      this.interceptor?.onGivenUp?.();
      this.#fail('ETIMEDOUT');
      return;
    }
    this.#timeoutMicros = Math.min(this.#timeoutMicros * 2, LAST_TIMEOUT);
    this.#recover();
    this.#startRetransmitTimer();
  }

  #startRetransmitTimer(): void {
    const leftMicros = Math.max(0, this.userTimeoutMicros - this.#waitedMicros);
    this.#startTimer('retransmit', Math.min(this.#timeoutMicros, leftMicros));
  }

  #onAckDue(): void {
    this.#deliver();
    if (!this.isClosed) this.#sendAck();
  }

  #startTimer(purpose: ConnectionTimer, delay: Micros): void {
    const timer: TcpTimer = { type: 'tcp', connection: this.key, purpose };
    const id = this.#stack.owner.use((timers) => timers.after(delay, timer));
    this.#timers.set(purpose, id);
  }

  #stopTimer(purpose: ConnectionTimer): void {
    const timer = this.#timers.get(purpose);
    if (timer === undefined) return;
    this.#timers.delete(purpose);
    this.#stack.owner.use((timers) => timers.cancelTimer(timer));
  }

  // Closing.

  /** Closes the connection on behalf of the process. Data in the send buffer is still delivered. */
  close(): void {
    if (this.isClosed) return;
    if (!this.isOpen || this.#hasUnreadData) return this.reset();
    this.events = undefined;
    this.#dropPendingWrites();
    this.#hasEnded = true;
    this.#sendQueued();
    this.#deliver();
  }

  /** Discards the bytes that the operating system never accepted. */
  #dropPendingWrites(): void {
    this.#unsent = this.#unsent.slice(0, Math.max(0, this.#unsent.length - this.pendingBytes));
    this.#waiters.length = 0;
  }

  /** Aborts the connection. The peer gets an error unless the reset is lost. */
  reset(): void {
    if (this.isClosed) return;
    const hasDataInFlight = this.#inFlight.length > 0;
    if (hasDataInFlight) this.#stack.aborted.set(this.key, this.#nextSequence);
    this.#send({ ...this.#resetSegment, ...(hasDataInFlight && { sequence: this.#nextSequence }) });
    this.#forget();
  }

  /** Closes the connection because its process has ended, and leaves the rest to the kernel's stack. */
  orphan(kernel: TcpStack): void {
    if (this.events !== undefined) this.#dropPendingWrites();
    this.#isOrphan = true;
    this.interceptor = undefined;
    this.#allowedBytes = Infinity;
    // The process's timers have ended with it.
    this.#timers.clear();
    this.moveTo(kernel);
    if (this.#isBreaking) return this.reset();
    if (this.#inFlight.length > 0) this.#startRetransmitTimer();
    this.close();
  }

  /** Resets both ends, as if a device between them had dropped the connection. */
  breakBothEnds(): void {
    this.#send(this.#resetSegment);
    this.#fail('ECONNRESET');
  }

  #fail(code: ConnectionError): void {
    if (code === 'ECONNREFUSED') this.interceptor?.onRefused?.();
    this.#forget();
    this.#stack.owner.enter(() => this.events?.onError(code));
  }

  #forgetIfDone(): void {
    const hasSentAll = this.#hasSentEnd && this.#inFlight.length === 0;
    if (hasSentAll && (this.#hasPeerEnded || this.#isOrphan) && !this.isClosed) this.#forget();
  }

  #forget(): void {
    this.isClosed = true;
    for (const purpose of this.#timers.keys()) this.#stopTimer(purpose);
    this.#stack.forget(this);
    this.#giveUpWaiters();
  }

  get #address(): Address {
    return this.#addressOf(this.#attempt ?? 0);
  }

  #addressOf(attempt: number): Address {
    return { connection: this.endpoints.id, to: otherSide(this.endpoints.side), ...(attempt > 0 && { attempt }) };
  }

  get #resetSegment(): Reset {
    return { type: 'rst', ...this.#address, isRefused: false };
  }

  #send(segment: Segment): void {
    if (this.#passesMiddlebox(segment, true)) this.#stack.owner.send(this.endpoints.peer, segment);
  }

  /** Whether a segment gets through. If not, the middlebox might reset the sender, but never notifies the receiver. */
  #passesMiddlebox({ type }: Segment, isOutgoing: boolean): boolean {
    const { middlebox, endpoints } = this;
    if (middlebox === undefined || middlebox.passes(this.#stack.nowMicros)) return true;
    if (type === 'data' && !middlebox.hasLostData) {
      middlebox.hasLostData = true;
      this.#stack.noteLoss(endpoints.peer, isOutgoing);
    }
    if (middlebox.action === 'drop' || type === 'rst') return false;
    if (!isOutgoing) this.#stack.owner.send(endpoints.peer, this.#resetSegment);
    else if (!middlebox.isSilent && !this.#timers.has('break')) this.#startTimer('break', BREAK_DELAY);
    return false;
  }
}
