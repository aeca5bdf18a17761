/** Reads a service's environment variables from templates such as `.env.example`, never from `.env`. */
import fs from 'node:fs';
import path from 'node:path';
import { expandVariables } from '@barksim/processes';
import { isShared, isTemplate, listEnvFiles } from '@barksim/processes/env-files';
import { parse } from 'dotenv';
import { directoriesAbove, isFile, readSources } from './packages.ts';

export type Variables = Readonly<Record<string, string>>;

export interface Settings {
  readonly env: Variables;
  /** The absolute paths of the files that the variables came from. Later files take precedence. */
  readonly files: readonly string[];
}

const FOR_ANOTHER_USE = /prod|stag|test|\bci\b|docker\b/;

/** Merges the env templates in a package directory and its ancestors. The nearest template takes precedence. */
export function readSettings(directory: string): Settings {
  const files = directoriesAbove(directory)
    .flatMap((each) => findTemplate(each) ?? [])
    .reverse();
  return { env: expandVariables(Object.assign({}, ...files.map(readEnvFile))), files };
}

/** Merges the `.env.test` files in a package directory and its ancestors. The nearest file takes precedence. */
export function readTestSettings(directory: string): Variables {
  const files = directoriesAbove(directory).map((each) => path.join(each, '.env.test'));
  return expandVariables(Object.assign({}, ...files.filter(isFile).reverse().map(readEnvFile)));
}

/** Returns the variable names that appear as `env.NAME` or `env['NAME']` in a package's source code. */
export function listVariablesInCode(directory: string): string[] {
  return [...new Set(readSources(directory).flatMap((text) => text.match(/(?<=\benv(?:\.|\[['"]))[A-Z]\w+/g) ?? []))];
}

function findTemplate(directory: string): string | undefined {
  const isUsual = (file: string): boolean => !FOR_ANOTHER_USE.test(path.basename(file));
  const files = listEnvFiles(directory).toSorted((left, right) => Number(isUsual(right)) - Number(isUsual(left)));
  const templates = files.filter(isTemplate);
  // A project may have one template for each database that it supports.
  const usual = templates.filter(isUsual);
  const main = usual.find((file) => /^\.?env[._-][a-z]+$/.test(path.basename(file)));
  const forPostgres = usual.find((file) => /postgres/.test(Object.values(readEnvFile(file)).join()));
  return main ?? forPostgres ?? templates[0] ?? files.find(isShared);
}

function readEnvFile(file: string): Variables {
  return parse(fs.readFileSync(file));
}
