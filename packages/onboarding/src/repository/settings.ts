/** Reads the variables that a repository gives its service, from templates. None comes from `.env`. */
import fs from 'node:fs';
import path from 'node:path';
import { expandVariables } from '@barksim/processes';
import { isShared, isTemplate, listEnvFiles } from '@barksim/processes/env-files';
import { parse } from 'dotenv';
import { directoriesAbove, isFile, readSources } from './packages.ts';

export type Variables = Readonly<Record<string, string>>;

export interface Settings {
  readonly env: Variables;
  /** Absolute paths of the files that have supplied variables. The last one ranks highest. */
  readonly files: readonly string[];
}

const FOR_ANOTHER_USE = /prod|stag|test|\bci\b|docker\b/;

/** `directory` is that of the service's package. A near template ranks above a far one. */
export function readSettings(directory: string): Settings {
  const files = directoriesAbove(directory)
    .flatMap((each) => findTemplate(each) ?? [])
    .reverse();
  return { env: expandVariables(Object.assign({}, ...files.map(readEnvFile))), files };
}

/** Returns the variables of `.env.test` in a package and above it. A near file ranks above a far one. */
export function readTestSettings(directory: string): Variables {
  const files = directoriesAbove(directory).map((each) => path.join(each, '.env.test'));
  return expandVariables(Object.assign({}, ...files.filter(isFile).reverse().map(readEnvFile)));
}

/** Returns each NAME that a package's sources write as `env.NAME` or `env['NAME']`. */
export function listVariablesInCode(directory: string): string[] {
  return [...new Set(readSources(directory).flatMap((text) => text.match(/(?<=\benv(?:\.|\[['"]))[A-Z]\w+/g) ?? []))];
}

function ranked(files: readonly string[]): string[] {
  const rank = (file: string): number => Number(FOR_ANOTHER_USE.test(path.basename(file)));
  return files.toSorted((left, right) => rank(left) - rank(right));
}

function findTemplate(directory: string): string | undefined {
  const files = ranked(listEnvFiles(directory));
  const templates = files.filter(isTemplate);
  // A project may have one template for each database that it supports.
  const usual = templates.filter((file) => !FOR_ANOTHER_USE.test(path.basename(file)));
  const main = usual.find((file) => /^\.?env[._-][a-z]+$/.test(path.basename(file)));
  const forPostgres = usual.find((file) => /postgres/.test(Object.values(readEnvFile(file)).join()));
  return main ?? forPostgres ?? templates[0] ?? files.find(isShared);
}

function readEnvFile(file: string): Variables {
  return parse(fs.readFileSync(file));
}
