import type { CommandTable } from '../command.ts';
import { NULL_ARRAY, OK, RedisError } from '../reply.ts';

export const TRANSACTION_COMMANDS: CommandTable = {
  multi: [
    1,
    ({ client }) => {
      if (client.transaction !== undefined) throw new RedisError('ERR MULTI calls can not be nested');
      client.transaction = { requests: [], hasError: false };
      return OK;
    },
  ],
  exec: [
    1,
    ({ client, server }) => {
      const { transaction } = client;
      if (transaction === undefined) throw new RedisError('ERR EXEC without MULTI');
      const hasChange = client.watched.some(({ db, key, version }) => db.version(key) !== version);
      client.endTransaction();
      if (transaction.hasError) throw new RedisError('EXECABORT Transaction discarded because of previous errors.');
      if (hasChange) return NULL_ARRAY;
      return server.runAtomically(() => transaction.requests.map((words) => server.run(client, words) ?? null));
    },
  ],
  discard: [
    1,
    ({ client }) => {
      if (client.transaction === undefined) throw new RedisError('ERR DISCARD without MULTI');
      client.endTransaction();
      return OK;
    },
  ],
  watch: [
    -2,
    ({ client, db }, ...keys) => {
      if (client.transaction !== undefined) throw new RedisError('ERR WATCH inside MULTI is not allowed');
      for (const key of keys) client.watched.push({ db, key, version: db.version(key) });
      return OK;
    },
  ],
  unwatch: [
    1,
    ({ client }) => {
      client.watched = [];
      return OK;
    },
  ],
};
