/** The `barkfs` command. */
import fs from 'node:fs';
import { SetupError } from 'barksim/host';
import yargs from 'yargs';
import { CORRECT_PROGRAMS } from './cluster/node-options.ts';
import { USAGE_STATUS } from './cluster/supervisor.ts';
import { addClusterCommands } from './commands/cluster-commands.ts';
import { addFileCommands } from './commands/file-commands.ts';
import { addOperatorCommands } from './commands/operator-commands.ts';
import { addTokenCommands } from './commands/token-commands.ts';
import { DEFAULT_FOLDER } from './commands/up.ts';
import { HttpError } from './http-error.ts';

/**
 * Runs the CLI and returns the exit code: 1 if an operation failed, 2 for invalid input. `up` forks the calling script
 * once per node.
 */
export async function runCommandLine(args: readonly string[], programs = CORRECT_PROGRAMS): Promise<number> {
  const parser = yargs(args.length === 0 ? ['--help'] : args)
    .scriptName('barkfs')
    .usage('A replicated file system. Start with: $0 up')
    .version(JSON.parse(fs.readFileSync(new URL('../package.json', import.meta.url), 'utf8')).version)
    .option('dir', {
      type: 'string',
      default: process.env['BARKFS_DIR'] ?? DEFAULT_FOLDER,
      requiresArg: true,
      describe: "The cluster's folder (or set $BARKFS_DIR)",
    })
    .locale('en')
    .wrap(Math.min(110, process.stdout.columns ?? 110))
    .strict()
    .demandCommand(1, 'expected a command')
    .recommendCommands()
    .exitProcess(false)
    .fail((message, error) => {
      throw message === null ? error : new SetupError(`${message} (see --help)`);
    });
  addClusterCommands(parser, programs);
  addFileCommands(parser);
  addOperatorCommands(parser);
  addTokenCommands(parser);
  try {
    await parser.parseAsync();
    return 0;
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'EPIPE') return 0;
    if (!(error instanceof SetupError || error instanceof HttpError || code !== undefined)) throw error;
    console.error(
      `barkfs: ${code === 'ECONNRESET' ? 'the gateway aborted the transfer. See its log for details' : message}`,
    );
    return error instanceof SetupError ? USAGE_STATUS : 1;
  }
}
