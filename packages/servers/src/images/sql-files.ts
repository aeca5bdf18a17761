/** Lists schema files in the order that migration tools run them, leaving out down migrations. */
import fs from 'node:fs';
import path from 'node:path';
import { toSimulatedPath, Visibility } from '@barksim/processes';
import { ScenarioError } from '@barksim/sim-core';
import { findEngineManifest, translateSchema } from '../prisma/schema-sql.ts';
import type { SqlOptions } from './database-options.ts';

/** Matches the start of a down section for dbmate, goose, sql-migrate, node-pg-migrate and tern. */
const DOWN_SECTION = /^-{2,}\s*(?:migrate:down|\+(?:goose|migrate) down|down migration|create above \/ drop below)\b/im;
/** File name patterns for down migrations. */
const DOWN_NAMES = [
  // Diesel, golang-migrate and sqlx; yoyo
  /(?:^|\.)down\.sql$|\.rollback\.sql$/i,
  // Flyway
  /^U\d[\d._]*__/,
  // Postgrator
  /^\d+\.undo\./,
];
/** Matches folders that contain down migrations. */
const DOWN_FOLDER = /(?:^|\/)(?:downs?|downgrades?|revert|rollbacks?|undo)\//i;
/** Matches versioned and repeatable Flyway migrations. */
const FLYWAY_NAME = /^(?:V(\d+(?:[._]\d+)*)|R)__/;
const INCLUDE = /^\s*\\i(?:nclude)?(r|_relative)?\s+'?([^'\s;]+)/gm;

/**
 * Lists files recursively in natural order (`V2` before `V10`), with forward slashes on every system. Skips git-ignored
 * files, unless the whole folder is ignored.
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

/** Returns the files to run before and after the `migrate` command. */
export function listSqlAroundCommand(base: string, { migrate, sql }: SqlOptions): [string[], string[]] {
  const list = (names: SqlOptions['sql'] = []): string[] => [names].flat().flatMap((name) => listSqlFiles(base, name));
  return [list(migrate?.sql), list(sql)];
}

/**
 * Lists the SQL files to run for a path, or returns just the path if its SQL must be generated from a Prisma schema.
 *
 * Prisma migrations take precedence over the schema. Other SQL files do too, unless the schema spans several files.
 */
export function listSqlFiles(base: string, name: string): string[] {
  const all = listFiles(base, name).filter((file) => !DOWN_FOLDER.test(path.posix.relative(name, file)));
  const files = all.filter((file) => file === name || (file.endsWith('.sql') && !isDownFile(file, all)));
  const hasMigrations = files.some((file) => file.endsWith('/migration.sql'));
  if (!hasMigrations && listSchemaParts(base, name).length > Math.min(files.length, 1)) return [name];
  // Prisma sorts folder names as plain strings, so a name with only a date can follow one with a full timestamp.
  if (hasMigrations) return files.sort();
  if (files.length > 0) return inFlywayOrder(files);
  throw new ScenarioError(`the directory ${name} has no .sql files: if your migrations are code, use \`migrate\``);
}

function isPrismaFile(file: string): boolean {
  return file.endsWith('.prisma');
}

/** Lists the files in a Prisma schema, skipping the copies that generated clients keep in subfolders. */
function listSchemaParts(base: string, name: string): string[] {
  const all = listFiles(base, name).filter(isPrismaFile);
  const [, ...copies] = all
    .filter((file) => /^\s*datasource\s/m.test(fs.readFileSync(path.resolve(base, file), 'utf8')))
    .sort((left, right) => left.split('/').length - right.split('/').length);
  return all.filter((file) => !copies.includes(file));
}

/** Returns the files that an entry from `listSqlFiles` depends on. */
function listSources(base: string, name: string): string[] {
  const schema = listSchemaParts(base, name);
  return schema.length === 0 ? [name] : [...schema, findEngineManifest(base, schema[0]!)];
}

/** Sorts Flyway files by version across folders, with repeatable ones last. Other files keep their positions. */
function inFlywayOrder(files: readonly string[]): string[] {
  const isFlywayFile = (file: string): boolean => FLYWAY_NAME.test(path.posix.basename(file));
  const keyOf = (file: string): string => {
    const name = path.posix.basename(file);
    // A version starts with a digit, which comes before `R`.
    return FLYWAY_NAME.exec(name)![1]?.replaceAll('_', '.') ?? name;
  };
  const sorted = files.filter(isFlywayFile).sort((left, right) => compareWithNumbers(keyOf(left), keyOf(right)));
  return files.map((file) => (isFlywayFile(file) ? sorted.shift()! : file));
}

/** Whether a file is a down migration. A name like `2-cool-down.sql` only counts if a matching up file exists. */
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

/** Strips a file's down section, or converts a Prisma schema to SQL. Returns undefined if neither is needed. */
export function extractSql(base: string, file: string): string | undefined {
  const schema = listSchemaParts(base, file);
  if (schema.length > 0) return translateSchema(base, schema);
  const [up, down] = fs.readFileSync(path.resolve(base, file), 'utf8').split(DOWN_SECTION);
  return down === undefined ? undefined : up;
}
