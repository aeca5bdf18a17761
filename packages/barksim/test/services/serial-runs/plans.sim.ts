import path from 'node:path';
import { defineScenario } from '@barksim/authoring';
import { redisServer } from '@barksim/servers';
import { nodeProcess, stub } from '@barksim/services';

const SQLITE = path.resolve('../processes/node_modules/better-sqlite3');
const send = (method: string, route: string) => async () => (await fetch(`http://plans${route}`, { method })).text();
const [renew, health] = [send('POST', '/renewals'), send('GET', '/health')];

function plans(
  name: string,
  workload: Record<string, () => Promise<unknown>>,
  env: object = {},
  { nodes = {}, ...options } = {},
) {
  return defineScenario({
    name,
    nodes: {
      plans: nodeProcess('./test/services/serial-runs/plans.mjs', { env: { SQLITE, ...env } }),
      supplier: stub('./test/services/serial-runs/supplier.mjs'),
      ...nodes,
    },
    faults: [],
    test: { steps: 4 },
    workload,
    serialRuns: true,
    ...options,
  });
}

const FIXED = { IS_FIXED: 'yes' };
const WITH_REDIS = { nodes: { redis: redisServer() } };
const PRICES = { look: send('GET', '/price'), raise: send('PUT', '/price') };
const saltAndRenew = async () => [await send('PUT', '/salt')(), await health(), await renew()];

export const racyDate = plans('racy-date', { renew });
export const fixedDate = plans('fixed-date', { renew }, FIXED);
export const racyLogin = plans('racy-login', { logIn: send('POST', '/logins') });
export const staleCache = plans('stale-cache', PRICES, {}, WITH_REDIS);
export const salted = plans('salted', { saltAndRenew }, FIXED);
export const ignoringDate = plans('ignoring-date', { saltAndRenew }, FIXED, {
  serialRuns: { ignore: ['plan.ends'] },
} as object);
export const beating = plans('beating', { renew, health }, { ...FIXED, HAS_HEARTBEAT: 'yes' });
export const minutes = plans('minutes', { extend: send('POST', '/minutes') });

const OFFERS = { look: send('GET', '/offer'), renew };
export const expiring = plans('expiring', OFFERS, FIXED, WITH_REDIS);
export const waivingKey = plans('waiving-key', OFFERS, FIXED, {
  ...WITH_REDIS,
  rules: { disable: ['data/compared:redis.offer'] },
} as object);

function desks(name: string, env: object) {
  const workload = Object.fromEntries(['desks', 'chairs', 'lamps'].map((each) => [each, send('POST', `/${each}`)]));
  const nodes = { plans: nodeProcess('./test/services/serial-runs/desks.mjs', { env: { SQLITE, ...env } }) };
  return plans(name, workload, {}, { nodes, test: { steps: 3 } } as object);
}

export const apart = desks('apart', {});
export const sharingDraft = desks('sharing-draft', { SHARES_DRAFT: 'yes' });
export const openingAccount = desks('opening-account', { OPENS_ACCOUNT: 'yes' });
