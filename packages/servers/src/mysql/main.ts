/** The program that builds an image of MariaDB or MySQL. */
import { buildImage } from '../database/migration.ts';
import type { MigratedServer } from '../database/migration-protocol.ts';
import { followMigration } from '../sql/follow-migration.ts';
import { Monitor } from '../sql/monitor.ts';
import { MYSQL_DIALECT, quoteText } from './dialect.ts';

/** By the number of an error. */
const ADVICE: Readonly<Record<string, string>> = {
  1007: ' barksim has created the database: write CREATE DATABASE IF NOT EXISTS.',
  1049: ' The database does not exist: name it in the option `database` of mysqlServer().',
  1273: ' MySQL and MariaDB have different collations: choose the server with the option `version`.',
};

await buildImage({
  follow: followMigration(MYSQL_DIALECT, ({ code }) => ADVICE[code]),
  begin: (server) => void openMonitor(server),
  end: clearPasswords,
  stopSignal: 'SIGTERM',
});

function openMonitor(server: MigratedServer): Monitor {
  const monitor = new Monitor(MYSQL_DIALECT, server.link, 'mysql');
  server.waitUntil(() => MYSQL_DIALECT.isReady!(monitor));
  return monitor;
}

/** The server gets each login without its password, so the accounts that the steps have created must have none. */
function clearPasswords(server: MigratedServer): void {
  const monitor = openMonitor(server);
  const accounts = monitor.ask('select user, host, authentication_string from user')?.results[0]?.rows ?? [];
  const changes = accounts
    .filter(([, host, hash]) => host !== 'localhost' && Boolean(hash))
    .map(([user, host]) => `alter user ${quoteText(user!)}@${quoteText(host!)} identified by ''`);
  monitor.ask(['set session transaction read write', ...changes].join('; '));
  server.waitUntil(() => MYSQL_DIALECT.isReady!(monitor));
}
