/** The start of a connection to MySQL: the server greets, and the client logs in. */
// oxlint-disable no-control-regex -- Packets are binary.
import { encodeUtf8 } from '../bytes.ts';
import type { Span } from '../secret-names.ts';
import { encodeInteger, encodePacket, FieldReader } from './packets.ts';

export interface Greeting {
  readonly sessionId: number;
  /** The default method of authentication, such as `caching_sha2_password`. */
  readonly method: string;
  readonly capabilities: number;
  readonly capabilitiesOfMariaDb: number;
}

/** The capabilities of both sides that change the form of packets. */
export interface Framing {
  readonly isCompressed?: boolean;
  /** Set if no packet marks the end of a list of columns. */
  readonly omitsListEnds?: boolean;
  readonly hasQueryAttributes?: boolean;
  /** Set if a result may leave out the columns that the client knows. */
  readonly cachesColumns?: boolean;
}

const CAPABILITY = {
  database: 1 << 3,
  zlib: 1 << 5,
  protocol41: 1 << 9,
  secureLogin: 1 << 15,
  severalStatements: 1 << 16,
  severalResults: 1 << 17,
  namedMethod: 1 << 19,
  noListEnds: 1 << 24,
  zstd: 1 << 26,
  queryAttributes: 1 << 27,
};
const CACHED_COLUMNS_OF_MARIADB = 1 << 4;
/** The position of the user's name in a login. A request for TLS ends there. */
export const USER_START = 32;
const MAX_PACKET_BYTES = 1 << 30;
/** `utf8mb4_general_ci`, which both servers have. */
const UTF8 = 45;

/** The version of the protocol and that of the server, or an error with its message. */
const GREETING = /^[^]\0\0\0(?:\n\d+\.\d+\.|\xff[^]{2}[ -~]{8})/;
const LOGIN = /^[^]{2}\0\x01[^]{9}\0{19}/;
/** The hash of a password has 20 or 32 bytes. It follows the user's name, or a change of the method. */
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

/** With the greeting, a hash lets anybody test guesses of the password. */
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
    capabilitiesOfMariaDb: integerAt(27, 4),
    method: body.split('\0').at(-2) ?? '',
  };
}

/** Returns undefined for a request for TLS. */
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
    omitsListEnds: has(CAPABILITY.noListEnds),
    hasQueryAttributes: has(CAPABILITY.queryAttributes),
    cachesColumns: (fields.integer(4) & greeting.capabilitiesOfMariaDb & CACHED_COLUMNS_OF_MARIADB) !== 0,
  };
  const user = new FieldReader(body, USER_START).text();
  return { user, database: has(CAPABILITY.database) ? readDatabase(fields) : undefined, framing };
}

export function asksForCompression(login: string): boolean {
  return (new FieldReader(login).integer(4) & (CAPABILITY.zlib | CAPABILITY.zstd)) !== 0;
}

/** Skips a user's name and the hash of a password, and reads the name that follows them. */
export function readDatabase(fields: FieldReader): string | undefined {
  fields.text();
  fields.packedBytes();
  return fields.text() || undefined;
}

/** Returns the login of a user without a password. `method` is that of the greeting. */
export function encodeLogin(user: string, method: string): string {
  const { protocol41, secureLogin, severalStatements, severalResults, namedMethod } = CAPABILITY;
  const capabilities = protocol41 | secureLogin | severalStatements | severalResults | namedMethod;
  const start = encodeInteger(capabilities, 4) + encodeInteger(MAX_PACKET_BYTES, 4) + encodeInteger(UTF8, 1);
  return encodePacket(1, start.padEnd(USER_START, '\0') + encodeUtf8(`${user}\0\0${method}\0`));
}
