/** Saves a dump of the user's development database in the project, without modifying the database. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { unescape } from 'node:querystring';
import { printable, wrapped } from '@barksim/debugger';
import { declareEnvFiles } from '@barksim/processes/env-files';
import { UsageError } from '@barksim/project';
import { createServerDirectory, removeTree } from '@barksim/servers/internal';
import { maskPrivateValues, maskText, privateValues } from '@barksim/wire';
import { isFile, type Package } from '../repository/packages.ts';
import { stateOf, writeFiles } from './project-files.ts';
import { MONGO, MYSQL, POSTGRES } from './server-kinds.ts';
import { readTemplate } from './templates.ts';
import type { Context } from './user-project.ts';

const MAX_MEGABYTES = 20;

/** Returns the path of the copy in the project, or undefined if the user doesn't want to save it. */
export async function copyDatabase(context: Context, service: Package, source: string): Promise<string | undefined> {
  const { terminal, project, consent } = context;
  const isMongo = MONGO.pattern.test(URL.parse(source)?.protocol ?? '');
  const name = isMongo ? 'sim/data.json' : 'sim/data.sql';
  const file = path.join(project.directory, name);
  if (stateOf(file) !== 'missing') throw new UsageError(`${name} exists: delete it, or use it with --data ${name}`);
  declareEnvFiles(service.directory);
  const dump = isMongo ? dumpMongo(source, service) : dumpSql(source, project);
  const text = maskPrivateValues(dump);
  const tables = isMongo ? Object.entries<object[]>(JSON.parse(text)) : [...rowsByTable(text)];
  // Without a terminal, the output may end up in a CI log.
  const showsRows = terminal.canAsk;
  terminal.print(`The copy contains these tables, each shown with its row count${showsRows ? ' and first row' : ''}:`);
  for (const [table, rows] of tables) {
    const first = typeof rows[0] === 'object' ? JSON.stringify(rows[0]) : (rows[0] ?? '');
    const preview = showsRows ? `  ${maskText(first)}` : '';
    terminal.print(printable(`  ${table}  ${rows.length}${preview}`).slice(0, terminal.width));
  }
  if (text !== dump) terminal.print(wrapped(printable(describeMasks(dump, text)), terminal.width));
  const warning = 'The copy may contain passwords and personal data, so review it before you commit it.';
  terminal.print(wrapped(warning, terminal.width));
  if (!(await consent.confirms(`Save it as ${name}?`))) return undefined;
  writeFiles(terminal, { [file]: text });
  return name;
}

function describeMasks(dump: string, masked: string): string {
  const { known, secrets } = privateValues();
  const found = known.find(dump, 'whole').filter(({ span }) => dump.slice(...span) !== masked.slice(...span));
  // A partial secret, such as the password in a URL, has no `variable`, so look for the value that contains it.
  const names = found.map(
    ({ secret }) =>
      secret.variable ?? secrets.find(({ value }) => value.includes(secret.value))?.variable ?? 'a private variable',
  );
  return (
    `barksim masked the values of ${[...new Set(names)].join(', ')} in the copy, even in table names or data that ` +
    "match by coincidence. If a value isn't a secret, add it to .env.example and copy the database again."
  );
}

function rowsByTable(sql: string): Map<string, string[]> {
  const tables = new Map<string, string[]>();
  const statements = /^(?:CREATE TABLE(?: IF NOT EXISTS)?|INSERT INTO) ([^\s(]+)(?:.*? VALUES\s?(.*))?/gm;
  for (const [, name, row] of sql.matchAll(statements)) {
    const rows = tables.getOrInsert(name!.replaceAll(/["`]/g, ''), []);
    if (row !== undefined) rows.push(row);
  }
  return tables;
}

function dumpSql(source: string, { directory }: Package): string {
  if (isFile(path.resolve(directory, source))) return dumpSqlite(path.resolve(directory, source));
  const url = URL.parse(source);
  if (url !== null && POSTGRES.pattern.test(url.protocol)) return dumpPostgres(url);
  if (url !== null && MYSQL.pattern.test(url.protocol)) return dumpMysql(url);
  throw new UsageError('cannot copy the database: expected a PostgreSQL, MySQL or MongoDB URL, or a SQLite file');
}

function dumpPostgres(url: URL): string {
  // `searchParams` would turn spaces into plus signs, which libpq takes literally.
  const parameters = url.search.slice(1).split('&');
  const isPassword = (parameter: string): boolean => parameter.startsWith('password=');
  const password = parameters.findLast(isPassword)?.replace('password=', '') ?? url.password;
  const env = password === '' ? {} : { PGPASSWORD: unescape(password) };
  // Keep the password out of the arguments, which are visible to other users.
  url.password = '';
  url.search = parameters.filter((parameter) => !isPassword(parameter)).join('&');
  const omitted = ['--no-owner', '--no-privileges', '--no-tablespaces', '--no-subscriptions'];
  return outputOf('pg_dump', [...omitted, '--inserts', '--encoding=UTF8', url.href], env);
}

function dumpMysql({ hostname, port, username, password, pathname }: URL): string {
  const login = ['--protocol=tcp', `--host=${hostname}`, `--port=${port || 3306}`, `--user=${unescape(username)}`];
  const options = ['--single-transaction', '--no-tablespaces', '--skip-extended-insert', '--hex-blob'];
  return outputOf('mysqldump', [...login, ...options, unescape(pathname.slice(1))], { MYSQL_PWD: unescape(password) });
}

function dumpMongo(url: string, { directory }: Package): string {
  return outputOf(process.execPath, ['-e', readTemplate('dump-mongo.cjs'), directory], { MONGO_URL: url });
}

/** Dumps a temporary copy of the file, because even a read-only connection creates files next to a WAL database. */
function dumpSqlite(file: string): string {
  const copy = path.join(createServerDirectory(), 'copy');
  try {
    for (const end of ['', '-wal', '-journal']) if (isFile(file + end)) fs.copyFileSync(file + end, copy + end);
    // Some migration tools keep their state in `user_version`, which `.dump` omits.
    const version = "select 'PRAGMA user_version = ' || user_version || ';' from pragma_user_version";
    return outputOf('sqlite3', ['-list', '-noheader', copy, '.dump', version]);
  } finally {
    removeTree(path.dirname(copy));
  }
}

function outputOf(program: string, args: readonly string[], env: NodeJS.ProcessEnv = {}): string {
  const options = { env: { ...process.env, ...env }, encoding: 'utf8', maxBuffer: MAX_MEGABYTES << 20 } as const;
  const { status, stdout, stderr, error } = spawnSync(program, args, options);
  if (status === 0 && error === undefined) return stdout;
  const reasons: Record<string, string> = {
    ENOENT: `${program} is not on the PATH. Install it and try again`,
    ENOBUFS: `the dump is larger than ${MAX_MEGABYTES} MB. Use a command or SQL files instead`,
  };
  const { code = '', message = stderr.trim() } = (error ?? {}) as Partial<NodeJS.ErrnoException>;
  throw new UsageError(`cannot copy the database: ${reasons[code] ?? maskText(message).replaceAll(/\s+/g, ' ')}`);
}
