/** Tests what `init` assumes before the first dry run and what it learns from each one. */
import { describe, expect, it } from 'vitest';
import { amend, differs, type Draft } from '../../src/init/draft.ts';
import type { Connection, DryRun } from '../../src/init/dry-run.ts';
import { findFramework } from '../../src/init/frameworks.ts';
import type { Variables } from '../../src/repository/settings.ts';
import { dependingOn, draftOf, dryRunWith, prismaFiles, stopped } from '../support/drafts.ts';
import { packageWith } from '../support/project-folder.ts';

const SECRET = expect.stringMatching(/^[\da-f]{32}$/);
const DATABASE_URL = 'postgres://postgres:postgres@localhost:5432/postgres';
const POSTGRES = { host: 'localhost', port: 5432 };

function to(host: string, port: number, ...packages: string[]): Connection {
  return { host, port, packages };
}

function nodesOf({ servers, stubs }: Draft): string[] {
  return [
    ...servers.map(({ kind, host, port, isCalled }) => `${isCalled ? '' : 'idle '}${kind.create} ${host}:${port}`),
    ...stubs.map(({ host, port }) => `stub ${host}:${port}`),
  ];
}

function frameworkDraft(packages: string[], settings: Variables = {}): Draft {
  const service = dependingOn(...packages);
  return draftOf(service, settings, { framework: findFramework(service)! });
}

describe('the first draft', () => {
  it("prefers the start script's literal values over the template and drops NODE_OPTIONS", () => {
    const settings = { A: 'template', B: 'template', NODE_OPTIONS: '--inspect' };
    expect(draftOf(dependingOn(), settings, { env: { A: 'script', B: '$HOME' } }).env).toEqual({
      A: 'script',
      B: 'template',
    });
  });

  it('fills only the empty variables that are essential', () => {
    const { env } = draftOf(dependingOn('pg'), { DATABASE_URL: '', JWT_SECRET: '', APP_KEY: 'mine', SENTRY_DSN: '' });
    expect(env).toEqual({ DATABASE_URL, JWT_SECRET: SECRET, APP_KEY: 'mine', SENTRY_DSN: '' });
  });

  it.each<[string[], Variables, Variables]>([
    [['next'], { BANK_URL: 'http://localhost:9000' }, {}],
    [['next', 'next-auth'], { NEXTAUTH_URL: 'http://localhost:4100' }, { PORT: '4100', AUTH_TRUST_HOST: 'true' }],
    [['nuxt'], { ORIGIN: 'http://localhost:4100', PORT: '80' }, { NITRO_PRESET: 'node-server' }],
  ])('given packages %j and settings %j, adds %j', (packages, settings, added) => {
    expect(frameworkDraft(packages, settings).env).toStrictEqual({ ...settings, ...added });
  });

  it.each([
    ['7.1.0', 'postgresql', {}, { STORE: DATABASE_URL }],
    ['7.1.0', 'sqlite', { STORE: 'file:mine.db' }, { STORE: 'file:mine.db' }],
    ['6.19.0', 'sqlite', {}, { STORE: 'file:./dev.db', NODE_OPTIONS: '--require barksim/prisma' }],
  ])('given Prisma %s, provider %s and settings %j, sets %j', (version, provider, settings, env) => {
    expect(draftOf(packageWith({}, prismaFiles(version, provider)), settings).env).toEqual(env);
  });
});

describe('a connection', () => {
  it.each<[string, string[], Connection[], string[]]>([
    ['reaches a server at any local address', ['pg'], [to('127.0.0.1', 5432)], ['postgresServer localhost:5432']],
    ['reaches a server by its node name', ['pg'], [to('db', 5432)], ['postgresServer localhost:5432']],
    ['corrects the port of a server', ['pg'], [to('localhost', 6543, 'pg')], ['postgresServer localhost:6543']],
    ['corrects the host of a server', ['redis'], [to('cache', 6379)], ['redisServer cache:6379']],
    ['replaces a guessed database', ['pg'], [to('sql', 3306)], ['mysqlServer sql:3306']],
    [
      'adds a cache alongside a database',
      ['pg'],
      [to('cache', 6379)],
      ['idle postgresServer localhost:5432', 'redisServer cache:6379'],
    ],
    [
      'adds a database alongside a cache',
      ['redis'],
      [to('sql', 3306)],
      ['idle redisServer localhost:6379', 'mysqlServer sql:3306'],
    ],
    [
      'adds a second server of the same kind',
      ['pg'],
      [to('a', 5432), to('b', 5432)],
      ['postgresServer a:5432', 'postgresServer b:5432'],
    ],
    ['to a web API gets one stub', [], [to('bank', 443, 'nodemailer'), to('bank', 443)], ['stub bank:443']],
    ['to another local port gets a stub', [], [to('localhost', 9000)], ['stub localhost:9000']],
    ['to the service itself adds nothing', [], [to('localhost', 4000)], []],
    ['to a host without a valid name adds nothing', [], [to('192.0.2.1', 80), to('<host>', 80)], []],
    ['to an unsupported server adds nothing', [], [to('queue', 5672), to('log', 1, 'kafkajs')], []],
  ])('%s', (_claim, packages, connections, nodes) => {
    expect(nodesOf(amend(draftOf(dependingOn(...packages)), dryRunWith({ connections })))).toEqual(nodes);
  });

  it('does not replace a database configured in the settings', () => {
    const draft = amend(draftOf(dependingOn('pg'), { DATABASE_URL }), dryRunWith({ connections: [to('sql', 3306)] }));
    expect(nodesOf(draft)).toEqual(['idle postgresServer localhost:5432', 'mysqlServer sql:3306']);
  });

  it('moves a server that was only used in an earlier dry run', () => {
    const first = amend(draftOf(dependingOn('pg')), dryRunWith({ connections: [to('a', 5432)] }));
    expect(nodesOf(amend(first, dryRunWith({ connections: [to('b', 5432)] })))).toEqual(['postgresServer b:5432']);
  });

  it('adds a mail server without a login if the service has no password', () => {
    expect(amend(draftOf(dependingOn()), dryRunWith({ connections: [to('mail', 587)] })).servers).toMatchObject([
      { login: false },
    ]);
  });

  it.each([
    [5432, false],
    [6543, true],
  ])('from pg to port %i needs another dry run: %s', (port, isDifferent) => {
    const draft = draftOf(dependingOn('pg'));
    expect(differs(draft, amend(draft, dryRunWith({ connections: [to('localhost', port, 'pg')] })))).toBe(isDifferent);
  });
});

describe('the database', () => {
  const admin = { ...POSTGRES, user: 'postgres', database: 'postgres' };
  const own = { ...POSTGRES, user: 'ann', database: 'shop' };

  it.each<[string, Partial<DryRun>, object]>([
    ['needs no options for the default login', { logins: [admin] }, {}],
    ["prefers the service's own login", { logins: [admin, own] }, { user: 'ann', database: 'shop' }],
    ['ignores a login to another server', { logins: [{ ...own, port: 1 }] }, {}],
    ['offers TLS once the service asks for it', { tlsRequests: [POSTGRES] }, { tls: true }],
  ])('%s', (_claim, seen, options) => {
    const { user, database, tls } = amend(draftOf(dependingOn('pg')), dryRunWith(seen)).servers[0]!;
    expect({ user, database, tls }).toEqual(options);
  });

  it.each<[string, Partial<DryRun>, Variables]>([
    ['gets a URL if the service never logs in', { unset: ['DATABASE_URL'] }, { DATABASE_URL }],
    ['gets no URL after a login', { unset: ['DATABASE_URL'], logins: [own] }, {}],
    ['gets no URL after a TLS request', { unset: ['DATABASE_URL'], tlsRequests: [POSTGRES] }, {}],
    ['gets PGUSER after a login without a user', { logins: [POSTGRES] }, { PGUSER: 'postgres' }],
    ["prefers the service's variable to PGUSER", { logins: [POSTGRES], unset: ['DB_USER'] }, { DB_USER: 'postgres' }],
  ])('%s', (_claim, seen, env) => {
    expect(amend(draftOf(dependingOn('pg')), dryRunWith(seen)).env).toEqual(env);
  });
});

describe('a sample value', () => {
  it.each<[string, Partial<DryRun>, Variables]>([
    [
      'is only added for essential variables if the service starts',
      { unset: ['JWT_SECRET', 'BANK_KEY', 'PORT', 'SMTP_PORT'] },
      { JWT_SECRET: SECRET },
    ],
    ['replaces a random port', { unset: ['PORT', 'NAME'], ports: [60_000] }, { PORT: '3000' }],
    ['is never added based on an error message', { ...stopped('no SHOP_NAME'), unset: ['SHOP_NAME'] }, {}],
  ])('%s', (_claim, seen, env) => {
    expect(amend(draftOf(dependingOn()), dryRunWith(seen)).env).toEqual(env);
  });

  it('sets the port of a mail server that the service has not called', () => {
    const draft = draftOf(dependingOn('nodemailer'));
    const unset = ['SMTP_PORT', 'SMTP_HOST', 'HTTP_PORT'];
    expect(amend(draft, dryRunWith({ unset })).env).toEqual({ SMTP_PORT: '1025' });
    expect(amend(draft, dryRunWith({ unset, connections: [to('localhost', 1025)] })).env).toEqual({});
  });
});
