/** Errors of a real server, and of the machine that it runs on. They are never a verdict. */
import os from 'node:os';
import { ScenarioError } from '@barksim/sim-core';
import { OutsideError } from '@barksim/sim-core/internal';
import { maskText } from '@barksim/wire';
import type { ServerExit } from './supervisor-messages.ts';

const SHOWN_INPUT_LENGTH = 200;
/** The exit codes that stand for a fatal signal. */
const SIGNAL_CODES = { first: 129, last: 192 };

/** The exit code of a program that Linux or its dynamic linker cannot load. */
const NOT_LOADED_CODE = 127;

/** The server does not work. This is an error of the harness. */
export class ServerError extends OutsideError {
  override readonly name = 'ServerError';
  /** The cause is not in the code that has asked the server. */
  override readonly stack = `${this.name}: ${this.message}`;
}

export function isSystemError(error: unknown): error is NodeJS.ErrnoException {
  return typeof (error as NodeJS.ErrnoException | undefined)?.errno === 'number';
}

/** Compares numbers, because some versions of Node.js have no name for EDQUOT. */
export function isDiskFull(error: unknown): boolean {
  const { ENOSPC, EDQUOT } = os.constants.errno;
  return isSystemError(error) && [ENOSPC, EDQUOT].includes(-error.errno!);
}

/** Adds the possible causes to a problem. */
export function failureOf(problem: string, log: string, refusedCalls: ReadonlySet<string>): ServerError {
  const calls =
    refusedCalls.size === 0 ? '' : `. barksim does not support its calls of ${[...refusedCalls].join(', ')}`;
  return new ServerError(problem + calls + (log === '' ? '' : `. Its log ends with:${quoteLines(log.split('\n'))}`));
}

/** Returns the error for a server that cannot be started. `problem` ends with a remedy. */
export function unstartable(problem: string, log: string, refusedCalls: ReadonlySet<string>): ScenarioError {
  return new ScenarioError(maskText(failureOf(problem, log, refusedCalls).message), undefined);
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
  const problem = `${name} listens on 127.0.0.1:${port}, which no other node can reach, because each is a machine of its own`;
  return new ScenarioError(`${problem}. Let it listen on 0.0.0.0, and give it the names of its peers`, undefined);
}

export function isSignalCode(code: number): boolean {
  return code >= SIGNAL_CODES.first && code <= SIGNAL_CODES.last;
}

function adviseExit(code: number, refusedCalls: ReadonlySet<string>): string {
  if (code === 0) return 'It must stay in the foreground';
  if (code === NOT_LOADED_CODE)
    return 'Install the libraries or the interpreter that it needs, where every user can read them';
  if (isSignalCode(code)) return 'A signal has ended it. Check that it runs on this machine, or use another build';
  return `Check its options in the scenario${refusedCalls.size > 0 ? ', or use another build' : ''}`;
}

/** Returns the output of a program for an error message. The command line prints such lines as lines. */
export function quoteLines(lines: readonly string[]): string {
  return lines.map((line) => `\n  | ${line.replaceAll('\t', '  ')}`).join('');
}

/** Returns the start of the printable parts of a client's bytes, for an error message. */
export function summarizeInput(bytes: string): string {
  const text = bytes.replace(/[^ -~]+/g, ' ').trim();
  // The mask recognizes the start of a credential only before this mark.
  return text.length > SHOWN_INPUT_LENGTH ? `${text.slice(0, SHOWN_INPUT_LENGTH)}…` : text;
}
