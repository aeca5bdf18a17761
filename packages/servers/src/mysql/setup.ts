/** Builds MariaDB's or MySQL's initial data: creates system tables and users, then runs the migration and SQL files. */
import fs from 'node:fs';
import path from 'node:path';
import { encodeLogin, encodeQuery } from '@barksim/wire/mysql';
import { describeDatabase, type ImageRecipe } from '../images/database-image.ts';
import { MIGRATION_PORT } from '../images/migration.ts';
import { listSqlAroundCommand, extractSql } from '../images/sql-files.ts';
import type { Image } from '../supervised/image.ts';
import type { Installation } from '../supervised/installation.ts';
import type { ServerSetup } from '../supervised/launch.ts';
import { runSelfTest } from '../supervised/self-test.ts';
import { runTool } from '../supervised/standalone-server.ts';
import { quoteName, quoteText } from './dialect.ts';
import { argumentsOf, fileSettingsOf, isMariaDb, launchOf, productOf, toolOf } from './launch.ts';
import { ADMINISTRATOR, DEFAULTS, type MysqlOptions } from './options.ts';

const SELF_TEST = "select now(6), rand(), uuid(), connection_id(), sleep(20); select concat('aw', 'ake'), sysdate(6)";

/** Describes how to build and launch a MariaDB or MySQL server. Paths in `options` are relative to `base`. */
export function describeMysql(options: MysqlOptions, base: string): ServerSetup {
  const { user = 'root', database = DEFAULTS.database } = options;
  const [before, after] = listSqlAroundCommand(base, options);
  const recipe: ImageRecipe = {
    product: productOf(options.version),
    builder: new URL('../../dist/mysql/main.js', import.meta.url),
    port: options.port ?? DEFAULTS.port,
    variables: variablesOf(user, database),
    files: [...before, ...after],
    launchOf: (installation) => launchOf(installation, options),
    initialize,
    listSteps(installation, migration) {
      const users = createUser('root') + createUser(user);
      const start = `${users} create database if not exists ${quoteName(database)};`;
      const read = (file: string) => extractSql(base, file) ?? fs.readFileSync(path.resolve(base, file));
      const stepOf = (file: string) => ({ name: file, args: clientOf(installation, database), input: read(file) });
      return [
        { name: 'creating the user and the database', args: clientOf(installation, 'mysql'), input: start },
        ...before.map(stepOf),
        ...migration,
        ...after.map(stepOf),
      ];
    },
  };
  return describeDatabase(recipe, options, base);
}

function variablesOf(user: string, database: string): Record<string, string> {
  const login = encodeURIComponent(user);
  return {
    DATABASE_URL: `mysql://${login}@127.0.0.1:${MIGRATION_PORT}/${encodeURIComponent(database)}`,
    MYSQL_HOST: '127.0.0.1',
    MYSQL_TCP_PORT: MIGRATION_PORT,
  };
}

/** Returns the command line for the server's own client, which understands dump commands such as DELIMITER. */
function clientOf(installation: Installation, database: string): string[] {
  const [tool, noTls] = isMariaDb(installation) ? ['mariadb', '--skip-ssl'] : ['mysql', '--ssl-mode=DISABLED'];
  const settings = { host: '127.0.0.1', port: MIGRATION_PORT, user: ADMINISTRATOR, database };
  return [toolOf(installation, tool), ...argumentsOf(settings), '--default-character-set=utf8mb4', noTls];
}

export function createUser(name: string): string {
  const user = quoteText(name);
  return `create user if not exists ${user};\ngrant all on *.* to ${user} with grant option;\n`;
}

function initialize(installation: Installation): Image {
  const image = (isMariaDb(installation) ? initializeMariaDb : initializeMysql)(installation);
  const method = isMariaDb(installation) ? 'mysql_native_password' : 'caching_sha2_password';
  runSelfTest(launchOf(installation), image, encodeLogin(ADMINISTRATOR, method) + encodeQuery(SELF_TEST));
  return image;
}

function initializeMariaDb(installation: Installation): Image {
  const args = argumentsOf({ ...fileSettingsOf(installation), datadir: '/data' });
  const options = ['--skip-test-db', '--skip-name-resolve', '--auth-root-socket-user=root'];
  const image = runTool(installation, [toolOf(installation, 'mariadb-install-db'), ...args, ...options]);
  const withInput = ['/bin/sh', '-c', 'echo "$0" | "$@"', `flush privileges;\n${createUser(ADMINISTRATOR)}`];
  return runTool(installation, [...withInput, installation.binary, ...args, '--bootstrap'], image);
}

function initializeMysql(installation: Installation): Image {
  // The directory must be empty, except for hidden files.
  const files = new Map([['.init.sql', Buffer.from(createUser(ADMINISTRATOR))]]);
  const { args } = launchOf(installation, { settings: { init_file: '/data/.init.sql' } });
  return runTool(installation, [installation.binary, ...args, '--skip-log-bin', '--initialize-insecure'], files);
}
