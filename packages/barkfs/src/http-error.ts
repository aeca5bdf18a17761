/** A request that is refused or has failed. The message is the body of the reply. */
export class HttpError extends Error {
  override readonly name = 'HttpError';
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;

  constructor(status: number, message: string, headers = {}) {
    super(message);
    this.status = status;
    this.headers = headers;
  }
}

/** For `catch`: ignores errors with one of these statuses. */
export function ignoring(...statuses: readonly number[]): (error: unknown) => undefined {
  return (error) => {
    if (error instanceof HttpError && statuses.includes(error.status)) return undefined;
    throw error;
  };
}
