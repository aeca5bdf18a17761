/** A seed must produce the same run after the cache has been cleared. */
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
] as const)('builds the same %s image in every cache', { timeout: 600_000 }, ([, need, describe], context) => {
  need(context);
  onTestFinished(() => void vi.unstubAllEnvs());
  const findDigest = (): string => describe({}, process.cwd()).prepare().imageDigest!;
  const ofSharedCache = findDigest();
  // This thread keeps the supervisor in memory, so it isn't recompiled for the empty cache.
  findSupervisor();
  vi.stubEnv('BARKSIM_CACHE', temporaryFolder('cache-'));
  expect(findDigest()).toBe(ofSharedCache);
});
