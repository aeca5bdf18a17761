/** The codes of system calls, and those with which undici reports a broken or silent connection. */
const NETWORK_CODE = /^(?:E(?!RR_)|ERR_HTTP2_|UND_ERR_(?:SOCKET|INFO|\w+_TIMEOUT|RES_CONTENT_LENGTH_MISMATCH))/;

/** Whether a fault can cause this error of `fetch`. It cannot cause invalid arguments, corrupt gzip or endless redirects. */
export function isNetworkError(error: unknown): boolean {
  // These are the reasons of `AbortSignal.timeout()` and `abort()`. Any other reason is an error of the caller.
  if (error instanceof DOMException) return error.name === 'TimeoutError' || error.name === 'AbortError';
  if (!(error instanceof TypeError)) return false;
  const { code, data } = (error.cause ?? {}) as { code?: string; data?: string };
  // The parser of undici names the bytes that it refuses. There are none if the response has only ended too early.
  return NETWORK_CODE.test(String(code)) || data === '';
}

/**
 * Remembers the errors after which a call may or may not have taken effect: the network errors of `fetch`, and the
 * rejections inside `attempt` other than failed assertions. It knows them by their identity.
 */
export class UnknownOutcomes {
  readonly #errors = new WeakSet<object>();
  /** A client may reject with a string. */
  readonly #primitives = new Set<unknown>();

  add(error: unknown): void {
    if (Object(error) === error) this.#errors.add(error as object);
    else this.#primitives.add(error);
  }

  has(error: unknown): boolean {
    return this.#errors.has(error as object) || this.#primitives.has(error);
  }

  /** Whether one of them is in the chain of `cause` of an error. That changes only the advice. */
  isCauseOf(error: unknown): boolean {
    const chain = new Set([error]);
    for (const each of chain) if (each instanceof Error && each.cause !== undefined) chain.add(each.cause);
    return [...chain].some((each) => this.has(each));
  }
}
