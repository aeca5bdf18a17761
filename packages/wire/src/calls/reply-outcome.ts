/** Classifies an HTTP response. This is only a hint, since only the stored data can prove that a request worked. */

export interface JudgedReply {
  readonly status: number;
  readonly body?: string | undefined;
  /** The `grpc-status` header or trailer. */
  readonly grpcStatus?: string | undefined;
}

/**
 * A `redirect` is ambiguous, because a form handler may redirect after saving, or to a login page. `undecided` means
 * that the server was overloaded or failing, and neither accepted nor rejected the request.
 */
export type ReplyOutcome = 'success' | 'redirect' | 'refusal' | 'undecided';

const NOT_MODIFIED = 304;
const TOO_MANY_REQUESTS = 429;
/**
 * gRPC's equivalents of 429 and 5xx: UNKNOWN, DEADLINE_EXCEEDED, RESOURCE_EXHAUSTED, INTERNAL, UNAVAILABLE and
 * DATA_LOSS.
 */
const UNDECIDED_IN_GRPC = ['2', '4', '8', '13', '14', '15'];

/** Classifies a response, taking into account that GraphQL and gRPC report errors with status 200. */
export function outcomeOfReply({ status, body = '', grpcStatus = '0' }: JudgedReply): ReplyOutcome {
  if (status >= 500 || status === TOO_MANY_REQUESTS || UNDECIDED_IN_GRPC.includes(grpcStatus)) return 'undecided';
  if (status >= 400 || grpcStatus !== '0' || hasErrors(body)) return 'refusal';
  return status >= 300 && status !== NOT_MODIFIED ? 'redirect' : 'success';
}

export function isSuccess(reply: JudgedReply): boolean {
  return outcomeOfReply(reply) === 'success';
}

export function mayBeSuccess(reply: JudgedReply): boolean {
  return ['success', 'redirect'].includes(outcomeOfReply(reply));
}

function hasErrors(body: string): boolean {
  if (!body.includes('"errors"')) return false;
  try {
    const { errors } = JSON.parse(body) as { errors?: unknown };
    return Array.isArray(errors) && errors.length > 0;
  } catch {
    return false;
  }
}
