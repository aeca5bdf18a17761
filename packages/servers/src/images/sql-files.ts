/** Finds the files of a schema, in the order in which migration tools run them, and without what undoes a migration. */
import fs from 'node:fs';
import path from 'node:path';
import { toSimulatedPath, Visibility } from '@barksim/processes';
import { ScenarioError } from '@barksim/sim-core';
import { findEngineManifest, translateSchema } from '../prisma/schema-sql.ts';
import type { SqlOptions } from './database-options.ts';

/** Starts the part of a file that undoes the migration, for dbmate, goose, sql-migrate, node-pg-migrate and tern. */
const DOWN_SECTION = /^-{2,}\s*(?:migrate:down|\+(?:goose|migrate) down|down migration|create above \/ drop below)\b/im;
/** The names of files that undo a migration. */
const DOWN_NAMES = [
  // Diesel, golang-migrate and sqlx; yoyo
  /(?:^|\.)down\.sql$|\.rollback\.sql$/i,
  // Flyway
  /^U\d[\d._]*__/,
  // Postgrator
  /^\d+\.undo\./,
];
/** The names of folders with such files. */
const DOWN_FOLDER = /(?:^|\/)(?:downs?|downgrades?|revert|rollbacks?|undo)\//i;
/** A migration of Flyway: one with a version, or a repeatable one. */
const FLYWAY_NAME = /^(?:V(\d+(?:[._]\d+)*)|R)__/;
const INCLUDE = /^\s*\\i(?:nclude)?(r|_relative)?\s+'?([^'\s;]+)/gm;

/**
 * Returns the paths with slashes, which are the same on every system. `V2` comes before `V10`. Leaves out what git
 * ignores in a folder, unless it ignores the whole folder.
 */
export function listFiles(base: string, name: string): string[] {
  const placeOf = (file: string): string => toSimulatedPath(path.resolve(base, file));
  const visibility = new Visibility([placeOf(name)], []);
  const list = (file: string): string[] => {
    if (visibility.hides(placeOf(file))) return [];
    if (!fs.statSync(path.resolve(base, file)).isDirectory()) return [file];
    const names = fs
      .readdirSync(path.resolve(base, file))
      .filter((each) => each !== 'node_modules' && !each.startsWith('.'));
    return names.sort(compareWithNumbers).flatMap((each) => list(path.posix.join(file, each)));
  };
  return list(name);
}

function compareWithNumbers(left: string, right: string): number {
  const withLongNumbers = (text: string): string => text.replace(/\d+/g, (digits) => digits.padStart(20, '0'));
  return withLongNumbers(left) < withLongNumbers(right) ? -1 : 1;
}

/** Returns the files that run before the command of `migrate`, and those that run after it. */
export function listSqlAroundCommand(base: string, { migrate, sql }: SqlOptions): [string[], string[]] {
  const list = (names: SqlOptions['sql'] = []): string[] => [names].flat().flatMap((name) => listSqlFiles(base, name));
  return [list(migrate?.sql), list(sql)];
}

/** A directory without migrations counts as one file if it has a schema of Prisma in several parts, or one and no SQL. */
export function listSqlFiles(base: string, name: string): string[] {
  const all = listFiles(base, name).filter((file) => !DOWN_FOLDER.test(path.posix.relative(name, file)));
  const files = all.filter((file) => file === name || (file.endsWith('.sql') && !isDownFile(file, all)));
  const hasMigrations = files.some((file) => file.endsWith('/migration.sql'));
  if (!hasMigrations && listSchemaParts(base, name).length > Math.min(files.length, 1)) return [name];
  // Prisma compares the names of its folders as texts, so a date without a time can follow one with a time.
  if (hasMigrations) return files.sort();
  if (files.length > 0) return inOrderOfFlyway(files);
  throw new ScenarioError(
    `the directory ${name} has no .sql files: for migrations in code, expected \`migrate\``,
    undefined,
  );
}

function isOfPrisma(file: string): boolean {
  return file.endsWith('.prisma');
}

/** A generated client has a copy of the whole schema, below the original. */
function listSchemaParts(base: string, name: string): string[] {
  const all = listFiles(base, name).filter(isOfPrisma);
  const [, ...copies] = all
    .filter((file) => /^\s*datasource\s/m.test(fs.readFileSync(path.resolve(base, file), 'utf8')))
    .sort((left, right) => left.split('/').length - right.split('/').length);
  return all.filter((file) => !copies.includes(file));
}

/** Returns the files on which the SQL of a result of `listSqlFiles` depends. */
function listSources(base: string, name: string): string[] {
  const schema = listSchemaParts(base, name);
  return schema.length === 0 ? [name] : [...schema, findEngineManifest(base, schema[0]!)];
}

/** Flyway runs `V1` before `V1.1`, in any folders, and repeatable files last. Other files keep their places. */
function inOrderOfFlyway(files: readonly string[]): string[] {
  const isOfFlyway = (file: string): boolean => FLYWAY_NAME.test(path.posix.basename(file));
  const keyOf = (file: string): string => {
    const name = path.posix.basename(file);
    // A version starts with a digit, which comes before `R`.
    return FLYWAY_NAME.exec(name)![1]?.replaceAll('_', '.') ?? name;
  };
  const sorted = files.filter(isOfFlyway).sort((left, right) => compareWithNumbers(keyOf(left), keyOf(right)));
  return files.map((file) => (isOfFlyway(file) ? sorted.shift()! : file));
}

/** Whether a file undoes a migration. A name such as `2-cool-down.sql` does so only beside the file that it undoes. */
function isDownFile(file: string, all: readonly string[]): boolean {
  if (DOWN_NAMES.some((pattern) => pattern.test(path.posix.basename(file)))) return true;
  const [, start, separator] = /^(.*)([_-])down\.sql$/i.exec(file) ?? [];
  if (separator === undefined) return false;
  const counterparts = [`${start}${separator}up.sql`, `${start}.sql`].map((each) => each.toLowerCase());
  return all.some((other) => counterparts.includes(other.toLowerCase()));
}

/** Adds the files that `psql` reads for `\i` and `\ir`. */
export function withIncludes(base: string, files: readonly string[]): Set<string> {
  const all = new Set(files.flatMap((name) => listSources(base, name)));
  for (const file of all) {
    for (const [, relative, name] of fs.readFileSync(path.resolve(base, file), 'utf8').matchAll(INCLUDE)) {
      const included = relative === undefined ? name! : path.posix.join(path.posix.dirname(file), name!);
      if (fs.existsSync(path.resolve(base, included))) all.add(included);
    }
  }
  return all;
}

/** Returns the SQL before a down section, or that for a schema of Prisma. Returns undefined if the file runs as it is. */
export function extractSql(base: string, file: string): string | undefined {
  const schema = listSchemaParts(base, file);
  if (schema.length > 0) return translateSchema(base, schema);
  const [up, down] = fs.readFileSync(path.resolve(base, file), 'utf8').split(DOWN_SECTION);
  return down === undefined ? undefined : up;
}
