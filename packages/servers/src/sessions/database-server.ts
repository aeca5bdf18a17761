/** Wraps PostgreSQL, MySQL or MongoDB for use in a scenario's `nodes`. */
import path from 'node:path';
import { findFile } from '@barksim/processes';
import { isAwaitedRowsFile, type DeviceHost, type NodeProcess } from '@barksim/services/internal';
import type { SqlOptions } from '../images/database-options.ts';
import { withoutSkipped, type LiveDatabaseSetup } from '../live/live-setup.ts';
import type { Caller } from '../process/define-server.ts';
import type { ListenOptions } from '../process/listen.ts';
import type { Protocol } from '../relay/protocol.ts';
import { realServer } from '../relay/real-server.ts';
import type { ServerSetup } from '../supervised/launch.ts';
import type { ServerLink } from '../supervised/server-link.ts';
import { withDatabaseProperties } from './properties.ts';
import type { CheckedServer, CheckQuery } from './query-checks.ts';

interface Options extends SqlOptions {
  readonly password?: string;
  readonly documents?: string | readonly string[];
}

interface DatabaseRecipe<Query> extends Pick<ListenOptions, 'keepAliveMillis' | 'offersTls'> {
  readonly kind: LiveDatabaseSetup['kind'];
  readonly defaults: { readonly port: number; readonly database: string };
  readonly language: QueryLanguage<Query>;
  describe(options: Options, base: string): ServerSetup;
  createProtocol(server: CheckedServer<Query>, link: ServerLink, host: DeviceHost, previous?: Protocol): Protocol;
}

export interface QueryLanguage<Query> {
  isQuery(text: string): boolean;
  /** Throws ContractError if the query is invalid. */
  parseCheck(text: string): CheckQuery<Query>;
}

export function databaseServer<Query>(options: Options, caller: Caller, recipe: DatabaseRecipe<Query>): NodeProcess {
  const { base, locate } = caller;
  const { kind, defaults, language, describe, createProtocol, ...listening } = recipe;
  const { port = defaults.port, database = defaults.database, failures = {}, user, password } = options;
  findFiles(options, base);
  const parseAll = (checks: Options['always'] = {}) =>
    Object.fromEntries(Object.entries(checks).map(([name, text]) => [name, language.parseCheck(text)]));
  const checked = { database, locate, always: parseAll(options.always), eventually: parseAll(options.eventually) };
  const server = realServer({
    listening: { port, failures, ...listening },
    describe: () => describe(options, base),
    createProtocol: (link, host, previous) => createProtocol(checked, link, host, previous),
    protocolOptions: checked,
    isQuery: language.isQuery,
    isDatabase: true,
  });
  const prepare: LiveDatabaseSetup['prepare'] = (skipped) => {
    const sql = withoutSkipped(options.sql, base, skipped);
    return describe({ ...options, sql, documents: withoutSkipped(options.documents, base, skipped) }, base).prepare();
  };
  const live: LiveDatabaseSetup = { kind, port, database, user, password, prepare };
  return Object.assign(withDatabaseProperties(server, checked), { live });
}

/** Throws if a path in the options does not exist, unless `barksim record` is about to write it. */
function findFiles({ sql = [], documents = [], migrate }: Options, base: string): void {
  const isRequired = (name: string): boolean => !isAwaitedRowsFile(path.resolve(base, name));
  for (const name of [sql].flat().filter(isRequired)) findFile('SQL file', name, base);
  for (const name of [documents].flat().filter(isRequired)) findFile('documents file', name, base);
  for (const name of migrate?.inputs ?? []) findFile('migration input', name, base);
  if (migrate?.sql !== undefined) findFile('SQL file', migrate.sql, base);
  if (migrate?.cwd !== undefined) findFile('migration directory', migrate.cwd, base);
}
