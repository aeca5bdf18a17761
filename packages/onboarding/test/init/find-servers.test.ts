import { expect, it } from 'vitest';
import {
  expectKinds,
  expectServer,
  hasDatabaseClient,
  mainDatabaseOf,
  nodeNameOf,
} from '../../src/init/find-servers.ts';
import { MONGO, MYSQL, POSTGRES, SMTP } from '../../src/init/server-kinds.ts';
import { dependingOn } from '../support/drafts.ts';
import { packageWith } from '../support/project-folder.ts';

it.each([
  [{ DB_CLIENT: 'sqlite3' }, [SMTP, MONGO]],
  [{ TEST_DB_CLIENT: 'sqlite3', BACKUP: 'a.sqlite' }, [SMTP, POSTGRES]],
  [{ USE_MONGO: 'false' }, [SMTP, POSTGRES]],
  [{ MONGO_HOST: 'docs' }, [SMTP, MONGO]],
])('expects the servers that %j selects', (env, kinds) => {
  expect(expectKinds(dependingOn('pg', 'mongodb', 'nodemailer'), env)).toEqual(kinds);
});

it.each([
  [{ STORE: 'postgres://db?schema=shop&sslmode=require' }, POSTGRES, { host: 'db', schema: 'shop', tls: true }],
  [{ STORE: 'postgres://db?schema=public&sslmode=disable' }, POSTGRES, { host: 'db' }],
  [{ TEST_STORE: 'postgres://other', BANK: 'http://bank' }, POSTGRES, {}],
  [{ STORE: 'mysql://db?ssl=true&schema=shop' }, MYSQL, { host: 'db' }],
  [{ MONGO_USER: 'ann' }, MONGO, {}],
  [{ SMTP_USER: 'ann', MAIL_UI_PORT: '8025' }, SMTP, { login: false }],
  [{ SMTP_USER: 'ann', SMTP_PASS: 'secret', SMTP_PORT: '587' }, SMTP, { port: 587 }],
])('reads server options from %j', (env, kind, options) => {
  expect(expectServer(kind, env)).toEqual({ kind, host: 'localhost', port: kind.ports[0], ...options });
});

it('prefers a SQL database as the main one, then a database that is in use', () => {
  const mongo = { ...expectServer(MONGO, {}), isCalled: true };
  const mysql = { ...expectServer(MYSQL, {}), isCalled: true };
  const postgres = expectServer(POSTGRES, {});
  expect(mainDatabaseOf([expectServer(SMTP, {}), mongo])).toBe(mongo);
  expect(mainDatabaseOf([mongo, postgres])).toBe(postgres);
  expect(mainDatabaseOf([mongo, postgres, mysql])).toBe(mysql);
});

it('names a node after its host or kind, adding the port if the name is ambiguous', () => {
  const servers = [POSTGRES, MYSQL, MONGO, SMTP].map((kind) => expectServer(kind, { SMTP_HOST: 'relay' }));
  expect(servers.map((server) => nodeNameOf(servers, server))).toEqual(['db-5432', 'db-3306', 'mongo', 'relay']);
});

it.each([
  ['src/db.ts', true],
  ['node_modules/orm/index.js', false],
])('counts an import of node:sqlite in %s: %s', (file, counts) => {
  expect(hasDatabaseClient(packageWith({}, 'main.js', { [file]: "import 'node:sqlite';" }))).toBe(counts);
});
