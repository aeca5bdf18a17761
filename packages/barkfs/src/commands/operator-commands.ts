/** The commands that change or repair a running cluster (docs/real/runbook.md). */
import { SetupError } from 'barksim/host';
import type { Argv } from 'yargs';
import { backUp, restore } from '../operator/backups.ts';
import { purge, undelete } from '../operator/deleted-files.ts';
import { fsck } from '../operator/fsck.ts';
import { addServer, cancelDrain, drainServer, removeServer, replaceMaster } from '../operator/servers.ts';
import { clientOf, GATEWAY_OPTIONS } from './gateway-options.ts';

const TEXT = { type: 'string', demandOption: true } as const;

export function addOperatorCommands(parser: Argv<{ dir: string }>): void {
  addServerCommands(parser);
  addRepairCommands(parser);
}

function addServerCommands(parser: Argv<{ dir: string }>): void {
  parser.command(
    'add <role> <host>',
    'Add a chunk server, or a spare master to use with `replace`',
    (command) =>
      command
        .positional('role', { choices: ['master', 'chunkserver'] as const, demandOption: true })
        .positional('host', { ...TEXT, describe: 'A host name or address, with or without a port' }),
    ({ dir, role, host }) => addServer(dir, role, host),
  );
  parser.command(
    'replace <old> <new>',
    'Replace a master with a spare created by `add`',
    (command) => command.positional('old', TEXT).positional('new', TEXT).options(GATEWAY_OPTIONS),
    (given) => replaceMaster(given.dir, clientOf(given), given.old, given.new),
  );
  parser.command(
    'drain <name>',
    'Move all replicas off a chunk server',
    (command) =>
      command
        .positional('name', TEXT)
        .options({ cancel: { type: 'boolean', describe: 'Let the server accept replicas again' }, ...GATEWAY_OPTIONS }),
    (given) => (given.cancel === true ? cancelDrain : drainServer)(given.dir, clientOf(given), given.name),
  );
  parser.command(
    'remove <name>',
    'Remove a drained or dead chunk server, or a spare master',
    (command) => command.positional('name', TEXT).options(GATEWAY_OPTIONS),
    (given) => removeServer(given.dir, clientOf(given), given.name),
  );
}

function addRepairCommands(parser: Argv<{ dir: string }>): void {
  parser.command(
    'undelete <path>',
    'Restore the deleted files at or below a path',
    (command) => command.positional('path', TEXT).options(GATEWAY_OPTIONS),
    (given) => undelete(clientOf(given), given.path),
  );
  parser.command(
    'purge [path]',
    'Permanently remove the deleted files at or below a path',
    (command) =>
      command.positional('path', { type: 'string' }).options({
        orphans: { type: 'boolean', describe: 'Delete the orphaned chunks left by a restore' },
        ...GATEWAY_OPTIONS,
      }),
    async ({ path = '', orphans = false, ...given }) => {
      if ((path !== '') === orphans) throw new SetupError('expected either a path or --orphans (see --help)');
      if (!orphans) return purge(clientOf(given), path);
      await clientOf(given).operate({ f: 'purge-orphans' });
      console.log('The chunk servers will now delete the orphaned chunks.');
    },
  );
  parser.command(
    'fsck',
    'Verify all replicas and list damaged files. Exits with 1 if there is damage',
    (command) => command.options(GATEWAY_OPTIONS),
    (given) => fsck(clientOf(given)),
  );
  parser.command(
    'backup <file>',
    'Back up the metadata to a new file',
    (command) => command.positional('file', TEXT).options(GATEWAY_OPTIONS),
    (given) => backUp(clientOf(given), given.file),
  );
  parser.command(
    'restore <file>',
    'Replace lost masters with new ones restored from a backup',
    (command) =>
      command.positional('file', TEXT).options({
        masters: { ...TEXT, describe: 'Comma-separated hosts for the new masters' },
        force: { type: 'boolean', default: false, describe: 'Continue even if the gateway is unreachable' },
        ...GATEWAY_OPTIONS,
      }),
    ({ file, masters, force, ...given }) =>
      restore(given.dir, clientOf(given), { file, places: masters.split(','), isForced: force }),
  );
}
