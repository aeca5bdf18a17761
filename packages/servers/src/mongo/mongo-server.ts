import type { NodeProcess } from '@barksim/services/internal';
import { ContractError } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import { DATABASE_OPTIONS } from '../images/database-options.ts';
import { defineServer } from '../process/define-server.ts';
import { databaseServer } from '../sessions/database-server.ts';
import { looksLikeMongoQuery } from '../sessions/query-languages.ts';
import { settingsExcept, versionOf } from '../supervised/server-options.ts';
import { MONGO } from './launch.ts';
import { parseCheck } from './mongo-checks.ts';
import { MongoProtocol } from './mongo-protocol.ts';
import { NAMES_EXIST } from './names-exist.ts';
import { DEFAULTS, type MongoOptions } from './options.ts';
import { describeMongo } from './setup.ts';

const CHECKS = s.recordOf(
  s.nonBlank('a query, as a string'),
  "queries by name, such as { 'no debt': 'db.accounts.find({ balance: { $lt: 0 } })' }",
);

const OPTIONS = s.object<MongoOptions>({
  ...DATABASE_OPTIONS,
  password: s.nonBlank('a non-empty string'),
  replicaSet: s.byValue((name) => (name === false ? s.anything : s.nonBlank('a name, or false'))),
  documents: s.orList(s.nonBlank("paths, such as 'sim/documents.json'")),
  version: versionOf(MONGO),
  settings: settingsExcept([], '{ ttlMonitorSleepSecs: 1 }'),
  always: CHECKS,
  eventually: CHECKS,
});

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
  return defineServer(mongoServer, (caller) => {
    s.checkOptions(options, OPTIONS, 'mongoServer()');
    if ((options.user === undefined) !== (options.password === undefined))
      throw new ContractError('mongoServer() has only one of `user` and `password`: expected both, as in your URL');
    const isReplicaSet = options.replicaSet !== false;
    const server = databaseServer(options, caller, {
      kind: 'mongo',
      defaults: DEFAULTS,
      language: { isQuery: looksLikeMongoQuery, parseCheck },
      describe: describeMongo,
      createProtocol: (checked, ...boot) => new MongoProtocol({ ...checked, isReplicaSet }, ...boot),
    });
    return Object.assign(server, { endRules: [...server.endRules, NAMES_EXIST] });
  });
}
