/** Judges a reply of HTTP by itself. Only the data can prove an effect. */

export interface JudgedReply {
  readonly status: number;
  readonly body?: string | undefined;
  /** The header or the trailer `grpc-status`. */
  readonly grpcStatus?: string | undefined;
}

/**
 * A `redirect` leaves the result open: a form redirects after it has stored, and also to its login. With `undecided`, the
 * server is overloaded or broken, and has made no decision about the request.
 */
export type ReplyOutcome = 'success' | 'redirect' | 'refusal' | 'undecided';

const NOT_MODIFIED = 304;
const TOO_MANY_REQUESTS = 429;
/** UNKNOWN, DEADLINE_EXCEEDED, RESOURCE_EXHAUSTED, INTERNAL, UNAVAILABLE and DATA_LOSS. */
const UNDECIDED_IN_GRPC = ['2', '4', '8', '13', '14', '15'];

/** GraphQL and gRPC send their errors with status 200. */
export function outcomeOfReply({ status, body = '', grpcStatus = '0' }: JudgedReply): ReplyOutcome {
  if (status >= 500 || status === TOO_MANY_REQUESTS || UNDECIDED_IN_GRPC.includes(grpcStatus)) return 'undecided';
  if (status >= 400 || grpcStatus !== '0' || hasErrors(body)) return 'refusal';
  return status >= 300 && status !== NOT_MODIFIED ? 'redirect' : 'success';
}

/** Whether the reply by itself shows a success. */
export function isSuccess(reply: JudgedReply): boolean {
  return outcomeOfReply(reply) === 'success';
}

/** Whether the reply is a success or a redirect. */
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
