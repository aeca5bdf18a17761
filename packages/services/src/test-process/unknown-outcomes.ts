/** Matches system call error codes, and undici's codes for a broken or unresponsive connection. */
const NETWORK_CODE = /^(?:E(?!RR_)|ERR_HTTP2_|UND_ERR_(?:SOCKET|INFO|\w+_TIMEOUT|RES_CONTENT_LENGTH_MISMATCH))/;

/** Whether a fault could have caused this `fetch` error. False for bad arguments, corrupt gzip and redirect loops. */
export function isNetworkError(error: unknown): boolean {
  // These are the default reasons for `AbortSignal.timeout()` and `abort()`. Any other is the caller's own error.
  if (error instanceof DOMException) return error.name === 'TimeoutError' || error.name === 'AbortError';
  if (!(error instanceof TypeError)) return false;
  const { code, data } = (error.cause ?? {}) as { code?: string; data?: string };
  // undici's parser reports the bytes that it rejected. There are none if the response just ended early.
  return NETWORK_CODE.test(String(code)) || data === '';
}

/**
 * The errors that leave it unknown whether a call took effect: `fetch` network errors, and rejections inside a step's
 * `attempt(() => …)` wrapper, other than failed assertions.
 */
export type UnknownOutcomes = ReadonlySet<unknown>;

/** Whether this error, or any in its `cause` chain, is one of `unknown`. */
export function isCausedBy(error: unknown, unknown: UnknownOutcomes): boolean {
  const chain = new Set([error]);
  for (const each of chain) if (each instanceof Error && each.cause !== undefined) chain.add(each.cause);
  return [...chain].some((each) => unknown.has(each));
}
