/** If BARKSIM_TRACE_CALLS is set to a folder, writes system call traces there, one file per server and run. */
import fs from 'node:fs';
import path from 'node:path';
import { threadId } from 'node:worker_threads';
import { ScenarioError } from '@barksim/sim-core';
import type { ServerRequest } from './supervisor-messages.ts';

/**
 * The file in the server's directory where system calls are logged. Its lines are then moved to the BARKSIM_TRACE_CALLS
 * folder, which the server may not be allowed to write to.
 */
const SOURCE = 'trace';
const THREAD = `${process.pid}.${threadId}`;

let fileCount = 0;

export class CallTrace {
  /** The arguments that turn on tracing. The path is relative to the server's data directory. */
  readonly supervisorOptions = ['--trace', `../${SOURCE}`];
  readonly #prefix: string;
  #file = '';

  /** Returns a node's trace, or undefined if tracing is off. */
  static of(node: string): CallTrace | undefined {
    const folder = process.env['BARKSIM_TRACE_CALLS'];
    return folder ? new CallTrace(path.resolve(folder, node)) : undefined;
  }

  constructor(prefix: string) {
    this.#prefix = prefix;
  }

  /** Starts a run's trace file. The name includes the first boot's seed, so identical runs are easy to pair up. */
  begin(boot: ServerRequest): void {
    fileCount += 1;
    this.#file = `${this.#prefix}-${boot.argument}-${THREAD}.${fileCount}.txt`;
  }

  /** Moves new lines from the server's directory to the trace file. */
  collect(directory: string): void {
    const source = path.join(directory, SOURCE);
    try {
      fs.mkdirSync(path.dirname(this.#file), { recursive: true });
      fs.appendFileSync(this.#file, fs.readFileSync(source));
      fs.truncateSync(source);
    } catch (error) {
      const remedy = 'set BARKSIM_TRACE_CALLS to a folder that you can write to';
      throw new ScenarioError(`cannot write a trace (${(error as Error).message}): ${remedy}`);
    }
  }
}
