/** The MySQL handshake, which consists of the server's greeting and the client's login. */
// oxlint-disable no-control-regex -- Packets are binary.
import { encodeUtf8 } from '../bytes.ts';
import type { Span } from '../secret-names.ts';
import { encodeInteger, encodePacket, FieldReader } from './packets.ts';

export interface Greeting {
  readonly sessionId: number;
  /** The default authentication method, such as `caching_sha2_password`. */
  readonly method: string;
  readonly capabilities: number;
  readonly mariaDbCapabilities: number;
}

/** The negotiated capabilities that affect the packet format. */
export interface Framing {
  readonly isCompressed?: boolean;
  /** Whether the EOF packet after column definitions is omitted. */
  readonly omitsEof?: boolean;
  readonly hasQueryAttributes?: boolean;
  /** Whether a result may omit column definitions that the client has already received. */
  readonly cachesColumns?: boolean;
}

const CAPABILITY = {
  database: 1 << 3,
  zlib: 1 << 5,
  protocol41: 1 << 9,
  secureLogin: 1 << 15,
  multiStatements: 1 << 16,
  multiResults: 1 << 17,
  pluginAuth: 1 << 19,
  deprecateEof: 1 << 24,
  zstd: 1 << 26,
  queryAttributes: 1 << 27,
};
const MARIADB_CACHED_COLUMNS = 1 << 4;
/** The offset of the user name in a login packet. A TLS request ends at this offset. */
export const USER_START = 32;
const MAX_PACKET_BYTES = 1 << 30;
/** The id of `utf8mb4_general_ci`, which both MySQL and MariaDB support. */
const UTF8 = 45;

/** Matches a server's first packet: an error, or a greeting that starts with the protocol and server versions. */
const GREETING = /^[^]\0\0\0(?:\n\d+\.\d+\.|\xff[^]{2}[ -~]{8})/;
const LOGIN = /^[^]{2}\0\x01[^]{9}\0{19}/;
/** Matches a 20- or 32-byte password hash, either after the user name or in reply to an authentication switch. */
const PASSWORD_HASHES = [
  /^[^]{2}\0\x01[^]{9}\0{19}[^]{4}[^\0]*\0(?:\x14([^]{20})|\x20([^]{32}))/d,
  /^(?:\x14\0\0\x03([^]{20})|\x20\0\0\x03([^]{32}))$/d,
];

export function isGreeting(bytes: string): boolean {
  return GREETING.test(bytes);
}

export function isLogin(bytes: string): boolean {
  return LOGIN.test(bytes);
}

/** Finds password hashes. They must be masked because, together with the greeting, they allow offline guessing. */
export function findPasswordHashes(bytes: string): Span[] {
  if (bytes[2] !== '\0') return [];
  return PASSWORD_HASHES.flatMap((pattern) => {
    const indices = pattern.exec(bytes)?.indices;
    return indices === undefined ? [] : [(indices[1] ?? indices[2])!];
  });
}

export function readGreeting(body: string): Greeting {
  const start = body.indexOf('\0') + 1;
  const integerAt = (offset: number, length: number): number => new FieldReader(body, start + offset).integer(length);
  return {
    sessionId: integerAt(0, 4),
    capabilities: integerAt(13, 2) | (integerAt(18, 2) << 16),
    mariaDbCapabilities: integerAt(27, 4),
    method: body.split('\0').at(-2) ?? '',
  };
}

/** Parses a login packet. Returns undefined if it is a TLS request. */
export function readLogin(
  body: string,
  greeting: Greeting,
): { user: string; database: string | undefined; framing: Framing } | undefined {
  if (body.length <= USER_START) return undefined;
  const shared = new FieldReader(body).integer(4) & greeting.capabilities;
  const has = (capability: number): boolean => (shared & capability) !== 0;
  const fields = new FieldReader(body, USER_START - 4);
  const framing = {
    isCompressed: has(CAPABILITY.zlib | CAPABILITY.zstd),
    omitsEof: has(CAPABILITY.deprecateEof),
    hasQueryAttributes: has(CAPABILITY.queryAttributes),
    cachesColumns: (fields.integer(4) & greeting.mariaDbCapabilities & MARIADB_CACHED_COLUMNS) !== 0,
  };
  const user = new FieldReader(body, USER_START).text();
  return { user, database: has(CAPABILITY.database) ? readDatabase(fields) : undefined, framing };
}

export function asksForCompression(login: string): boolean {
  return (new FieldReader(login).integer(4) & (CAPABILITY.zlib | CAPABILITY.zstd)) !== 0;
}

/** Skips the user name and password hash, and reads the database name that follows. */
export function readDatabase(fields: FieldReader): string | undefined {
  fields.text();
  fields.lengthEncodedBytes();
  return fields.text() || undefined;
}

/** Encodes a passwordless login. `method` is the authentication method from the server's greeting. */
export function encodeLogin(user: string, method: string): string {
  const { protocol41, secureLogin, multiStatements, multiResults, pluginAuth } = CAPABILITY;
  const capabilities = protocol41 | secureLogin | multiStatements | multiResults | pluginAuth;
  const start = encodeInteger(capabilities, 4) + encodeInteger(MAX_PACKET_BYTES, 4) + encodeInteger(UTF8, 1);
  return encodePacket(1, start.padEnd(USER_START, '\0') + encodeUtf8(`${user}\0\0${method}\0`));
}
