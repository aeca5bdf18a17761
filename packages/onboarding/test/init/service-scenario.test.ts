import path from 'node:path';
import { expect, it } from 'vitest';
import type { Draft } from '../../src/init/draft.ts';
import { findBuilds } from '../../src/init/find-build.ts';
import { findFramework } from '../../src/init/frameworks.ts';
import { scenarioText, supportFiles, type Workload } from '../../src/init/service-scenario.ts';
import { dependingOn, draftOf } from '../support/drafts.ts';

const WORKLOAD: Workload = {
  port: 4000,
  startsLate: false,
  recording: undefined,
  openApi: undefined,
  routes: ['POST /orders', 'GET /orders'],
  needsRecording: false,
  prefix: '',
  waivers: [],
};
const RECORDING = {
  startDate: '2026-01-01',
  hasMails: true,
  paths: [],
  rows: { sql: 'sim/service.sql', documents: 'sim/service.documents.json' },
};

function supportFilesOf(draft: Draft): string[] {
  return Object.keys(supportFiles(draft)).map((file) => path.relative(draft.base, file));
}

it('generates a step for each route of a plain service', async () => {
  const draft = draftOf(dependingOn());
  await expect(scenarioText(draft, { workload: WORKLOAD })).toMatchFileSnapshot('golden/plain.txt');
  expect(supportFilesOf(draft)).toEqual([]);
});

it('generates the servers, stubs and waivers for a recorded service', async () => {
  const settings = { DATABASE_URL: 'postgres://ann@pg:6543/shop', BANK_KEY: '<key>', JWT_SECRET: '' };
  const draft = {
    ...draftOf(dependingOn('pg', 'redis', 'nodemailer'), settings, { args: ['--quiet'] }),
    schema: { migrate: { command: 'npm run migrate', inputs: ['migrations'] } },
    stubs: [
      { host: 'bank.example', port: 80 },
      { host: 'bank.example', port: 443 },
      { host: 'localhost', port: 9000 },
    ],
  };
  const waivers = [{ rule: 'steps/succeed' as const, subject: 'POST /gifts', text: 'It never succeeds.' }];
  const workload = {
    ...WORKLOAD,
    recording: RECORDING,
    needsRecording: true,
    prefix: '/api',
    startsLate: true,
    waivers,
  };
  await expect(scenarioText(draft, { workload, todos: ['Fill in the stubs.'] })).toMatchFileSnapshot(
    'golden/recorded.txt',
  );
  expect(supportFilesOf(draft)).toEqual(['sim/stubs/bank.example.mjs', 'sim/stubs/port-9000.mjs']);
});

it('builds and starts a framework without a workload in a dry run', async () => {
  const service = dependingOn('next');
  const framework = findFramework(service)!;
  const draft = {
    ...draftOf(service, {}, { framework, file: 'sim/start-next.cjs' }),
    build: findBuilds(service, framework)[0]!,
  };
  await expect(scenarioText(draft, { program: '/copy/sim/start-next.cjs' })).toMatchFileSnapshot('golden/dry-run.txt');
  expect(scenarioText(draft, { workload: WORKLOAD })).toContain("fetch('http://localhost:4000/orders')");
  expect(supportFilesOf(draft)).toEqual(['sim/start-next.cjs']);
});

it.each([
  ['pg', {}, 'db: postgresServer(),'],
  ['pg', { sql: ['schema.sql'] }, "db: postgresServer({ sql: ['schema.sql', 'sim/service.sql'] }),"],
  ['mongodb', {}, "mongo: mongoServer({ documents: ['sim/service.documents.json'] }),"],
])('loads recorded rows only if their tables exist: %s with %j', (client, schema, line) => {
  const draft = { ...draftOf(dependingOn(client)), schema };
  expect(scenarioText(draft, { workload: { ...WORKLOAD, recording: RECORDING } })).toContain(line);
});
