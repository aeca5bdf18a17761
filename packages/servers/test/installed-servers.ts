/** For tests that need a real server. `BARKSIM_POSTGRES` and `BARKSIM_REDIS` choose another version. */
import type { TestContext } from 'vitest';
import { ScenarioError } from '@barksim/sim-core';
import { skipEvenInCi, skipForMissing } from '../../../testing/test-kit.ts';
import { ETCD } from '../src/clusters/etcd-server.ts';
import { NATS } from '../src/clusters/nats-server.ts';
import { MYSQL } from '../src/mysql/launch.ts';
import { MONGO } from '../src/mongo/launch.ts';
import { POSTGRES } from '../src/postgres/launch.ts';
import { findInstallation, type Installation, type Product } from '../src/supervised/installation.ts';
import { REDIS } from '../src/redis/launch.ts';

const installations = new Map<Product, Installation>();

/** Skips the test unless PostgreSQL is installed. For a whole file: `beforeEach(needPostgres)`. */
export function needPostgres(context: TestContext): Installation {
  return need(context, POSTGRES);
}

/** Skips the test unless MariaDB or MySQL is installed. */
export function needMysql(context: TestContext): Installation {
  return need(context, MYSQL);
}

/** Skips the test unless Redis is installed. For a whole file: `beforeEach(needRedis)`. */
export function needRedis(context: TestContext): Installation {
  return need(context, REDIS);
}

/** Skips the test unless MongoDB is installed. This applies even in CI, because Debian doesn't package it. */
export function needMongo(context: TestContext): Installation {
  return need(context, MONGO, skipEvenInCi);
}

/** Skips the test unless etcd is installed. */
export function needEtcd(context: TestContext): Installation {
  return need(context, ETCD);
}

/** Skips the test unless NATS is installed. */
export function needNats(context: TestContext): Installation {
  return need(context, NATS);
}

function need(context: TestContext, product: Product, skip = skipForMissing): Installation {
  try {
    if (!installations.has(product)) installations.set(product, findInstallation(product, {}));
    return installations.get(product)!;
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return skip(context, product.name, 'run `npm run install-test-tools` on Linux');
  }
}
