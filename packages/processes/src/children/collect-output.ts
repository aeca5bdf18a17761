/** Collects a child's output for the `exec` and `execFile` callbacks. */
import { getSystemErrorName } from 'node:util';
import { codedError } from '../errors/argument-errors.ts';
import type { ChildProcess } from './child-process.ts';

export type OnOutput = (error: Error | null, stdout: string | Buffer, stderr: string | Buffer) => void;

interface CollectOptions {
  /** The command to show in error messages. */
  readonly command: string;
  /** The child is killed if stdout or stderr exceeds this many bytes. */
  readonly maxBuffer: number;
  readonly killSignal: unknown;
  /** How to decode the output. If this isn't a valid encoding, the callback receives buffers. */
  readonly encoding: string;
}

export function collectOutput(child: ChildProcess, options: CollectOptions, callback: OnOutput | undefined): void {
  const { command: cmd, maxBuffer, killSignal } = options;
  const encoding = Buffer.isEncoding(options.encoding) ? options.encoding : undefined;
  let failure: Error | undefined;
  let hasFinished = false;

  /** Starts collecting a stream, and returns a getter for the output so far. */
  function collect(name: 'stdout' | 'stderr'): () => string | Buffer {
    const chunks: Buffer[] = [];
    let length = 0;
    if (encoding !== undefined) child[name]!.setEncoding(encoding);
    child[name]!.on('data', (chunk: string | Buffer) => {
      if (length > maxBuffer) return;
      chunks.push(typeof chunk === 'string' ? Buffer.from(chunk, encoding) : chunk);
      length += chunks.at(-1)!.length;
      if (length <= maxBuffer) return;
      failure ??= codedError('ERR_CHILD_PROCESS_STDIO_MAXBUFFER', `${name} maxBuffer length exceeded`, RangeError);
      child.kill(killSignal ?? undefined);
    });
    return () => {
      const bytes = Buffer.concat(chunks, Math.min(length, maxBuffer));
      return encoding === undefined ? bytes : bytes.toString(encoding);
    };
  }

  const readOutput = collect('stdout');
  const readErrors = collect('stderr');

  function finish(): void {
    if (hasFinished) return;
    hasFinished = true;
    const stdout = readOutput();
    const stderr = readErrors();
    const { exitCode, signalCode: signal, killed } = child;
    if (exitCode !== 0) {
      const code = exitCode !== null && exitCode < 0 ? getSystemErrorName(exitCode) : exitCode;
      failure ??= Object.assign(new Error(`Command failed: ${cmd}\n${stderr.toString()}`), { code, killed, signal });
    }
    callback?.(failure === undefined ? null : Object.assign(failure, { cmd }), stdout, stderr);
  }

  child.on('close', finish).on('error', (error: Error) => {
    failure = error;
    finish();
  });
}
