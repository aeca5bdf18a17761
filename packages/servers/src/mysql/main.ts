/** The entry point for building the data directory that a MariaDB or MySQL server starts each run with. */
import { buildImage, type MigrationProtocol } from '../images/migration.ts';
import type { LiveServer } from '../live/live-server.ts';
import { followMigration } from '../sessions/sql/follow-migration.ts';
import { Administrator } from './administrator.ts';
import { MYSQL_DIALECT, quoteText } from './dialect.ts';

/** Advice for the user, by error number. */
const ADVICE: Readonly<Record<string, string>> = {
  1007: ' barksim already created the database: use CREATE DATABASE IF NOT EXISTS.',
  1049: ' The database does not exist: set it in the `database` option of mysqlServer().',
  1273: ' MySQL and MariaDB have different collations: choose the server with the `version` option.',
};

const MYSQL_MIGRATION: MigrationProtocol = {
  follow: followMigration(MYSQL_DIALECT, ({ code }) => ADVICE[code]),
  // The login waits until the server is ready.
  begin: (server) => void new Administrator(server),
  end: clearPasswords,
  stopSignal: 'SIGTERM',
};

/** Clears the passwords of accounts created by migrations, because barksim strips the password from every login. */
function clearPasswords(server: LiveServer): void {
  const administrator = new Administrator(server);
  const accounts = "select user, host from user where host <> 'localhost' and authentication_string <> ''";
  for (const [user, host] of administrator.run<[string, string]>(accounts))
    administrator.attempt(`alter user ${quoteText(user)}@${quoteText(host)} identified by ''`);
}

export default (): Promise<void> => buildImage(MYSQL_MIGRATION);
