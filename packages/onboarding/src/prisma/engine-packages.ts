/** The packages that a project must install to replace the native engine in Prisma 4 to 6. */

/** The npm alias for a newer `@prisma/client`, needed if the project's version has no suitable WebAssembly engine. */
export const ENGINE_ALIAS = 'prisma-wasm';
export const ENGINE_OPTION = '--require barksim/prisma';

interface Driver {
  /** The dialect as it appears in the engine's file names. */
  readonly dialect: string;
  readonly adapter: string;
  /** The driver package and version range. Before Prisma 6.7, it must be installed separately from the adapter. */
  readonly client?: string;
  /** The first Prisma version that has both a WebAssembly engine and a driver adapter for this database. */
  readonly since: string;
  /** Whether the WebAssembly schema engine can create tables in this dialect. */
  readonly hasSchemaEngine?: true;
}

const POSTGRES: Driver = {
  dialect: 'postgresql',
  adapter: '@prisma/adapter-pg',
  client: 'pg@8',
  since: '5.11.0',
  hasSchemaEngine: true,
};

/** The supported drivers, keyed by the `provider` in a Prisma schema. */
export const DRIVERS: Readonly<Record<string, Driver | undefined>> = {
  postgresql: POSTGRES,
  postgres: POSTGRES,
  mysql: { dialect: 'mysql', adapter: '@prisma/adapter-mariadb', since: '6.11.1' },
  sqlite: {
    dialect: 'sqlite',
    adapter: '@prisma/adapter-libsql',
    client: '@libsql/client@0.5',
    since: '5.11.0',
    hasSchemaEngine: true,
  },
};

export interface Datasource {
  readonly name: string;
  readonly provider: string;
  /** At most one of `url` and `variable` is set. Since Prisma 7, the schema contains neither. */
  readonly url: string | undefined;
  readonly variable: string | undefined;
}

export function readDatasource(schema: string): Datasource | undefined {
  const [, name, block] = /^\s*datasource\s+(\w+)\s*\{([^]*?)^\s*\}/m.exec(schema) ?? [];
  if (name === undefined) return undefined;
  const [, provider = ''] = /^\s*provider\s*=\s*"(.*?)"/m.exec(block!) ?? [];
  const [, variable, url] = /^\s*url\s*=\s*(?:env\(\s*"(.*?)"|"(.*?)")/m.exec(block!) ?? [];
  return { name, provider, url, variable };
}
