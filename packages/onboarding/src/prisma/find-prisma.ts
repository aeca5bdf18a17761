/** Detects how a service uses Prisma. */
import fs from 'node:fs';
import path from 'node:path';
import { SCHEMA_ENGINE } from '@barksim/servers/internal';
import { findFiles, readYaml, withSiblings, type Package } from '../repository/packages.ts';
import { installedManifest, installedVersion, isAtLeast } from '../repository/versions.ts';
import { DRIVERS, ENGINE_ALIAS, readDatasource, type Datasource } from './engine-packages.ts';

export interface Prisma extends Datasource {
  /** The package that contains the schema. */
  readonly owner: Package;
  readonly version: string;
  /** The schema file that declares the data source, relative to `owner`. */
  readonly schema: string;
  readonly hasMigrations: boolean;
  /**
   * The migrations folder, or the schema if there are no migrations, relative to `owner`. Undefined if creating the
   * tables would require the native engine.
   */
  readonly tables: string | undefined;
  /** The command that `prisma db seed` runs. Prisma splits it on spaces instead of using a shell. */
  readonly seed: string | undefined;
  /** Whether the Prisma CLI can find the schema without `--schema`. */
  readonly isConfigured: boolean;
  readonly hasNativeEngine: boolean;
}

/** The first Prisma version whose client speaks the WebAssembly engine's protocol. */
const OLDEST_VERSION = '4.11.0';
/** The WebAssembly schema engine from Prisma 6.19. Older clients use it too, since Prisma 5 doesn't have one. */
const SCHEMA_ENGINE_BEFORE_7 = '6.19.0-26.2ba551f319ab1df4bc874a89965d8b3641056773';
const COPIES = '!**/{dist,build,generated}/**';

/** Looks for a Prisma schema and an installed client in the service and the workspace packages it depends on. */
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

/** Explains why barksim can't run this Prisma setup. Returns undefined if it can. */
export function describeLimit({ hasNativeEngine, version, provider }: Prisma): string | undefined {
  if (!hasNativeEngine) return undefined;
  if (DRIVERS[provider] === undefined)
    return `barksim cannot run Prisma with ${provider}. It supports only PostgreSQL, MySQL and SQLite.`;
  if (isAtLeast(version, OLDEST_VERSION)) return undefined;
  return `barksim cannot run Prisma ${version}. Upgrade prisma and @prisma/client to ${OLDEST_VERSION} or later.`;
}

/** Lists the `name@version` packages still needed to replace the native engines, grouped by install folder. */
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
    // A service that uses an adapter in production already passes it to the client.
    ...(has(adapter) || adapter in (service.dependencies ?? {}) ? [] : [`${adapter}@${version}`]),
    ...(needsClient && installedVersion(service, client.replace(/@[\d.]+$/, '')) === undefined ? [client] : []),
  ];
}
