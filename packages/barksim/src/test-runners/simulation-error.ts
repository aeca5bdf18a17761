/** The error of a failed simulation test. Test runners print its message and its stack. */
import { UsageError } from '@barksim/project/usage-error';

/** Code of Node.js, barksim and other packages. */
const FOREIGN_FRAME = /node:|evalmachine|[\\/]node_modules[\\/]/;

export class SimulationError extends Error {
  override readonly name = 'SimulationError';

  /** `cause` is what the user's code threw. The stack shows where. Without a cause, there is no stack. */
  constructor(message: string, cause?: unknown) {
    super(message);
    const frames = cause instanceof Error ? framesOf(cause).filter((frame) => !FOREIGN_FRAME.test(frame)) : [];
    this.stack = [`${this.name}: ${message}`, ...frames].join('\n');
  }
}

function framesOf({ stack = '' }: Error): string[] {
  return stack.split('\n').filter((line) => /^\s+at /.test(line));
}

/** Throws the error. A UsageError becomes a SimulationError, because its stack does not help the user. */
export function withoutUsageStack(error: unknown): never {
  throw error instanceof UsageError ? new SimulationError(error.message) : error;
}

/** Calls `read`, and throws its errors like `withoutUsageStack`. */
export function explainUsage<Result>(read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    return withoutUsageStack(error);
  }
}
