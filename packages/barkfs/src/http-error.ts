/** The error for a rejected or failed request. Its message is the response body. */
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

/** Returns a `catch` handler that ignores errors with one of these HTTP status codes. */
export function ignoring(...statuses: readonly number[]): (error: unknown) => undefined {
  return (error) => {
    if (error instanceof HttpError && statuses.includes(error.status)) return undefined;
    throw error;
  };
}
