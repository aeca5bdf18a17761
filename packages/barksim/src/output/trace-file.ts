/**
 * Writes a trace as JSON lines. The trace goes to a temporary file, which is renamed when the run ends. Pipes and
 * devices are written directly.
 *
 * Write errors are reported after the run, because an exception during the run would count as a node failure.
 */
import fs from 'node:fs';
import { describeFileError, temporaryName } from '@barksim/fuzzer';
import { UsageError } from '@barksim/project';
import { toPlainJson, type TraceLine } from '@barksim/sim-core';
import { EXIT, type ExitStatus } from '../exit-status.ts';
import { checkWritable } from './out-directory.ts';
import { printError, type Terminal } from './terminal.ts';

const BUFFERED_CHARACTERS = 64 * 1024;

export class TraceFile {
  readonly #target: string;
  /** The temporary file. Undefined if the target is written directly. */
  readonly unfinished: string | undefined;
  #descriptor: number;
  #buffer = '';
  #problem: unknown = undefined;

  /** Throws UsageError if the file cannot be created. */
  constructor(target: string) {
    this.#target = target;
    checkWritable('--trace', target);
    try {
      this.unfinished = temporaryName(target);
      this.#descriptor = fs.openSync(this.unfinished ?? target, 'w');
    } catch (error) {
      throw new UsageError(`--trace: cannot write ${target}: ${describeFileError(error)}`);
    }
  }

  readonly add = (line: TraceLine): void => {
    if (this.#problem !== undefined) return;
    this.#buffer += `${JSON.stringify({ ...line, data: toPlainJson(line.data) })}\n`;
    if (this.#buffer.length >= BUFFERED_CHARACTERS) this.#flush();
  };

  /** Discards the lines written so far, before the run restarts. Does nothing when writing to a pipe. */
  clear(): void {
    if (this.unfinished === undefined) return;
    this.#buffer = '';
    fs.closeSync(this.#descriptor);
    this.#descriptor = fs.openSync(this.unfinished, 'w');
  }

  #flush(): void {
    // Empty the buffer first, so that no line is written twice if the time limit terminates the run here.
    const text = this.#buffer;
    this.#buffer = '';
    try {
      writeAll(this.#descriptor, text);
    } catch (error) {
      this.#problem = error;
    }
  }

  complete(): void {
    if (this.#problem === undefined) this.#flush();
    try {
      fs.closeSync(this.#descriptor);
      if (this.#problem === undefined && this.unfinished !== undefined) fs.renameSync(this.unfinished, this.#target);
    } catch (error) {
      this.#problem ??= error;
    }
    if (this.#problem !== undefined) this.#removeUnfinished();
  }

  /** Returns the command's exit status. An incomplete trace is an error, unless the reader closed the pipe. */
  report(terminal: Terminal, status: ExitStatus): ExitStatus {
    const problem = this.#problem as NodeJS.ErrnoException | undefined;
    if (problem === undefined || problem.code === 'EPIPE') return status;
    printError(terminal, `barksim: cannot write the trace ${this.#target}: ${describeFileError(problem)}`);
    return status === EXIT.violation ? status : EXIT.harness;
  }

  /** Deletes the trace after an error. */
  discard(): void {
    fs.closeSync(this.#descriptor);
    this.#removeUnfinished();
  }

  #removeUnfinished(): void {
    if (this.unfinished !== undefined) fs.rmSync(this.unfinished, { force: true });
  }
}

function writeAll(descriptor: number, text: string): void {
  const bytes = Buffer.from(text);
  for (let at = 0; at < bytes.length;) {
    try {
      at += fs.writeSync(descriptor, bytes, at);
    } catch (error) {
      // Retry on EAGAIN, which just means that the pipe's reader is slow.
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error;
    }
  }
}
