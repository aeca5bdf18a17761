/** Keeps the recorded command away from the user's SQLite databases. It finds a copy in the place of each one. */
import fs from 'node:fs';
import path from 'node:path';
import { globSync } from 'tinyglobby';
import { isFile } from '../repository/packages.ts';
import { readPrivateVariables } from '../repository/settings.ts';
import { UsageError } from '../usage-error.ts';
import { findProcesses } from './run-command.ts';
import type { Surroundings } from './surroundings.ts';

const SQLITE_HEADER = 'SQLite format 3\0';
/** A database has a file with each of these endings at times. */
const ENDINGS = ['', '-journal', '-wal', '-shm'];
/** In the service's package. It has the originals, named after their escaped paths. */
const ORIGINALS = '.barksim-originals';
/** Has the databases that commands have created. Simulated processes do not see it. */
const CREATED = '.barksim/recorded-databases';

/** Puts the databases back after `work`. Throws UsageError if one is in use, or if an earlier call was killed. */
export async function withDatabaseCopies<Result>(
  surroundings: Surroundings,
  work: () => Promise<Result>,
): Promise<Result> {
  const { directory } = surroundings;
  const folder = path.join(directory, ORIGINALS);
  if (fs.existsSync(folder))
    throw new UsageError(
      `a recording that has not ended keeps your SQLite databases in ${path.relative('', folder)}: move them back in place of their copies, and remove that folder`,
    );
  const databases = findDatabases(surroundings);
  const run = (): Promise<Result> => work().finally(() => hideCreated(surroundings, databases));
  if (databases.length === 0) return run();
  for (const database of databases) checkUnused(database);
  fs.mkdirSync(folder);
  const undoSteps: (() => void)[] = [];
  try {
    for (const file of databases.flatMap(filesOf)) {
      const original = path.join(folder, `${flatName(directory, file)}.original`);
      if (fs.existsSync(file)) {
        setAside(file, original);
        undoSteps.push(() => putBack(file, original));
        fs.copyFileSync(original, file);
      } else {
        // A journal of the copy would damage the original.
        undoSteps.push(() => fs.rmSync(file, { force: true }));
      }
    }
    return await run();
  } finally {
    for (const undo of undoSteps) undo();
    fs.rmdirSync(folder);
  }
}

/** A simulation sees the files of the package, and would start with the rows that its requests are meant to create. */
function hideCreated(surroundings: Surroundings, earlier: readonly string[]): void {
  const { directory } = surroundings;
  const folder = path.join(directory, CREATED);
  const isCreated = (file: string): boolean => file.startsWith(directory + path.sep) && !earlier.includes(file);
  for (const file of findDatabases(surroundings).filter(isCreated).flatMap(filesOf).filter(isFile)) {
    fs.mkdirSync(folder, { recursive: true });
    fs.writeFileSync(path.join(folder, '.gitignore'), '*');
    fs.copyFileSync(file, path.join(folder, flatName(directory, file)));
    fs.rmSync(file);
  }
}

function filesOf(database: string): string[] {
  return ENDINGS.map((ending) => database + ending);
}

function flatName(directory: string, file: string): string {
  return encodeURIComponent(path.relative(directory, file));
}

/** Returns the real paths of the databases that are in the package, or that a variable of the project names. */
function findDatabases({ directory, settings }: Surroundings): string[] {
  const inPackage = globSync('**', {
    cwd: directory,
    dot: true,
    followSymbolicLinks: false,
    ignore: ['**/node_modules/**', '**/.git/**', `${ORIGINALS}/**`, `${CREATED}/**`],
  });
  const values = [settings, ...readPrivateVariables(directory)].flatMap((variables) => Object.values(variables));
  const named = values.map((value) => String(value).replaceAll(/^\w+:(?:\/\/)?|\?.*/g, ''));
  const files = [...inPackage, ...named, ...named.map((name) => path.resolve(name))].map((name) =>
    path.resolve(directory, name),
  );
  return [...new Set(files.filter(isDatabase).map((file) => fs.realpathSync(file)))];
}

function isDatabase(file: string): boolean {
  if (!isFile(file)) return false;
  try {
    const [descriptor, start] = [fs.openSync(file, 'r'), Buffer.alloc(SQLITE_HEADER.length)];
    fs.readSync(descriptor, start);
    fs.closeSync(descriptor);
    return start.toString() === SQLITE_HEADER;
  } catch {
    // The command cannot open it either.
    return false;
  }
}

/** A program that has the database open might go on with the copy, and lose its writes. */
function checkUnused(database: string): void {
  const [pid] = findProcesses((folder) =>
    fs.readdirSync(`${folder}/fd`).some((name) => {
      const link = `${folder}/fd/${name}`;
      return fs.existsSync(link) && fs.readlinkSync(link) === database;
    }),
  );
  if (pid !== undefined)
    throw new UsageError(`process ${pid} uses your database ${path.relative('', database)}: stop it while you record`);
}

function setAside(file: string, original: string): void {
  try {
    fs.renameSync(file, original);
  } catch (error) {
    throw new UsageError(
      `cannot protect your database ${path.relative('', file)} (${(error as NodeJS.ErrnoException).code}): move it away while you record`,
    );
  }
}

function putBack(file: string, original: string): void {
  fs.mkdirSync(path.dirname(file), { recursive: true });
  fs.renameSync(original, file);
}
