/** Encodes requests to the supervisor and decodes its replies. This must match `native/supervisor/protocol.h`. */
import type { FileCall, TcpTimeouts } from '@barksim/processes';
import { HOUR, MILLISECOND, MINUTE, SECOND, type Micros, type UnsyncedChange } from '@barksim/sim-core';
import { KEPT, ONLY_LENGTH, type ChangeFate } from '@barksim/sim-core/internal';
import { readInt32 } from '@barksim/wire';
import type { Datagram, Endpoint } from './relay-contract.ts';

/** The request types, in the order of `enum operation` in protocol.h. `boot` first kills any running server. */
const OPERATIONS = [
  'boot',
  'kill',
  'tick',
  'open',
  'send',
  'close',
  'signal',
  'connected',
  'list-unsynced',
  'lose-power',
  'datagram',
  'continue',
  'flip-bit',
  'repair',
  'acknowledge',
  'set-hosts',
] as const;
/** The types of records in a reply, in the order of `enum record_kind` in protocol.h. */
const RECORD_KINDS = [
  'data',
  'closed',
  'exited',
  'synced',
  'busy',
  'disk-full',
  'done',
  'connects',
  'listens',
  'history',
  'refused',
  'spins',
  'forbidden',
  'failed',
  'crashed',
  'unsynced',
  'receives',
  'listens-locally',
  'datagram',
  'stalls',
  'reads',
  'prints',
  'resets',
  'file-call',
  'call-ended',
  'flipped',
  'filling',
  'timeouts',
] as const;
const REQUEST_BYTES = 48;
const RECORD_BYTES = 16;
/** An offset added to monotonic times, which would otherwise be negative when a server boots before the run starts. */
const UPTIME_MICROS = MINUTE;

export interface ServerClock {
  readonly monotonicMicros: Micros;
  /** Microseconds since the Unix epoch. */
  readonly wallMicros: number;
  /** How long an `fsync` takes if it starts now. */
  readonly syncMicros: Micros;
}

/** A placeholder clock for requests that kill the server. */
export const NO_CLOCK: ServerClock = { monotonicMicros: 0, wallMicros: 0, syncMicros: 0 };

export interface ServerRequest extends ServerClock {
  readonly operation: (typeof OPERATIONS)[number];
  /** Only for `kill`: afterward, resets the data directory to the contents that every run starts with. */
  readonly restoresImage?: true;
  /**
   * The connection number, starting at 0 on each boot. A `signal` request goes to the process that serves this
   * connection, or to the main process if this is omitted.
   */
  readonly connection?: number | undefined;
  /** The seed for `boot` or `flip-bit`, the signal number, the errno for `close`, or the port for `datagram`. */
  readonly argument?: number | undefined;
  /** The payload, as a Latin-1 string. */
  readonly bytes?: string | undefined;
  /** Set if a sync that starts now should report success without making anything durable. */
  readonly syncLies?: true;
  /** Set if a sync that saves a directory change should also save all earlier ones. */
  readonly ordersEntries?: true;
  /** Set to queue the input without letting the server run. It then arrives together with the next request's input. */
  readonly isDeferred?: true;
  /** The probability that a thread stalls before a system call, and the maximum stall duration. */
  readonly stalls?: { readonly ppm: number; readonly maxMicros: Micros };
  /**
   * Set to hold the server before each call that changes its data directory, and maybe before `reads` too. See
   * `ServerReply.fileCall`. `usage` asks for `ServerFileCall.usedBytes`.
   */
  readonly fileReports?: { readonly reads: boolean; readonly usage: boolean };
  /** Only for `continue`: a fault's effect on the call that the server is about to make. Default: none. */
  readonly decision?: CallDecision | undefined;
}

export interface CallDecision {
  /** The error that the call fails with. */
  readonly errno?: number;
  /** Makes a write stop short after this many bytes. */
  readonly maxBytes?: number;
  /** Set to hold the server again once the call has finished. See `ServerReply.heldThread`. */
  readonly holdsAfter?: true;
}

export interface ServerFileCall extends FileCall {
  /** The total length of the server's files. Only set for a write, and only if the request asks for it. */
  readonly usedBytes?: number;
  /** The new length, for `truncate`. */
  readonly length?: number;
}

export interface ServerOutput {
  readonly connection: number;
  bytes: string;
  isClosed: boolean;
  /** Whether the close sends a reset, and discards the bytes that haven't left yet. */
  isAborted?: true;
}

export interface ServerExit {
  /** The exit code. As in a shell, a fatal signal is reported as 128 plus the signal number. */
  readonly code: number;
  /** The last lines that the server has printed. */
  readonly log: string;
}

/** The temporary files that a restart removed. */
export interface LostFiles {
  readonly paths: readonly string[];
  /** Whether the server has created any files in its data directory, which survives a restart. */
  readonly hasData: boolean;
}

/** Everything the server did in response to a request, up to the point where all its threads were blocked. */
export interface ServerReply {
  /** The output, sorted by connection number. */
  readonly outputs: ServerOutput[];
  /** The monotonic time at which the server's next timer fires, or null if there is none. */
  wakeMicros: Micros | null;
  /** Set if the server started a disk sync while handling the request. */
  hasSynced?: true;
  /** The connections to reset after their close, usually because the server will never read their input. */
  resets?: number[];
  /** The connections whose send buffer is filling up. Each needs an `acknowledge` request. */
  filling?: number[];
  /** The connections whose keepalive or user timeout has changed, in order. */
  timeouts?: (TcpTimeouts & { readonly connection: number })[];
  /** The TCP ports that the server started listening on. */
  listens?: number[];
  /** The UDP ports that the server bound. */
  receives?: number[];
  /** The ports that the server opened only on 127.0.0.1. */
  listensLocally?: number[];
  datagrams?: Datagram[];
  /** The outbound connections that the server started to open. */
  connects?: { readonly connection: number; readonly peer: Endpoint }[];
  /** Unsupported system calls, each listed only once per boot. */
  refusedCalls?: string[];
  /** New thread stalls, each with the system call that it delays. */
  stalls?: { readonly call: string; readonly micros: Micros }[];
  /** New lines of server output. Only set with `Launch.showsOutput`. */
  printed?: string;
  reported?: string;
  lostFiles?: LostFiles;
  exit?: ServerExit;
  /** The file changes that aren't durable yet. Only set in reply to `list-unsynced`. */
  unsynced?: UnsyncedChange[];
  /** The call that a thread is about to make. The server is held until a `continue` request. */
  fileCall?: (ServerFileCall & { readonly thread: number }) | undefined;
  /** The thread that has just finished a call with `holdsAfter`. The server is held until a `continue` request. */
  heldThread?: number;
  /** The byte that a `flip-bit` request has corrupted, if it found any data. */
  flipped?: { readonly name: string; readonly offset: number };
}

/** One event that the supervisor reports, such as data sent or a port opened. A reply is a series of these. */
export interface SupervisorRecord {
  readonly kind: (typeof RECORD_KINDS)[number];
  readonly value: number;
  readonly bytes: string;
}

/** A node's name and its view of the network. */
export interface Identity {
  readonly name: string;
  /** Every node's address, by name. */
  readonly addresses: Readonly<Record<string, string>>;
}

/** Encodes the payload for a `boot` request. */
export function encodeIdentity({ name, addresses }: Identity): string {
  return `${addresses[name]} ${name}\n${encodeHosts(addresses)}`;
}

/** Returns the contents of `/etc/hosts`, which is the payload for a `set-hosts` request. */
export function encodeHosts(addresses: Identity['addresses']): string {
  const hosts = Object.entries(addresses).map(([host, address]) => `${address} ${host}\n`);
  return `127.0.0.1 localhost\n${hosts.join('')}`;
}

/** Encodes the payload for an `open` request. */
export function encodeOpening(peer: Endpoint, port: number): string {
  return `${peer.address} ${peer.port} ${port}`;
}

/** Encodes the payload for a `datagram` request. */
export function encodeDatagram({ peer, bytes }: Datagram): string {
  return `${peer.address} ${peer.port}\n${bytes}`;
}

function encodeDecision({ errno = 0, maxBytes = 0, holdsAfter }: CallDecision = {}): string {
  return `${errno} ${maxBytes} ${holdsAfter ? 1 : 0}`;
}

/** Encodes the payload for a `lose-power` request. */
export function encodeFates(fates: readonly ChangeFate[]): string {
  const encode = ({ outcome, sectors }: ChangeFate): string => {
    if (outcome === ONLY_LENGTH) return 'L';
    return sectors.length === 0
      ? String(Number(outcome === KEPT))
      : sectors.map(({ isKept }) => Number(isKept)).join('');
  };
  return fates.map(encode).join(' ');
}

/** Returns a number with one bit per flag, starting at the lowest. */
function encodeFlags(...flags: readonly (boolean | undefined)[]): number {
  return flags.reduce((bits, flag, position) => (flag === true ? bits | (1 << position) : bits), 0);
}

export function encodeRequest(request: ServerRequest): Buffer {
  const { operation, connection = -1, argument = 0, fileReports } = request;
  const bytes = operation === 'continue' ? encodeDecision(request.decision) : (request.bytes ?? '');
  const buffer = Buffer.allocUnsafe(REQUEST_BYTES + bytes.length);
  buffer.writeUInt8(OPERATIONS.indexOf(operation), 0);
  buffer.writeUInt8(encodeFlags(fileReports !== undefined, fileReports?.usage, fileReports?.reads), 1);
  buffer.writeUInt8(encodeFlags(request.syncLies, request.ordersEntries), 2);
  buffer.writeUInt8(request.isDeferred ? 1 : 0, 3);
  buffer.writeInt32LE(connection, 4);
  buffer.writeUInt32LE(argument, 8);
  buffer.writeUInt32LE(bytes.length, 12);
  buffer.writeBigInt64LE(BigInt(request.monotonicMicros + UPTIME_MICROS), 16);
  buffer.writeBigInt64LE(BigInt(request.wallMicros), 24);
  buffer.writeBigInt64LE(BigInt(request.syncMicros), 32);
  buffer.writeUInt32LE(request.stalls?.ppm ?? 0, 40);
  buffer.writeUInt32LE(Math.min(request.stalls?.maxMicros ?? 0, HOUR), 44);
  buffer.write(bytes, REQUEST_BYTES, 'latin1');
  return buffer;
}

export function findRecordEnd(bytes: string): number | undefined {
  return bytes.length < RECORD_BYTES ? undefined : RECORD_BYTES + readInt32(bytes, 4);
}

export function readRecord(record: string): SupervisorRecord {
  return {
    kind: RECORD_KINDS[readInt32(record, 0)]!,
    value: readInt32(record, 12) * 2 ** 32 + (readInt32(record, 8) >>> 0),
    bytes: record.slice(RECORD_BYTES),
  };
}

/** Adds a record to the reply. Ignores records that are only supervisor diagnostics. */
export function addRecord(reply: ServerReply, { kind, value, bytes }: SupervisorRecord, readLog: () => string): void {
  if (kind === 'data') outputOf(reply, value).bytes += bytes;
  else if (kind === 'closed') Object.assign(outputOf(reply, value), { isClosed: true }, bytes && { isAborted: true });
  else if (kind === 'done') reply.wakeMicros = value < 0 ? null : value - UPTIME_MICROS;
  else if (kind === 'synced') reply.hasSynced = true;
  else if (kind === 'resets') (reply.resets ??= []).push(value);
  else if (kind === 'filling') (reply.filling ??= []).push(value);
  else if (kind === 'timeouts') (reply.timeouts ??= []).push({ connection: value, ...decodeTimeouts(bytes) });
  else if (kind === 'listens') (reply.listens ??= []).push(value);
  else if (kind === 'receives') (reply.receives ??= []).push(value);
  else if (kind === 'listens-locally') (reply.listensLocally ??= []).push(value);
  else if (kind === 'datagram') (reply.datagrams ??= []).push(decodeDatagram(bytes, value));
  else if (kind === 'connects') (reply.connects ??= []).push({ connection: value, peer: decodeEndpoint(bytes) });
  else if (kind === 'refused') (reply.refusedCalls ??= []).push(bytes);
  else if (kind === 'stalls') (reply.stalls ??= []).push({ call: bytes, micros: value });
  else if (kind === 'unsynced') (reply.unsynced ??= []).push(decodeChange(bytes, value));
  else if (kind === 'file-call') reply.fileCall = { thread: value, ...decodeFileCall(bytes) };
  else if (kind === 'call-ended') reply.heldThread = value;
  else if (kind === 'flipped') reply.flipped = { name: splitFields(bytes)[0]!, offset: value };
  else if (kind === 'exited') reply.exit = { code: exitCodeOf(value), log: readLog() };
}

/** Combines the replies to a request and to the `continue` requests after it, as if the server had never been held. */
export function joinReplies(parts: readonly ServerReply[]): ServerReply {
  const joined: ServerReply & Record<string, any> = { outputs: [], wakeMicros: null };
  for (const { outputs, fileCall: _fileCall, ...fields } of parts) {
    for (const { connection, bytes, isClosed, isAborted } of outputs) {
      const output = outputOf(joined, connection);
      output.bytes += bytes;
      output.isClosed ||= isClosed;
      if (isAborted) output.isAborted = true;
    }
    // Lists and lines of output add up. For the other fields, the last part counts.
    for (const [name, value] of Object.entries(fields)) joined[name] = joined[name]?.concat?.(value) ?? value;
  }
  return joined;
}

/** Validates a reply from a failure file. Throws TypeError if a required array or object is missing. */
export function isValidReply(reply: ServerReply): boolean {
  const { outputs, wakeMicros, listens = [], connects = [], refusedCalls = [], unsynced = [], exit } = reply;
  const { receives = [], listensLocally = [], datagrams = [], stalls = [], resets = [], fileCall } = reply;
  const isText = (value: unknown): boolean => typeof value === 'string';
  const isPort = (port: number): boolean => port === (port & 0xffff);
  const isEndpoint = ({ address, port }: Endpoint): boolean => isText(address) && isPort(port);
  const isPositive = (value: number): boolean => Number.isSafeInteger(value) && value > 0;
  const areTimeouts = ({ keepAlive, userMicros = 1 }: TcpTimeouts): boolean =>
    isPositive(userMicros) &&
    (keepAlive === undefined ||
      [keepAlive.idleMicros, keepAlive.intervalMicros, keepAlive.maxProbes].every(isPositive));
  const isChange = (change: UnsyncedChange): boolean => {
    if (change.type === 'entry')
      return [change.from, change.to].every((name) => name === null || isText(name)) && change.from !== change.to;
    const isKnown = change.type === 'resize' || (change.type === 'write' && Number.isInteger(change.offset));
    return isKnown && isText(change.name) && Number.isInteger(change.bytes);
  };
  return (
    outputs.every(({ connection, bytes }) => Number.isInteger(connection) && isText(bytes)) &&
    resets.every(Number.isInteger) &&
    (wakeMicros === null || Number.isSafeInteger(wakeMicros)) &&
    [listens, receives, listensLocally].every((ports) => ports.every(isPort)) &&
    datagrams.every(({ port, peer, bytes }) => isPort(port) && isEndpoint(peer) && isText(bytes)) &&
    connects.every(({ connection, peer }) => Number.isInteger(connection) && isEndpoint(peer)) &&
    (reply.filling ?? []).every(Number.isInteger) &&
    (reply.timeouts ?? []).every(areTimeouts) &&
    refusedCalls.every(isText) &&
    stalls.every(({ call, micros }) => isText(call) && Number.isInteger(micros)) &&
    isText(reply.printed ?? '') &&
    isText(reply.reported ?? '') &&
    (reply.lostFiles?.paths ?? []).every(isText) &&
    unsynced.every(isChange) &&
    (fileCall === undefined || (isText(fileCall.syscall) && isText(fileCall.path))) &&
    (exit === undefined || (Number.isInteger(exit.code) && isText(exit.log)))
  );
}

function outputOf({ outputs }: ServerReply, connection: number): ServerOutput {
  const place = outputs.findLastIndex((each) => each.connection < connection) + 1;
  if (outputs[place]?.connection !== connection) outputs.splice(place, 0, { connection, bytes: '', isClosed: false });
  return outputs[place]!;
}

function decodeEndpoint(text: string): Endpoint {
  const [address, port] = text.split(' ');
  return { address: address!, port: Number(port) };
}

function decodeTimeouts(text: string): TcpTimeouts {
  const [isOn, idleSeconds = 0, intervalSeconds = 0, count = 0, userMillis = 0] = text.split(' ').map(Number);
  const idleMicros = idleSeconds * SECOND;
  const intervalMicros = intervalSeconds * SECOND;
  const userMicros = userMillis * MILLISECOND;
  // As in tcp(7), a user timeout overrides the number of probes.
  const maxProbes = userMicros === 0 ? count : Math.max(1, Math.ceil((userMicros - idleMicros) / intervalMicros));
  return {
    ...(isOn === 1 && { keepAlive: { idleMicros, intervalMicros, maxProbes } }),
    ...(userMicros > 0 && { userMicros }),
  };
}

function decodeDatagram(text: string, port: number): Datagram {
  const lineEnd = text.indexOf('\n');
  return { port, peer: decodeEndpoint(text.slice(0, lineEnd)), bytes: text.slice(lineEnd + 1) };
}

function splitFields(fields: string): string[] {
  return Buffer.from(fields, 'latin1').toString().split('\0');
}

function decodeFileCall(fields: string): ServerFileCall {
  const [syscall = '', path = '', dest = '', numbers = ''] = splitFields(fields);
  if (syscall === 'truncate') return { syscall, path, length: Number(numbers) };
  if (syscall !== 'write') return { syscall, path, ...(dest !== '' && { dest }) };
  const [bytes = 0, offset = 0, fileBytes = 0, usedBytes = 0] = numbers.split(' ').map(Number);
  return { syscall, path, bytes, place: { offset, fileBytes }, ...(usedBytes > 0 && { usedBytes }) };
}

function decodeChange(fields: string, bytes: number): UnsyncedChange {
  const [type, name = '', detail = ''] = splitFields(fields);
  if (type === 'write') return { type, name, offset: Number(detail), bytes };
  if (type === 'resize') return { type, name, bytes };
  return { type: 'entry', from: name || null, to: detail || null };
}

/** Converts a waitpid(2) status to a shell-style exit code. */
function exitCodeOf(status: number): number {
  const signal = status & 0x7f;
  return signal === 0 ? status >> 8 : 128 + signal;
}
