/** `barkfs token`: manages the tokens in a gateway's folder. */
import { posix } from 'node:path';
import type { Argv } from 'yargs';
import { readCluster } from '../cluster/cluster-folder.ts';
import { DEFAULT_MAX_FILE_BYTES, DEFAULT_REQUESTS_PER_SECOND, PERMISSIONS, TokenFile } from '../access/tokens.ts';
import { formatBytes, integerUpTo, parseBytes } from './quantities.ts';

const NAME = { type: 'string', demandOption: true } as const;

const GRANT_OPTIONS = {
  allow: { type: 'array', choices: PERMISSIONS, default: ['read'], describe: 'Permissions to grant' },
  path: { type: 'string', default: '/', describe: 'Restrict access to this directory' },
  rate: {
    describe: 'Maximum requests per second',
    defaultDescription: String(DEFAULT_REQUESTS_PER_SECOND),
    coerce: integerUpTo(1_000_000, 'rate'),
  },
  'max-size': {
    type: 'string',
    describe: 'Maximum file size',
    defaultDescription: formatBytes(DEFAULT_MAX_FILE_BYTES),
    coerce: parseBytes,
  },
} as const;

export function addTokenCommands(parser: Argv<{ dir: string }>): void {
  parser.command('token', 'Add, list and revoke client tokens', (token) =>
    token
      .command(
        'add <name>',
        'Create a token and print it',
        (command) => command.positional('name', NAME).options(GRANT_OPTIONS),
        ({ dir, name, allow, path, rate, maxSize }) => {
          const limits = { requestsPerSecond: rate, maxFileBytes: maxSize };
          console.log(tokensOf(dir).add({ name, permissions: allow, path: posix.resolve('/', path), ...limits }));
        },
      )
      .command(
        'list',
        'List the names and permissions of all tokens',
        (command) => command,
        ({ dir }) => {
          for (const { name, permissions, path } of tokensOf(dir).list())
            console.log(`${name.padEnd(16)} ${permissions.join(' ').padEnd(26)} ${path}`);
        },
      )
      .command(
        'revoke <name>',
        'Revoke a token',
        (command) => command.positional('name', NAME),
        ({ dir, name }) => tokensOf(dir).revoke(name),
      )
      .demandCommand(1, 'expected add, list or revoke'),
  );
}

function tokensOf(folder: string): TokenFile {
  readCluster(folder);
  return new TokenFile(folder);
}
