import { expect, it } from 'vitest';
import { findPrefix, findRecording, linesToAdd, type Recording } from '../../src/init/recording.ts';
import { projectWith } from '../support/project-folder.ts';

const RECORDING: Recording = {
  startDate: '2026-01-01',
  hasMails: true,
  paths: ['/orders'],
  rows: { sql: 'sim/service.sql' },
};

it.each([
  [[{}], true],
  [[], false],
])('reads the date, paths and rows of a recording with emails %j', (mails, hasMails) => {
  const entries = [{ startedDateTime: '2026-01-01', request: { url: 'http://shop/orders?page=2' }, _mails: mails }];
  const base = projectWith({ 'sim/service.har': { log: { entries } }, 'sim/service.sql': '' });
  expect(findRecording(base)).toEqual({ ...RECORDING, hasMails });
});

it('rejects a malformed recording', () => {
  expect(() => findRecording(projectWith({ 'sim/service.har': {} }))).toThrow('expected a HAR file');
});

it.each([
  [['/notes/7'], ['GET /api/v1/notes/:id'], '/api/v1'],
  [['/notes/'], ['GET /api/notes'], '/api'],
  [['/notes'], ['GET /notes', 'GET /api/notes'], ''],
  [['/health', '/notes', '/notes'], ['GET /health', 'GET /api/notes'], '/api'],
  [['/notes/7'], ['GET /api/notes'], ''],
  [['/notes'], ['GET /users/[id]'], ''],
  [['/notes'], ['GET /:tenant/notes'], ''],
])('matches %j to the routes %j using the prefix "%s"', (paths, routes, prefix) => {
  expect(findPrefix({ ...RECORDING, paths }, routes)).toBe(prefix);
});

it('lists only the lines that a scenario is missing, using its port and mail server', () => {
  const lines = linesToAdd("relay: smtpServer(); fetch('http://service:80')", RECORDING);
  expect(lines).toEqual([
    "import { recordedRequests } from 'barksim';",
    "...recordedRequests('sim/service.har', { baseUrl: 'http://service:80', mails: 'http://relay:8025/mails' }), " +
      '// in workload',
    "startDate: '2026-01-01', // in defineScenario",
    "sql: 'sim/service.sql', // in the database's options, after any other files",
  ]);
  expect(linesToAdd(lines.join('\n'), RECORDING)).toEqual([]);
});
