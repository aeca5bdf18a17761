/** The program that builds an image of MariaDB or MySQL. */
import { buildImage } from '../images/migration.ts';
import type { LiveServer } from '../live/live-server.ts';
import { followMigration } from '../sessions/sql/follow-migration.ts';
import { Administrator } from './administrator.ts';
import { MYSQL_DIALECT, quoteText } from './dialect.ts';

/** By the number of an error. */
const ADVICE: Readonly<Record<string, string>> = {
  1007: ' barksim has created the database: write CREATE DATABASE IF NOT EXISTS.',
  1049: ' The database does not exist: name it in the option `database` of mysqlServer().',
  1273: ' MySQL and MariaDB have different collations: choose the server with the option `version`.',
};

await buildImage({
  follow: followMigration(MYSQL_DIALECT, ({ code }) => ADVICE[code]),
  // The login waits until the server is ready.
  begin: (server) => void new Administrator(server),
  end: clearPasswords,
  stopSignal: 'SIGTERM',
});

/** The server gets each login without its password, so the accounts that the steps have created must have none. */
function clearPasswords(server: LiveServer): void {
  const administrator = new Administrator(server);
  const accounts = "select user, host from user where host <> 'localhost' and authentication_string <> ''";
  for (const [user, host] of administrator.run<[string, string]>(accounts))
    administrator.attempt(`alter user ${quoteText(user)}@${quoteText(host)} identified by ''`);
}
