/** The error thrown by a failing simulation test. Test runners print its message and stack. */
import { UsageError } from '@barksim/project/usage-error';

/** Matches stack frames from Node.js, barksim and other packages. */
const FOREIGN_FRAME = /node:|evalmachine|[\\/]node_modules[\\/]/;

export class SimulationError extends Error {
  override readonly name = 'SimulationError';

  /** The stack is taken from `cause`, the error that the user's code threw. Without a cause, there is no stack. */
  constructor(message: string, cause?: unknown) {
    super(message);
    const frames = cause instanceof Error ? framesOf(cause).filter((frame) => !FOREIGN_FRAME.test(frame)) : [];
    this.stack = [`${this.name}: ${message}`, ...frames].join('\n');
  }
}

function framesOf({ stack = '' }: Error): string[] {
  return stack.split('\n').filter((line) => /^\s+at /.test(line));
}

/** Rethrows an error, turning a UsageError into a SimulationError because its stack wouldn't help the user. */
export function withoutUsageStack(error: unknown): never {
  throw error instanceof UsageError ? new SimulationError(error.message) : error;
}

/** Calls `read`, and rethrows a UsageError as a SimulationError without a stack trace. */
export function explainUsage<Result>(read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    return withoutUsageStack(error);
  }
}
