/** Reads how a service uses Prisma. */
import fs from 'node:fs';
import path from 'node:path';
import { SCHEMA_ENGINE } from '@barksim/servers/internal';
import { findFiles, readYaml, withSiblings, type Package } from '../repository/packages.ts';
import { installedManifest, installedVersion, isAtLeast } from '../repository/versions.ts';
import { DRIVERS, ENGINE_ALIAS, readDatasource, type Datasource } from './engine-packages.ts';

export interface Prisma extends Datasource {
  /** The package that has the schema. */
  readonly owner: Package;
  readonly version: string;
  /** The file with the data source, relative to `owner`. */
  readonly schema: string;
  readonly hasMigrations: boolean;
  /** The folder of migrations or else the schema, relative to `owner`. Undefined if only the native engine can read that. */
  readonly tables: string | undefined;
  /** The command of `prisma db seed`, which splits it at spaces, and uses no shell. */
  readonly seed: string | undefined;
  /** Whether the tool finds the schema by itself. */
  readonly isConfigured: boolean;
  readonly hasNativeEngine: boolean;
}

/** The first version whose client can speak the protocol of the engine in WebAssembly. */
const OLDEST_VERSION = '4.11.0';
/** That of Prisma 6.19. Prisma 5 has none. */
const SCHEMA_ENGINE_BEFORE_7 = '6.19.0-26.2ba551f319ab1df4bc874a89965d8b3641056773';
const COPIES = '!**/{dist,build,generated}/**';

/** Returns undefined unless the service, or a package of its workspace that it uses, has a schema and an installed client. */
export function findPrisma(service: Package): Prisma | undefined {
  return withSiblings(service).flatMap((owner) => readPrisma(owner) ?? [])[0];
}

function readPrisma(owner: Package): Prisma | undefined {
  const { directory } = owner;
  const version = installedVersion(owner, '@prisma/client');
  if (version === undefined) return undefined;
  const read = (file: string): string => fs.readFileSync(path.join(directory, file), 'utf8');
  const schemas = findFiles(directory, ['**/*.prisma', COPIES]);
  const schema = schemas.find((file) => readDatasource(read(file)) !== undefined);
  if (schema === undefined) return undefined;
  const configs = findFiles(directory, '{prisma*.config,.config/prisma}.*');
  const config = configs.map(read).join('\n');
  const { prisma: settings } = readYaml<{ prisma: Record<string, string> }>(path.join(directory, 'package.json'));
  const [migration] = findFiles(directory, ['**/migrations/*/migration.sql', COPIES]);
  const source = readDatasource(read(schema))!;
  const hasParts = schemas.some(
    (file) => file.startsWith(schema.replace(/[^/]*$/, '')) && readDatasource(read(file)) === undefined,
  );
  const whole = hasParts ? path.posix.dirname(schema) : schema;
  const translatable = DRIVERS[source.provider]?.hasSchemaEngine ? whole : undefined;
  return {
    ...source,
    variable: source.variable ?? /\burl:.*?\benv\W+([A-Z]\w+)/.exec(config)?.[1],
    owner,
    version,
    schema,
    hasMigrations: migration !== undefined,
    tables: migration === undefined ? translatable : path.posix.join(migration, '../..'),
    seed: /^[^/\n]*\bseed:\s*(['"`])(.*?)\1/m.exec(config)?.[2] ?? settings?.['seed'],
    isConfigured: config !== '' || settings?.['schema'] !== undefined || /^(?:prisma\/)?schema[./]/.test(schema),
    hasNativeEngine:
      !isAtLeast(version, '7') && !/^[^/\n]*(?:engineType\s*=\s*"client"|"queryCompiler")/m.test(read(schema)),
  };
}

/** Returns why the service cannot run, or undefined. */
export function describeLimit({ hasNativeEngine, version, provider }: Prisma): string | undefined {
  if (!hasNativeEngine) return undefined;
  if (DRIVERS[provider] === undefined)
    return `barksim cannot run Prisma for ${provider}, only for PostgreSQL, MySQL and SQLite.`;
  if (isAtLeast(version, OLDEST_VERSION)) return undefined;
  return `barksim cannot run Prisma ${version}. Upgrade prisma and @prisma/client to ${OLDEST_VERSION} or later.`;
}

/** Returns the missing packages that take the place of native engines, with their versions, by the folder that needs them. */
export function listMissingPackages(service: Package, prisma: Prisma): Map<string, string[]> {
  const missing = new Map([[service.directory, listForQueries(service, prisma)]]);
  const { directory } = prisma.owner;
  missing.set(directory, [...(missing.get(directory) ?? []), ...listForSchema(prisma)]);
  return new Map([...missing].filter(([, names]) => names.length > 0));
}

function listForSchema({ owner, version, hasMigrations, tables }: Prisma): string[] {
  if (hasMigrations || tables === undefined || installedVersion(owner, SCHEMA_ENGINE) !== undefined) return [];
  const own = installedManifest(owner, '@prisma/client')?.devDependencies?.['@prisma/engines-version'] ?? 'latest';
  return [`${SCHEMA_ENGINE}@${isAtLeast(version, '7') ? own : SCHEMA_ENGINE_BEFORE_7}`];
}

function listForQueries(service: Package, { hasNativeEngine, provider, version: own }: Prisma): string[] {
  if (!hasNativeEngine) return [];
  const { adapter, client, since } = DRIVERS[provider]!;
  const version = isAtLeast(own, since) ? own : since;
  const has = (name: string): boolean => installedVersion(service, name) === version;
  const needsClient = client !== undefined && !isAtLeast(version, '6.7');
  return [
    ...(has('@prisma/client') || has(ENGINE_ALIAS) ? [] : [`${ENGINE_ALIAS}@npm:@prisma/client@${version}`]),
    // A service that has an adapter in production gives that one to its client.
    ...(has(adapter) || adapter in (service.dependencies ?? {}) ? [] : [`${adapter}@${version}`]),
    ...(needsClient && installedVersion(service, client.replace(/@[\d.]+$/, '')) === undefined ? [client] : []),
  ];
}
