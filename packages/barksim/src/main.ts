#!/usr/bin/env node
/** The `barksim` program. */
import { Console } from 'node:console';
import path from 'node:path';
import { projectOfProcess } from '@barksim/project';
import { findMistake } from '@barksim/sim-core/built-in-sources';
import { runCommandLine } from './command-line.ts';
import { EXIT } from './exit-status.ts';
import { createTerminal, printHarnessError } from './output/terminal.ts';

/** Returns the command that starts this program again. */
function commandName(): string {
  if (process.env['npm_lifecycle_event'] === 'barksim') return 'npm run -s barksim --';
  if (process.env['npm_command'] === 'exec' && process.env['npm_config_user_agent']?.startsWith('pnpm/') === true)
    return 'pnpm exec barksim';
  const started = process.argv[1] ?? 'barksim';
  if (path.basename(started) !== 'barksim') return `node ${path.relative(process.cwd(), started)}`;
  // Shells do not find programs of a project.
  return path.basename(path.dirname(started)) === '.bin' ? 'npx barksim' : 'barksim';
}

// Simulated processes are in UTC. Worker threads inherit the time zone, and cannot change it.
process.env['TZ'] = 'UTC';

const terminal = createTerminal(process, process.env, commandName());

// By default, Node.js exits with 1, which would report a violation.
process.on('uncaughtException', (error) => {
  const isMistake = findMistake(error) !== undefined;
  printHarnessError(terminal, isMistake ? 'uncaught error in your code' : 'internal error', error);
  process.exit(isMistake ? EXIT.usage : EXIT.harness);
});

// A module can keep a reference to a real clock when it loads. Strict runs set the traps before the scenarios load.
if (process.argv.includes('--strict') || process.argv.includes('--verify'))
  (await import('@barksim/sim-core')).setTraps();

// Scenarios may print, but standard output belongs to the result or the protocol.
if (process.argv.includes('--json') || process.argv.includes('--dap')) globalThis.console = new Console(process.stderr);

process.exitCode = await runCommandLine({ args: process.argv.slice(2), project: projectOfProcess(), terminal });
