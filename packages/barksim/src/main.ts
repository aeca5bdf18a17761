#!/usr/bin/env node
/** The `barksim` program. */
import { Console } from 'node:console';
import { projectOfProcess } from '@barksim/project';
import { findUserErrorLocation } from '@barksim/sim-core/built-in-sources';
import { runCommandLine } from './command-line.ts';
import { EXIT } from './exit-status.ts';
import { createTerminal, findCommandName, printHarnessError } from './output/terminal.ts';

// Simulated processes use UTC. Set it here, because worker threads inherit the time zone and can't change it.
process.env['TZ'] = 'UTC';

const terminal = createTerminal(process, process.env, findCommandName(process.env, process.argv[1]));

// By default Node.js would exit with 1, which looks like a violation.
process.on('uncaughtException', (error) => {
  const isUserError = findUserErrorLocation(error) !== undefined;
  printHarnessError(terminal, isUserError ? 'uncaught error in your code' : 'internal error', error);
  process.exit(isUserError ? EXIT.usage : EXIT.harness);
});

// A module can grab a reference to a real clock as it loads, so strict runs intercept clocks before any scenario loads.
if (process.argv.includes('--strict') || process.argv.includes('--verify'))
  (await import('@barksim/sim-core')).setTraps();

// Keep the scenario's logging off standard output, which is reserved for the JSON result or the debug protocol.
if (process.argv.includes('--json') || process.argv.includes('--dap')) globalThis.console = new Console(process.stderr);

process.exitCode = await runCommandLine({ args: process.argv.slice(2), project: projectOfProcess(), terminal });
