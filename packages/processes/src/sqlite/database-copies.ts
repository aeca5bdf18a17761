/** Lets a process query copies of another machine's SQLite databases without affecting that machine's programs. */
import { DiskError } from '@barksim/sim-core';
import { fs } from '../bindings/linux-modules.ts';
import { fileOfInode, findFileInode, TABLE_CELL, type Table } from '../files/volume-format.ts';
import type { SqliteValue } from '../guest/guest-listener.ts';
import type { GuestMachine } from '../guest/guest-machine.ts';
import type { Guest } from '../guest/guest.ts';
import type { Project } from '../guest/project.ts';
import { OPEN_READWRITE } from './codes.ts';
import { Connection, listInMemory } from './connection.ts';
import { toRowObject } from './statement.ts';

export interface DatabaseCopy {
  /** The database's path, or `memory` for an in-memory database. */
  readonly name: string;
  /** The contents of the database and journal files, keyed by file name suffix. */
  readonly files: ReadonlyMap<string, Uint8Array>;
}

export type SqliteQuery = (sql: string) => Record<string, SqliteValue>[];

class QueryError extends Error {}

const HEADER = Buffer.from('SQLite format 3\0');
const SUFFIXES = ['', '-wal', '-journal'];
const COPY_PATH = '/tmp/barksim-copy.db';

/** Copies a machine's on-disk and in-memory databases. If that isn't possible right now, returns the reason. */
export function copyDatabases(machine: GuestMachine, project: Project): DatabaseCopy[] | string {
  const connections = listInMemory(machine);
  if (connections.some(({ isInTransaction }) => isInTransaction))
    return 'its in-memory database has an open transaction';
  const inMemory = connections.map((each) => ({ name: 'memory', files: new Map([['', each.serialize('main')!]]) }));
  try {
    return [...copyFiles(machine, project), ...inMemory];
  } catch (error) {
    if (error instanceof DiskError) return 'its disk is failing';
    throw error;
  }
}

/**
 * Copies the database files, including any that the project's build created and the program hasn't opened yet.
 * Otherwise, the first request to open one would appear to have inserted all its rows.
 */
function copyFiles({ host: { disk } }: GuestMachine, project: Project): DatabaseCopy[] {
  const table = disk.cellNames().includes(TABLE_CELL) ? disk.cell<Table>(TABLE_CELL).read() : undefined;
  const { names = {}, removed = [] } = table ?? {};
  const read = (name: string, maxBytes = Infinity): Uint8Array => {
    if (!(name in names) && !removed.includes(name) && project.has(name)) return project.read(name, 0, maxBytes);
    const inode = findFileInode(table, name);
    if (inode === undefined) return new Uint8Array();
    const file = disk.file(fileOfInode(inode));
    return file.read(0, Math.min(maxBytes, file.length));
  };
  return [...new Set([...project.builtDatabases, ...Object.keys(names)])]
    .filter((name) => HEADER.equals(read(name, HEADER.length)))
    .map((name) => ({ name, files: new Map(SUFFIXES.map((suffix) => [suffix, read(name + suffix)])) }));
}

/**
 * Writes a copied database to the disk of `reader`, a running process, and lets `use` query it. SQLite performs crash
 * recovery on the copy, so it only contains committed data. If SQLite fails, returns the error message.
 */
export function queryCopy<Result>(
  reader: Guest,
  { files }: DatabaseCopy,
  use: (query: SqliteQuery) => Result,
): Result | string {
  const { listener } = reader;
  let connection: Connection | undefined;
  // These aren't the program's own calls, so hide them from faults and reports.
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
      return Array.from(statement.rows(), (row) => toRowObject(row, columns));
    });
  } catch (error) {
    if (error instanceof QueryError) return `SQLite failed: ${error.message}`;
    throw error;
  } finally {
    connection?.close();
    for (const suffix of SUFFIXES) if (fs.existsSync(COPY_PATH + suffix)) fs.unlinkSync(COPY_PATH + suffix);
    reader.listener = listener;
  }
}
