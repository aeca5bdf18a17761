/** A seed must give the same run after its cache has been removed. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { temporaryFolder } from '../../../../testing/test-kit.ts';
import { describeMongo } from '../../src/mongo/setup.ts';
import { describeMysql } from '../../src/mysql/setup.ts';
import { describePostgres } from '../../src/postgres/setup.ts';
import { findSupervisor } from '../../src/supervised/native.ts';
import { needMongo, needMysql, needPostgres } from '../installed-servers.ts';

it.for([
  ['PostgreSQL', needPostgres, describePostgres],
  ['MySQL', needMysql, describeMysql],
  ['MongoDB', needMongo, describeMongo],
] as const)('builds the same image of %s in each cache', { timeout: 600_000 }, ([, need, describe], context) => {
  need(context);
  onTestFinished(() => void vi.unstubAllEnvs());
  const findDigest = (): string => describe({}, process.cwd()).prepare().imageDigest!;
  const ofSharedCache = findDigest();
  // This thread keeps the supervisor, so the empty cache does not compile it again.
  findSupervisor();
  vi.stubEnv('BARKSIM_CACHE', temporaryFolder('cache-'));
  expect(findDigest()).toBe(ofSharedCache);
});
