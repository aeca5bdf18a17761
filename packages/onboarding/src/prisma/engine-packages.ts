/** The packages that take the place of the native engine of Prisma 4 to 6. The project installs them. */

/** The name under which a project installs a later `@prisma/client`, if its own has no engine that fits. */
export const ENGINE_ALIAS = 'prisma-wasm';
export const ENGINE_OPTION = '--require barksim/prisma';

interface Driver {
  /** As in the names of the files of the engine. */
  readonly dialect: string;
  readonly adapter: string;
  /** The package that the adapter needs beside it before version 6.7, with a range. */
  readonly client?: string;
  /** The first version of Prisma that has both the engine and the adapter. */
  readonly since: string;
  /** Whether the engine in WebAssembly that makes tables of a schema knows this dialect. */
  readonly hasSchemaEngine?: true;
}

const POSTGRES: Driver = {
  dialect: 'postgresql',
  adapter: '@prisma/adapter-pg',
  client: 'pg@8',
  since: '5.11.0',
  hasSchemaEngine: true,
};

/** By the provider of a schema. */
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
  /** At most one of these is set. Since Prisma 7, the schema has neither. */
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
