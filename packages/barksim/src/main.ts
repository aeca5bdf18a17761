#!/usr/bin/env node
/** The `barksim` program. */
import { Console } from 'node:console';
import { projectOfProcess } from '@barksim/project';
import { findUserErrorLocation } from '@barksim/sim-core/built-in-sources';
import { runCommandLine } from './command-line.ts';
import { EXIT, type ExitStatus } from './exit-status.ts';
import { createTerminal, findCommandName, printHarnessError, printProblem } from './output/terminal.ts';

// Simulated processes use UTC. Set it here, because worker threads inherit the time zone and can't change it.
process.env['TZ'] = 'UTC';

const terminal = createTerminal(process, process.env, findCommandName(process.env, process.argv[1]));

/** How long a finished command waits for whatever the user's modules have left running, such as a connection pool. */
const LINGER_MILLIS = 2_000;
/** Node's exit code when there is nothing left to do, but a top-level await is still pending. */
const UNSETTLED_AWAIT = 13;

/** Sets the exit status in the last `exit` listener, so that one in the user's code can't override it. */
function setStatus(status: ExitStatus): void {
  process.exitCode = status;
  process.off('exit', reportEarlyExit).on('exit', () => (process.exitCode = status));
}

function reportEarlyExit(code: number): void {
  const isStuck = code === UNSETTLED_AWAIT;
  const problem = isStuck
    ? 'the command is waiting for a promise that can never settle'
    : `your scenario or one of its imports called process.exit(${code}) before the command finished`;
  printProblem(terminal, problem);
  process.exitCode = isStuck ? EXIT.harness : EXIT.usage;
}
process.on('exit', reportEarlyExit);

// By default Node.js would exit with 1, which looks like a violation.
process.on('uncaughtException', (error) => {
  const isUserError = findUserErrorLocation(error) !== undefined;
  printHarnessError(terminal, isUserError ? 'uncaught error in your code' : 'internal error', error);
  setStatus(isUserError ? EXIT.usage : EXIT.harness);
  process.exit();
});

// A module can grab a reference to a real clock as it loads, so strict runs intercept clocks before any scenario loads.
if (process.argv.includes('--strict') || process.argv.includes('--verify'))
  (await import('@barksim/sim-core')).setTraps();

// Keep the scenario's logging off standard output, which is reserved for the JSON result or the debug protocol.
if (process.argv.includes('--json') || process.argv.includes('--dap')) globalThis.console = new Console(process.stderr);

setStatus(await runCommandLine({ args: process.argv.slice(2), project: projectOfProcess(), terminal }));
setTimeout(() => process.exit(), LINGER_MILLIS).unref();
