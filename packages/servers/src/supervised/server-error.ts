/** Errors from a real server or the machine it runs on. They never count as violations. */
import os from 'node:os';
import { ScenarioError } from '@barksim/sim-core';
import { OutsideError } from '@barksim/sim-core/internal';
import { maskText } from '@barksim/wire';
import type { ServerExit } from './supervisor-messages.ts';

const SHOWN_INPUT_LENGTH = 200;
const SIGNAL_CODES = { first: 129, last: 192 };

/** The exit code of a program that Linux or its dynamic linker cannot load. */
const NOT_LOADED_CODE = 127;

/** Thrown when a real server can't run properly. It indicates a problem with the setup, not the code under test. */
export class ServerError extends OutsideError {
  override readonly name = 'ServerError';
  /** The stack trace is omitted, because the calling code isn't the cause. */
  override readonly stack = `${this.name}: ${this.message}`;
}

export function isSystemError(error: unknown): error is NodeJS.ErrnoException {
  return typeof (error as NodeJS.ErrnoException | undefined)?.errno === 'number';
}

/** Whether the error is ENOSPC or EDQUOT. Compares numbers, since some Node.js versions have no name for EDQUOT. */
export function isDiskFull(error: unknown): boolean {
  const { ENOSPC, EDQUOT } = os.constants.errno;
  return isSystemError(error) && [ENOSPC, EDQUOT].includes(-error.errno!);
}

/** Creates a ServerError that includes any unsupported system calls and the end of the log. */
export function failureOf(problem: string, log: string, refusedCalls: ReadonlySet<string>): ServerError {
  const calls =
    refusedCalls.size === 0 ? '' : `. barksim does not support its calls to ${[...refusedCalls].join(', ')}`;
  return new ServerError(problem + calls + (log === '' ? '' : `. Its log ends with:${quoteLines(log.split('\n'))}`));
}

/** Returns the error for a server that cannot be started. `problem` should end with a suggested fix. */
export function unstartable(problem: string, log: string, refusedCalls: ReadonlySet<string>): ScenarioError {
  return new ScenarioError(maskText(failureOf(problem, log, refusedCalls).message));
}

/** Returns the error for a server that exits in its first boot, before any fault. */
export function startFailureOf(name: string, { code, log }: ServerExit, refusedCalls: ReadonlySet<string>): Error {
  return unstartable(
    `${name} does not start: it exits with code ${code}. ${adviseExit(code, refusedCalls)}`,
    log,
    refusedCalls,
  );
}

export function onlyLoopback(name: string, port: number): ScenarioError {
  const problem =
    `${name} listens on 127.0.0.1:${port}, which no other node can reach, ` + 'because each node is a separate machine';
  return new ScenarioError(`${problem}. Make it listen on 0.0.0.0, and give it the names of its peers`);
}

export function isSignalCode(code: number): boolean {
  return code >= SIGNAL_CODES.first && code <= SIGNAL_CODES.last;
}

function adviseExit(code: number, refusedCalls: ReadonlySet<string>): string {
  if (code === 0) return 'It must stay in the foreground, so turn off any daemon mode';
  if (code === NOT_LOADED_CODE)
    return 'Install the libraries or the interpreter that it needs, and make them readable by all users';
  if (isSignalCode(code)) return 'It was killed by a signal. Check that it runs on this machine, or use another build';
  return `Check its options in the scenario${refusedCalls.size > 0 ? ', or use another build' : ''}`;
}

/** Quotes a program's output for an error message. The CLI preserves line breaks in this format. */
export function quoteLines(lines: readonly string[]): string {
  return lines.map((line) => `\n  | ${line.replaceAll('\t', '  ')}`).join('');
}

/** Summarizes a client's bytes for an error message, by keeping the first printable characters. */
export function summarizeInput(bytes: string): string {
  const text = bytes.replace(/[^ -~]+/g, ' ').trim();
  // Use this ellipsis character, because secret redaction relies on it to spot a truncated credential.
  return text.length > SHOWN_INPUT_LENGTH ? `${text.slice(0, SHOWN_INPUT_LENGTH)}…` : text;
}
