/** The commands that talk to a gateway. */
import { posix } from 'node:path';
import type { Argv } from 'yargs';
import type { BarkfsClient, RemoteEntry } from '../client.ts';
import { presentNodes } from '../cluster/cluster-folder.ts';
import type { ClusterStatus } from '../cluster/status.ts';
import { HttpError, ignoring } from '../http-error.ts';
import { clientOf, GATEWAY_OPTIONS } from './gateway-options.ts';
import { formatBytes } from './quantities.ts';
import { download, pathInside, upload } from './transfers.ts';

interface FileCommand {
  /** The yargs usage string. Positional arguments must be named `path` and `target`. */
  readonly usage: string;
  readonly summary: string;
  readonly flags?: Readonly<Record<string, { readonly describe: string; readonly alias?: string }>>;
  run(
    client: BarkfsClient,
    given: { path: string; target?: string; recursive?: boolean; json?: boolean },
  ): Promise<void>;
}

const JSON_FLAG = { json: { describe: 'Print JSON' } };

const COMMANDS: readonly FileCommand[] = [
  {
    usage: 'put <path> [target]',
    summary: 'Copy a file or a folder into BarkFS',
    run: (client, { path, target = '/' }) => upload(client, path, target),
  },
  {
    usage: 'get <path> [target]',
    summary: 'Copy a file or a folder out of BarkFS. Use - as the target to print a file',
    // The parser turns a single dash into an empty string.
    run: (client, { path, target = '.' }) => download(client, path, target || '-'),
  },
  {
    usage: 'ls [path]',
    summary: 'List a directory',
    flags: JSON_FLAG,
    run: async (client, { path = '/', json }) => print(await client.list(path), json, (entries) => entries.map(lineOf)),
  },
  {
    usage: 'stat <path>',
    summary: 'Show the type, size and modification time of a path',
    flags: JSON_FLAG,
    run: async (client, { path, json }) => print(await client.stat(path), json, describeEntry),
  },
  { usage: 'mkdir <path>', summary: 'Create a directory', run: (client, { path }) => client.mkdir(path) },
  {
    usage: 'rm <path>',
    summary: 'Remove a file or a directory',
    flags: { recursive: { alias: 'r', describe: 'Also remove the contents of a directory' } },
    run: (client, { path, recursive = false }) => client.remove(path, { recursive }),
  },
  {
    usage: 'mv <path> <target>',
    summary: 'Move or rename a path. Moving a file overwrites any file at the target',
    async run(client, { path, target }) {
      const to = await pathInside(client, target!, posix.basename(path));
      const entries = await Promise.all([client.stat(path), client.stat(to).catch(ignoring(404))]);
      await client.move(path, to, { overwrite: entries.every((entry) => entry?.kind === 'file') });
    },
  },
  {
    usage: 'snapshot <path> <target>',
    summary: 'Atomically copy a file or directory without duplicating its data',
    run: (client, { path, target }) => client.snapshot(path, target!),
  },
  {
    usage: 'status',
    summary: 'Show server and chunk health. Exits with 1 if there is a problem',
    flags: JSON_FLAG,
    async run(client, { json }) {
      const status = await client.status();
      print(status, json, describeStatus);
      const { problems } = status;
      if (problems.length > 0) throw new HttpError(503, problems.map(({ text }) => text).join(' '));
    },
  },
];

export function addFileCommands(parser: Argv<{ dir: string }>): void {
  for (const { usage, summary, flags = {}, run } of COMMANDS) {
    parser.command(
      usage,
      summary,
      (command) => {
        for (const name of usage.match(/path|target/g) ?? []) command.positional(name, { type: 'string' });
        for (const [name, flag] of Object.entries(flags)) command.option(name, { type: 'boolean', ...flag });
        return command.options(GATEWAY_OPTIONS);
      },
      (given) => run(clientOf(given), given as typeof given & { path: string }),
    );
  }
}

function print<Value>(value: Value, isJson: boolean | undefined, describe: (value: Value) => string[]): void {
  for (const line of isJson === true ? [JSON.stringify(value)] : describe(value)) console.log(line);
}

function timeOf({ modified }: RemoteEntry): string {
  return modified?.toISOString().replace('.000', '') ?? '';
}

function lineOf(entry: RemoteEntry): string {
  const fileSize = entry.size === undefined ? '?' : formatBytes(entry.size);
  const size = entry.kind === 'file' ? fileSize : '';
  const slash = entry.kind === 'file' ? '' : '/';
  return `${size.padStart(9)}  ${timeOf(entry).padEnd(20)}  ${posix.basename(entry.path)}${slash}`;
}

function describeEntry(entry: RemoteEntry): string[] {
  const size = entry.size === undefined ? 'unknown: no intact replica is reachable' : `${entry.size} bytes`;
  const details = entry.kind === 'file' ? [`size      ${size}`, `modified  ${timeOf(entry)}`] : [];
  return [`path      ${entry.path}`, `kind      ${entry.kind}`, ...details];
}

function stateOf(node: ClusterStatus['nodes'][number], id: number, leader: ClusterStatus['leader']): string {
  const { name, role, isUp, isRetired, isFull, corrupt = 0, failedReads = 0 } = node;
  if (name === leader?.name) return 'leader';
  if (!isUp) return 'down';
  if (isRetired === true) return 'retired';
  if (role === 'master' && leader?.voters.includes(id) === false) return 'spare';
  if (leader?.draining.includes(id) === true) return 'draining';
  if (isFull === true) return 'full';
  return corrupt + failedReads > 0 ? 'damaged' : 'up';
}

function describeStatus({ nodes, leader }: ClusterStatus): string[] {
  const lines = presentNodes({ nodes }).map((node) => {
    const { name, role, address, replicas, bytes = 0, freeBytes = 0, corrupt = 0 } = node;
    const state = stateOf(node, nodes.indexOf(node), leader);
    const stored =
      replicas === undefined
        ? ''
        : `replicas: ${replicas} (${formatBytes(bytes)}), corrupt: ${corrupt}, free: ${formatBytes(freeBytes)}`;
    return `${name.padEnd(5)} ${role.padEnd(12)} ${address}  ${state.padEnd(8)} ${stored}`.trimEnd();
  });
  if (leader === null) return lines;
  const { files, chunks, underReplicated, unavailable } = leader.counts;
  return [
    ...lines,
    '',
    `files: ${files}, chunks: ${chunks}, under-replicated: ${underReplicated}, unavailable: ${unavailable}`,
  ];
}
