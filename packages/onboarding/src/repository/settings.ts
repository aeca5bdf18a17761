/** Reads the variables that a repository gives its service, from templates and compose files. None comes from `.env`. */
import fs from 'node:fs';
import path from 'node:path';
import { expandVariables } from '@barksim/processes';
import { isShared, isTemplate, listEnvFiles } from '@barksim/processes/env-files';
import { parse } from 'dotenv';
import { directoriesAbove, findFiles, isFile, readYaml } from './packages.ts';

export type Variables = Readonly<Record<string, string>>;

export interface Settings {
  readonly env: Variables;
  /** Absolute paths of the files that have supplied variables. */
  readonly files: readonly string[];
  /** Absolute paths of the files and folders that a compose file gives a database for its first start. */
  readonly initialSql: readonly string[];
}

interface ComposeService {
  readonly build?: string | { readonly context?: string; readonly dockerfile?: string };
  readonly image?: string;
  readonly environment?: readonly string[] | Readonly<Record<string, unknown>>;
  readonly env_file?: string | readonly (string | { readonly path: string })[];
  readonly volumes?: readonly unknown[];
}

const COMPOSE_FILES = '{,docker/,.docker/,infra/,infra/docker/,deploy/,.devcontainer/}{docker-,}compose*.{yml,yaml}';
const FOR_ANOTHER_USE = /prod|stag|test|\bci\b|docker\b(?!-compose)/;

/** `directory` is that of the service's package. A template ranks above a compose file, and a near one above a far one. */
export function readSettings(directory: string): Settings {
  const directories = directoriesAbove(directory);
  const templates = directories.flatMap((each) => findTemplate(each) ?? []).reverse();
  const given: Variables = Object.assign({}, ...templates.map(readEnvFile));
  const services = directories.flatMap(listComposeFiles).flatMap(readCompose);
  const own = findOwnService(services, directory);
  const composed = own === undefined ? {} : environmentOf(own, expandVariables(given));
  const filled = Object.entries(given).filter(([name, value]) => value !== '' || !(name in composed));
  return {
    env: expandVariables({ ...composed, ...Object.fromEntries(filled) }),
    files: [...templates, ...(Object.keys(composed).length > 0 ? [own!.file] : [])],
    initialSql: services.map(initialSqlOf).find((files) => files.length > 0) ?? [],
  };
}

/** Returns the variables of `.env.test` in a package and above it. A near file ranks above a far one. */
export function readTestSettings(directory: string): Variables {
  const files = directoriesAbove(directory).map((each) => path.join(each, '.env.test'));
  return expandVariables(Object.assign({}, ...files.filter(isFile).reverse().map(readEnvFile)));
}

/** Returns the text of each template such as `config.example.json` that nobody has copied yet, with the name of the copy. */
export function readConfigTemplates(directory: string): [string, string][] {
  return findFiles(directory, '{,config/,configs/,src/,src/config/}*[.-]{example,sample,dist}*').flatMap((template) => {
    const copy = template.replace(/[.-](?:example|sample|dist)(?=\.\w+$|$)/, '');
    const isConfig = /(?:config|settings|knexfile|secrets|env).*\.(?:[cm]?[jt]s|json|ya?ml)$/i.test(copy);
    if (!isConfig || isFile(path.join(directory, copy))) return [];
    return [[copy, fs.readFileSync(path.join(directory, template), 'utf8')]];
  });
}

function listComposeFiles(directory: string): string[] {
  return ranked(findFiles(directory, COMPOSE_FILES).map((file) => path.join(directory, file)));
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

type PlacedService = ComposeService & { readonly file: string; readonly name: string };

function readCompose(file: string): PlacedService[] {
  const { services } = readYaml<{ services: Record<string, ComposeService> }>(file);
  return Object.entries(services ?? {}).map(([name, service]) => ({ ...service, file, name }));
}

function findOwnService(services: readonly PlacedService[], directory: string): PlacedService | undefined {
  const built = services.filter(({ file, build }) => {
    if (!build) return false;
    const { context = '.', dockerfile = 'Dockerfile' } = typeof build === 'string' ? { context: build } : build;
    return [context, path.join(context, dockerfile, '..')].some((each) => path.resolve(file, '..', each) === directory);
  });
  const isNamed = ({ name }: PlacedService): boolean =>
    name === path.basename(directory) || /(?:^|[_-])(?:api|app|backend|server)$/.test(name);
  return built.find(isNamed) ?? built[0] ?? services.find(isNamed);
}

function environmentOf({ file, environment, env_file: envFiles }: PlacedService, given: Variables): Variables {
  const files = [envFiles ?? []]
    .flat()
    .map((each) => path.resolve(file, '..', typeof each === 'string' ? each : each.path));
  const entries: unknown[][] = Array.isArray(environment)
    ? environment.map((line) => String(line).split(/=(.*)/s))
    : Object.entries(environment ?? {});
  // Only compose has the form `${NAME:?message}`.
  const resolve = (value: unknown): string =>
    expandVariables({ ...given, '.': String(value ?? '').replaceAll(/:?\?[^${}]*}/g, '}') })['.']!;
  const own = entries.map(([name, value]) => [name, resolve(value)]).filter(([, value]) => value !== '');
  return Object.assign({}, ...files.filter(isShared).map(readEnvFile), Object.fromEntries(own));
}

function initialSqlOf({ file, image, volumes }: PlacedService): string[] {
  if (!/postg|pgvector|timescale|mysql|mariadb|percona/.test(image ?? '')) return [];
  return (volumes ?? [])
    .flatMap((volume) => /^(.*):\/docker-entrypoint-initdb\.d/.exec(String(volume))?.[1] ?? [])
    .map((source) => path.resolve(file, '..', source))
    .filter((source) => (isFile(source) ? source.endsWith('.sql') : findFiles(source, '*.sql').length > 0));
}
