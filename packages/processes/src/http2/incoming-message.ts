/** Checks that a stream's frames form a valid request or response (RFC 9113, section 8). */
import type { Field } from '@barksim/wire/http2';

const NAME = /^:?[a-z\d!#$%&'*+.^_`|~-]+$/;
const VALUE = /^[\t -~\x80-\xff]*$/;
const OUTER_WHITE_SPACE = /^[\t ]|[\t ]$/;
const HTTP_1_HEADER = /^(?:connection|keep-alive|proxy-connection|transfer-encoding|upgrade)$/;
const REQUEST_PSEUDO_HEADER = /^:(?:method|scheme|authority|path|protocol)$/;

export function valueOf(fields: readonly Field[], name: string): string | undefined {
  return fields.find((field) => field.name === name)?.value;
}

/** Drops regular headers with invalid values. Node.js does this instead of rejecting the message. */
export function dropInvalidFields(fields: readonly Field[], allowsWhiteSpace: boolean): Field[] {
  return fields.filter(
    ({ name, value }) =>
      name.startsWith(':') || (VALUE.test(value) && (allowsWhiteSpace || !OUTER_WHITE_SPACE.test(value))),
  );
}

/** Validates a header block. `pseudoNames` matches the pseudo-headers that are allowed in it. */
function areWellFormed(fields: readonly Field[], pseudoNames?: RegExp): boolean {
  return fields.every(({ name, value }, index) => {
    if (!NAME.test(name) || HTTP_1_HEADER.test(name) || (name === 'te' && value !== 'trailers')) return false;
    const isFirst = (): boolean => fields.findIndex((field) => field.name === name) === index;
    if (name === 'content-length') return /^\d+$/.test(value) && isFirst();
    if (!name.startsWith(':')) return true;
    const isAtStart = index === 0 || fields[index - 1]!.name.startsWith(':');
    return pseudoNames?.test(name) === true && isAtStart && isFirst() && /^[!-~\x80-\xff]+$/.test(value);
  });
}

export function isValidRequest(fields: readonly Field[], allowsProtocol: boolean): boolean {
  if (!areWellFormed(fields, REQUEST_PSEUDO_HEADER)) return false;
  const [method, scheme, authority, path, protocol] = ['method', 'scheme', 'authority', 'path', 'protocol'].map(
    (name) => valueOf(fields, `:${name}`),
  );
  if (protocol !== undefined && !(allowsProtocol && method === 'CONNECT')) return false;
  if (method === 'CONNECT' && protocol === undefined) return authority !== undefined && (scheme ?? path) === undefined;
  if ([method, scheme, path, authority ?? valueOf(fields, 'host')].includes(undefined)) return false;
  return !/^https?$/i.test(scheme!) || path!.startsWith('/') || (path === '*' && method === 'OPTIONS');
}

/** The request or response being received on a stream. Each method returns false if the message is malformed. */
export class IncomingMessage {
  /** For a response, the method of the corresponding request. */
  method: string | undefined = undefined;
  /** Whether the request or the final response has started. */
  hasStarted = false;
  /** How many body bytes are still expected. Undefined if there is no `content-length` header. */
  #missingBytes: number | undefined = undefined;

  addRequest(fields: readonly Field[], allowsProtocol: boolean): boolean {
    this.#start(valueOf(fields, ':method') === 'CONNECT' ? undefined : valueOf(fields, 'content-length'));
    return isValidRequest(fields, allowsProtocol);
  }

  /** Adds an informational or final response, or trailers. */
  addFields(fields: readonly Field[], isLast: boolean): boolean {
    if (this.hasStarted) return isLast && areWellFormed(fields);
    const status = valueOf(fields, ':status') ?? '';
    if (!areWellFormed(fields, /^:status$/) || !/^[1-9]\d\d$/.test(status) || status === '101') return false;
    if (status.startsWith('1')) return true;
    if (this.method === 'HEAD' || status === '204' || status === '304') this.#start('0');
    else this.#start(this.method === 'CONNECT' ? undefined : valueOf(fields, 'content-length'));
    return true;
  }

  #start(length: string | undefined): void {
    this.hasStarted = true;
    this.#missingBytes = length === undefined ? undefined : Number(length);
  }

  addData(bytes: number): boolean {
    if (this.#missingBytes !== undefined) this.#missingBytes -= bytes;
    return this.hasStarted && (this.#missingBytes ?? 0) >= 0;
  }

  get mayEnd(): boolean {
    return this.hasStarted && (this.#missingBytes ?? 0) === 0;
  }
}
