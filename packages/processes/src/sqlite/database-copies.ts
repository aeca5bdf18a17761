/** Lets a process query copies of the SQLite databases of another machine, whose programs notice nothing. */
import fs from 'node:fs';
import { DiskError } from '@barksim/sim-core';
import type { Table } from '../files/volume.ts';
import type { SqliteValue } from '../guest/guest-listener.ts';
import type { GuestMachine } from '../guest/guest-machine.ts';
import type { Guest } from '../guest/guest.ts';
import type { Project } from '../guest/project.ts';
import { OPEN_READWRITE } from './codes.ts';
import { Connection, listInMemory } from './connection.ts';

export interface DatabaseCopy {
  /** The path, or `memory`. */
  readonly name: string;
  /** By the suffix of their names. */
  readonly files: ReadonlyMap<string, Uint8Array>;
}

export type SqliteQuery = (sql: string) => Record<string, SqliteValue>[];

class QueryError extends Error {}

const HEADER = Buffer.from('SQLite format 3\0');
const SUFFIXES = ['', '-wal', '-journal'];
const COPY_PATH = '/tmp/barksim-copy.db';

/** Returns the databases on the disk and in memory, or the reason why they cannot be copied now. */
export function copyDatabases(machine: GuestMachine, project: Project): DatabaseCopy[] | string {
  const connections = listInMemory(machine);
  if (connections.some(({ isInTransaction }) => isInTransaction))
    return 'its database in memory has an open transaction';
  const inMemory = connections.map((each) => ({ name: 'memory', files: new Map([['', each.serialize('main')!]]) }));
  try {
    return [...copyFiles(machine, project), ...inMemory];
  } catch (error) {
    if (error instanceof DiskError) return 'its disk fails';
    throw error;
  }
}

/** A database of the build counts from the start. Otherwise the request that opens it would seem to write all its rows. */
function copyFiles({ host: { disk } }: GuestMachine, project: Project): DatabaseCopy[] {
  const table = disk.cellNames().includes('names') ? disk.cell<Table>('names').read() : undefined;
  const { names = {}, inodes = {}, removed = [] } = table ?? {};
  const read = (name: string, maxBytes = Infinity): Uint8Array => {
    if (!(name in names) && !removed.includes(name) && project.has(name)) return project.read(name, 0, maxBytes);
    if (inodes[names[name] ?? 0]?.type !== 'file') return new Uint8Array();
    const file = disk.file(`inode ${names[name]}`);
    return file.read(0, Math.min(maxBytes, file.length));
  };
  return [...new Set([...project.builtDatabases, ...Object.keys(names)])]
    .filter((name) => HEADER.equals(read(name, HEADER.length)))
    .map((name) => ({ name, files: new Map(SUFFIXES.map((suffix) => [suffix, read(name + suffix)])) }));
}

/**
 * Opens a copy on the disk of `reader`, which must be running. SQLite recovers it as after a crash, so it has the committed
 * data. Returns the message if SQLite fails.
 */
export function queryCopy<Result>(
  reader: Guest,
  { files }: DatabaseCopy,
  use: (query: SqliteQuery) => Result,
): Result | string {
  const { listener } = reader;
  let connection: Connection | undefined;
  // These calls are not those of the program: no fault targets them, and no report has them.
  reader.listener = {};
  try {
    for (const [suffix, bytes] of files) fs.writeFileSync(COPY_PATH + suffix, bytes);
    connection = new Connection(reader, COPY_PATH, {
      flags: OPEN_READWRITE,
      createError: (_code, message) => new QueryError(message),
    });
    return use((sql) => {
      const statement = connection!.prepare(sql).statement!;
      const { columns } = statement;
      return Array.from(statement.rows(), (row) => Object.fromEntries(columns.map(({ name }, at) => [name, row[at]!])));
    });
  } catch (error) {
    if (error instanceof QueryError) return `SQLite fails: ${error.message}`;
    throw error;
  } finally {
    connection?.close();
    for (const suffix of SUFFIXES) if (fs.existsSync(COPY_PATH + suffix)) fs.unlinkSync(COPY_PATH + suffix);
    reader.listener = listener;
  }
}
