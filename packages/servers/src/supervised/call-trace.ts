/** With the variable BARKSIM_TRACE_CALLS, the system calls of each server and run go to a file in that folder. */
import fs from 'node:fs';
import path from 'node:path';
import { threadId } from 'node:worker_threads';
import { ScenarioError } from '@barksim/sim-core';
import type { ServerRequest } from './supervisor-messages.ts';

/** In the directory of the server, because its user may be unable to write to the folder. */
const SOURCE = 'trace';
const THREAD = `${process.pid}.${threadId}`;

let fileCount = 0;

export class CallTrace {
  /** The supervisor starts in the data directory. */
  readonly supervisorOptions = ['--trace', `../${SOURCE}`];
  readonly #prefix: string;
  #file = '';

  /** Returns undefined unless the variable is set. */
  static of(node: string): CallTrace | undefined {
    const folder = process.env['BARKSIM_TRACE_CALLS'];
    return folder ? new CallTrace(path.resolve(folder, node)) : undefined;
  }

  constructor(prefix: string) {
    this.#prefix = prefix;
  }

  /** Starts the file of a run. Its name has the seed of the first boot, which equal runs share. */
  begin(boot: ServerRequest): void {
    fileCount += 1;
    this.#file = `${this.#prefix}-${boot.argument}-${THREAD}.${fileCount}.txt`;
  }

  /** Moves the new lines from the directory of the server to the file. */
  collect(directory: string): void {
    const source = path.join(directory, SOURCE);
    this.#append(fs.readFileSync(source));
    fs.truncateSync(source);
  }

  #append(lines: Buffer): void {
    try {
      fs.mkdirSync(path.dirname(this.#file), { recursive: true });
      fs.appendFileSync(this.#file, lines);
    } catch (error) {
      const remedy = 'set BARKSIM_TRACE_CALLS to a folder that you can write to';
      throw new ScenarioError(`cannot write a trace (${(error as Error).message}): ${remedy}`, undefined);
    }
  }
}
