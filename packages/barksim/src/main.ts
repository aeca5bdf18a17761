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

let status: ExitStatus | undefined;
/** The original function, in case a scenario replaces it with a stub. */
const exit = process.exit.bind(process);

// The user's code runs in this process, but mustn't choose its exit status. `process.exit` ends in `reallyExit`.
const exiting = process as typeof process & { reallyExit(code?: number): never };
const reallyExit = exiting.reallyExit.bind(process);
exiting.reallyExit = (code) => {
  if (status === undefined) {
    const call = `process.exit(${code ?? ''})`;
    printProblem(terminal, `your scenario or one of its imports called ${call} before the command finished`);
  }
  return reallyExit(status ?? EXIT.usage);
};

// If the event loop runs empty instead, Node.js reads the exit code after the `exit` listeners and their reactions.
const emit = process.emit.bind(process);
process.emit = ((...args: Parameters<typeof emit>) => {
  const hasListeners = emit(...args);
  if (args[0] === 'exit') void Promise.resolve().then(() => (process.exitCode = status ?? EXIT.harness));
  return hasListeners;
}) as typeof emit;

process.on('beforeExit', () => {
  if (status !== undefined) return;
  printProblem(terminal, 'the command is waiting for a promise that can never settle');
  status = EXIT.harness;
});

// By default Node.js would exit with 1, which looks like a violation.
process.on('uncaughtException', (error) => {
  const isUserError = findUserErrorLocation(error) !== undefined;
  printHarnessError(terminal, isUserError ? 'uncaught error in your code' : 'internal error', error);
  status = isUserError ? EXIT.usage : EXIT.harness;
  exit();
});

// A module can grab a reference to a real clock as it loads, so strict runs intercept clocks before any scenario loads.
if (process.argv.includes('--strict') || process.argv.includes('--verify'))
  (await import('@barksim/sim-core')).setTraps();

// Keep the scenario's logging off standard output, which is reserved for the JSON result or the debug protocol.
if (process.argv.includes('--json') || process.argv.includes('--dap')) globalThis.console = new Console(process.stderr);

status = await runCommandLine({ args: process.argv.slice(2), project: projectOfProcess(), terminal });
process.exitCode = status;
setTimeout(() => exit(), LINGER_MILLIS).unref();
