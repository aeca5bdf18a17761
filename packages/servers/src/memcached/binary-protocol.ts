/** The binary protocol: https://github.com/memcached/memcached/wiki/BinaryProtocolRevamped. */
import type { InputBuffer } from '../input-buffer.ts';
import { parseExpiry, type Cache, type Item, type StoreMode, type StoreResult } from './cache.ts';
import { VERSION } from './text-protocol.ts';

export const REQUEST_MAGIC = 0x80;
const RESPONSE_MAGIC = 0x81;
const HEADER_BYTES = 24;

const QUIT = 0x07;
const QUIET_QUIT = 0x17;

const OK = 0x00;
const NOT_FOUND = 0x01;
const EXISTS = 0x02;
const TOO_LARGE = 0x03;
const INVALID = 0x04;
const NOT_STORED = 0x05;
const NOT_A_NUMBER = 0x06;
const UNKNOWN_COMMAND = 0x81;

/** A counter with this expiry is not created. */
const NEVER_CREATE = 0xffffffff;

interface Request {
  readonly key: string;
  readonly extras: Buffer;
  readonly value: Buffer;
  /** Undefined if the item may have any version. */
  readonly version: bigint | undefined;
}

interface Response {
  readonly status: number;
  readonly extras?: Buffer;
  readonly key?: string;
  readonly value?: Buffer;
  readonly version?: bigint;
}

interface Command {
  readonly run: (request: Request, cache: Cache) => Response;
  /** Quiet commands do not send the response that clients expect most. */
  readonly isSilent?: (response: Response) => boolean;
}

const isSuccess = ({ status }: Response): boolean => status === OK;
const isMiss = ({ status }: Response): boolean => status === NOT_FOUND;

const TEXTS: Readonly<Record<number, string>> = {
  [NOT_FOUND]: 'Not found',
  [EXISTS]: 'Data exists for key.',
  [TOO_LARGE]: 'Too large.',
  [INVALID]: 'Invalid arguments',
  [NOT_STORED]: 'Not stored.',
  [NOT_A_NUMBER]: 'Non-numeric server-side value for incr or decr',
  [UNKNOWN_COMMAND]: 'Unknown command',
};

const fail = (status: number): Response => ({ status, value: Buffer.from(TEXTS[status]!) });

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}

function found(item: Item | undefined, key?: string): Response {
  if (item === undefined) return fail(NOT_FOUND);
  const { value, flags, version } = item;
  return { status: OK, extras: uint32(flags), value, version, ...(key === undefined ? {} : { key }) };
}

/** The status of a result for an item that must exist or must not. */
function statusOf(result: StoreResult, mode: StoreMode): number {
  if (result === 'not-stored') return mode === 'add' ? EXISTS : mode === 'replace' ? NOT_FOUND : NOT_STORED;
  return { stored: OK, exists: EXISTS, 'not-found': NOT_FOUND, 'too-large': TOO_LARGE }[result];
}

const store =
  (mode: StoreMode) =>
  ({ key, extras, value, version }: Request, cache: Cache): Response => {
    const hasExtras = mode !== 'append' && mode !== 'prepend';
    if (extras.length !== (hasExtras ? 8 : 0)) return fail(INVALID);
    const [flags, seconds] = hasExtras ? [extras.readUInt32BE(0), extras.readUInt32BE(4)] : [0, 0];
    const status = statusOf(cache.store(mode, key, { value, flags, expiresAt: parseExpiry(seconds) }, version), mode);
    return status === OK ? { status, version: cache.get(key)?.version ?? 0n } : fail(status);
  };

const count =
  (sign: bigint) =>
  ({ key, extras }: Request, cache: Cache): Response => {
    if (extras.length !== 20) return fail(INVALID);
    const seconds = extras.readUInt32BE(16);
    let result = cache.count(key, sign * extras.readBigUInt64BE(0));
    if (result === null) return fail(NOT_A_NUMBER);
    if (result === undefined) {
      if (seconds === NEVER_CREATE) return fail(NOT_FOUND);
      result = extras.readBigUInt64BE(8);
      cache.store('set', key, { value: Buffer.from(String(result)), flags: 0, expiresAt: parseExpiry(seconds) });
    }
    const value = Buffer.alloc(8);
    value.writeBigUInt64BE(result);
    return { status: OK, value, version: cache.get(key)!.version };
  };

const remove = ({ key, version }: Request, cache: Cache): Response => {
  if (version !== undefined && (cache.get(key)?.version ?? version) !== version) return fail(EXISTS);
  return cache.delete(key) ? { status: OK } : fail(NOT_FOUND);
};

const clear = ({ extras }: Request, cache: Cache): Response => {
  cache.clear(extras.length === 4 ? extras.readUInt32BE(0) : 0);
  return { status: OK };
};

const getAndTouch = ({ key, extras }: Request, cache: Cache): Response =>
  extras.length === 4 ? found(cache.touch(key, parseExpiry(extras.readUInt32BE(0)))) : fail(INVALID);

const touch = (request: Request, cache: Cache): Response => {
  const response = getAndTouch(request, cache);
  return response.status === OK ? { ...response, value: Buffer.alloc(0) } : response;
};

const get = ({ key }: Request, cache: Cache): Response => found(cache.get(key));
const getWithKey = ({ key }: Request, cache: Cache): Response => found(cache.get(key), key);

const COMMANDS: Readonly<Record<number, Command>> = {
  0x00: { run: get },
  0x01: { run: store('set') },
  0x02: { run: store('add') },
  0x03: { run: store('replace') },
  0x04: { run: remove },
  0x05: { run: count(1n) },
  0x06: { run: count(-1n) },
  0x08: { run: clear },
  0x09: { run: get, isSilent: isMiss },
  0x0a: { run: () => ({ status: OK }) },
  0x0b: { run: () => ({ status: OK, value: Buffer.from(VERSION) }) },
  0x0c: { run: getWithKey },
  0x0d: { run: getWithKey, isSilent: isMiss },
  0x0e: { run: store('append') },
  0x0f: { run: store('prepend') },
  // An empty response ends the list of statistics.
  0x10: { run: () => ({ status: OK }) },
  0x11: { run: store('set'), isSilent: isSuccess },
  0x12: { run: store('add'), isSilent: isSuccess },
  0x13: { run: store('replace'), isSilent: isSuccess },
  0x14: { run: remove, isSilent: isSuccess },
  0x15: { run: count(1n), isSilent: isSuccess },
  0x16: { run: count(-1n), isSilent: isSuccess },
  0x18: { run: clear, isSilent: isSuccess },
  0x19: { run: store('append'), isSilent: isSuccess },
  0x1a: { run: store('prepend'), isSilent: isSuccess },
  0x1c: { run: touch },
  0x1d: { run: getAndTouch },
  0x1e: { run: getAndTouch, isSilent: isMiss },
};

/** Reads one request. Returns undefined if it is incomplete, null to close the connection, and otherwise the bytes to send. */
export function handleBinary(input: InputBuffer, cache: Cache): Buffer | null | undefined {
  const header = input.read(HEADER_BYTES);
  const body = header && input.read(header.readUInt32BE(8));
  if (header === undefined || body === undefined) return undefined;
  const [opcode, keyLength, extrasLength] = [header[1]!, header.readUInt16BE(2), header[4]!];
  if (opcode === QUIT || opcode === QUIET_QUIT) return null;
  const version = header.readBigUInt64BE(16);
  const request: Request = {
    extras: body.subarray(0, extrasLength),
    key: body.toString('latin1', extrasLength, extrasLength + keyLength),
    value: body.subarray(extrasLength + keyLength),
    version: version === 0n ? undefined : version,
  };
  const command = COMMANDS[opcode];
  const response = command?.run(request, cache) ?? fail(UNKNOWN_COMMAND);
  if (command?.isSilent?.(response) === true) return Buffer.alloc(0);
  return encode(opcode, header.subarray(12, 16), response);
}

function encode(
  opcode: number,
  opaque: Buffer,
  { status, extras = Buffer.alloc(0), key = '', value = Buffer.alloc(0), version = 0n }: Response,
): Buffer {
  const header = Buffer.alloc(HEADER_BYTES);
  header[0] = RESPONSE_MAGIC;
  header[1] = opcode;
  header.writeUInt16BE(key.length, 2);
  header[4] = extras.length;
  header.writeUInt16BE(status, 6);
  header.writeUInt32BE(extras.length + key.length + value.length, 8);
  opaque.copy(header, 12);
  header.writeBigUInt64BE(version, 16);
  return Buffer.concat([header, extras, Buffer.from(key, 'latin1'), value]);
}
