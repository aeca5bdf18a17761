/** Starts a temporary server for one of a scenario's nodes. */
import {
  addNodeLaunch,
  LiveServer,
  wallMillis,
  type LiveRedisSetup,
  type LiveSetup,
  type LiveSmtpSetup,
  type Mail,
} from '@barksim/servers/internal';
import { loggingInAsDefault } from '@barksim/wire';
import { TemporaryMongo } from './temporary-mongo.ts';
import { TemporaryMysql } from './temporary-mysql.ts';
import { LOG_SETTINGS, TemporaryPostgres } from './temporary-postgres.ts';
import type { TemporaryServer } from './temporary-server.ts';

/** Describes how to start one of a scenario's servers outside the simulation. */
export type TemporarySetup = LiveSetup | LiveSmtpSetup;

export interface TemporaryOptions {
  /**
   * The absolute paths of the files in which an earlier `barksim record` saved the rows that tests inserted. Temporary
   * databases don't load them.
   */
  readonly rowsFiles: readonly string[];
  readonly onMail: (mail: Mail) => void;
}

/** The class that serves each kind of database, and the extra arguments that its server needs. */
const DATABASES = {
  postgres: { Database: TemporaryPostgres, args: LOG_SETTINGS },
  // With binary logging on, MySQL rejects a transaction that also writes to a MyISAM table.
  mysql: { Database: TemporaryMysql, args: ['--skip-log-bin'] },
  mongo: { Database: TemporaryMongo, args: [] },
};
/** A temporary Redis server has no replicas, so it must accept writes without any. */
const WITHOUT_REPLICAS = ['--min-replicas-to-write', '0'];
/** Makes Redis send a message whenever a key changes. */
const TRACK_KEYS = 'HELLO 3\r\nCLIENT TRACKING ON BCAST\r\n';

export async function startTemporaryServer(
  setup: TemporarySetup,
  { rowsFiles, onMail }: TemporaryOptions,
): Promise<TemporaryServer> {
  if (setup.kind === 'smtp') return { serve: await setup.start(onMail) };
  if (setup.kind === 'redis') return startRedis(setup);
  const { Database, args } = DATABASES[setup.kind];
  const prepared = setup.prepare(rowsFiles);
  const live = new LiveServer(addNodeLaunch(prepared, { args }), 'wall');
  try {
    return Object.assign(new Database(live, setup), { prepared });
  } catch (error) {
    live.close();
    throw error;
  }
}

function startRedis(setup: LiveRedisSetup): TemporaryServer {
  const server = new LiveServer(addNodeLaunch(setup.prepare(), { args: WITHOUT_REPLICAS }), 'wall');
  const changeMillis: number[] = [];
  // The notification may arrive after the client's reply, so timestamp each change with the time of its command.
  let commandMillis = 0;
  const fromClient = (): void => void (commandMillis = wallMillis());
  const tracker = server.link.connect({ onData: () => void changeMillis.push(commandMillis), onClose() {} });
  server.link.send(tracker, TRACK_KEYS);
  return {
    serve: (client) => server.serve(client, { fromClient, adaptInput: loggingInAsDefault() }),
    listChangeMillis: async () => changeMillis,
    live: server,
  };
}
