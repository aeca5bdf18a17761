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
    'Add a chunk server, or a master for `replace`',
    (command) =>
      command
        .positional('role', { choices: ['master', 'chunkserver'] as const, demandOption: true })
        .positional('host', { ...TEXT, describe: 'A host name or address, with or without a port' }),
    ({ dir, role, host }) => addServer(dir, role, host),
  );
  parser.command(
    'replace <old> <new>',
    'Replace a master by one from `add`',
    (command) => command.positional('old', TEXT).positional('new', TEXT).options(GATEWAY_OPTIONS),
    (given) => replaceMaster(given.dir, clientOf(given), given.old, given.new),
  );
  parser.command(
    'drain <name>',
    'Move all replicas away from a chunk server',
    (command) =>
      command
        .positional('name', TEXT)
        .options({ cancel: { type: 'boolean', describe: 'Let the server take replicas again' }, ...GATEWAY_OPTIONS }),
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
    'Free the space of the deleted files at or below a path now',
    (command) =>
      command.positional('path', { type: 'string' }).options({
        orphans: { type: 'boolean', describe: 'After a restore: delete the chunks that belong to no file' },
        ...GATEWAY_OPTIONS,
      }),
    async ({ path = '', orphans = false, ...given }) => {
      if ((path !== '') === orphans) throw new SetupError('expected either a path or --orphans (see --help)');
      if (!orphans) return purge(clientOf(given), path);
      await clientOf(given).operate({ f: 'purge-orphans' });
      console.log('The chunk servers now delete the chunks that belong to no file.');
    },
  );
  parser.command(
    'fsck',
    'Verify all replicas, and list the damaged files. Fails if there is damage',
    (command) => command.options(GATEWAY_OPTIONS),
    (given) => fsck(clientOf(given)),
  );
  parser.command(
    'backup <file>',
    'Write the metadata to a new file',
    (command) => command.positional('file', TEXT).options(GATEWAY_OPTIONS),
    (given) => backUp(clientOf(given), given.file),
  );
  parser.command(
    'restore <file>',
    'Replace lost masters by new ones with the metadata of a backup',
    (command) =>
      command.positional('file', TEXT).options({
        masters: { ...TEXT, describe: 'Hosts of the new masters, with commas' },
        force: { type: 'boolean', default: false, describe: 'Continue if no gateway replies' },
        ...GATEWAY_OPTIONS,
      }),
    ({ file, masters, force, ...given }) =>
      restore(given.dir, clientOf(given), { file, places: masters.split(','), isForced: force }),
  );
}
