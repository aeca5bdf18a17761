import { baseDirectoryOf } from '@barksim/processes';
import type { NodeProcess } from '@barksim/services/internal';
import { checkArguments, rememberCaller } from '@barksim/sim-core';
import { withoutGuards } from '@barksim/sim-core/internal';
import { findDatabaseFiles, findRowsFile } from '../images/database-options.ts';
import { withoutSkipped, type LiveSetup } from '../live/live-setup.ts';
import { checkInstallationOptions } from '../supervised/installation.ts';
import { realServer } from '../relay/real-server.ts';
import { withDatabaseProperties } from '../sessions/properties.ts';
import { looksLikeMongoQuery } from '../sessions/query-languages.ts';
import { MONGO } from './launch.ts';
import { checkQueriesOf } from './mongo-checks.ts';
import { MongoProtocol, type WatchedMongo } from './mongo-protocol.ts';
import { NAMES_EXIST } from './names-exist.ts';
import { checkMongoOptions, withDefaults, type MongoOptions } from './options.ts';
import { describeMongo } from './setup.ts';

/**
 * Runs a real MongoDB 7 or 8 server on virtual time, on port 27017 by default. It is a single-member replica set, so
 * transactions and change streams work with a URL such as `mongodb://db/shop`. Requires Linux with MongoDB installed.
 *
 * Throws ScenarioError if an option is invalid. A missing server or a failing migration is reported on the first run.
 *
 * @example
 * import { mongoServer } from 'barksim/servers';
 *
 * const db = mongoServer({
 *   database: 'shop',
 *   always: { 'no account is overdrawn': 'db.accounts.find({ balance: { $lt: 0 } })' },
 * });
 */
export function mongoServer(options: MongoOptions = {}): NodeProcess {
  const base = baseDirectoryOf(mongoServer);
  const locate = rememberCaller(mongoServer);
  const checks = checkArguments(locate, () => {
    checkMongoOptions(options);
    checkInstallationOptions(MONGO, options);
    findDatabaseFiles(options, base);
    for (const name of [options.documents ?? []].flat()) findRowsFile('documents file', name, base);
    const { always, eventually } = options;
    return withoutGuards(() => ({ always: checkQueriesOf(always), eventually: checkQueriesOf(eventually) }));
  });
  const { port, failures = {}, database, user, password, replicaSet } = withDefaults(options);
  const watched: WatchedMongo = { ...checks, database, isReplicaSet: replicaSet !== false, locate };
  const server = realServer({
    listening: { port, failures },
    describe: () => describeMongo(options, base),
    createProtocol: (link, host, previous) => new MongoProtocol(watched, link, host, previous),
    protocolOptions: watched,
    isQuery: looksLikeMongoQuery,
    isDatabase: true,
  });
  const live: LiveSetup = {
    kind: 'mongo',
    port,
    database,
    user,
    password,
    prepare: (skipped) =>
      describeMongo({ ...options, documents: withoutSkipped(options.documents, base, skipped) }, base).prepare(),
  };
  const checked = withDatabaseProperties(server, watched);
  return Object.assign(checked, { live, endRules: [...checked.endRules, NAMES_EXIST] });
}
