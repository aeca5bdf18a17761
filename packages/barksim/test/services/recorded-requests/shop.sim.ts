import { defineScenario } from '@barksim/authoring';
import { nodeProcess, recordedRequests, stub } from '@barksim/services';

const { RECORDINGS } = process.env;
const shop = { nodes: { shop: nodeProcess('shop.mjs') }, test: { env: { RECORDINGS } } };
const recorded = (name: string) =>
  recordedRequests(`${RECORDINGS}/${name}.har`, {
    baseUrl: 'http://shop',
    mails: 'http://shop/mails',
    openApi: '/openapi',
  });
const read = () => fetch('http://shop/mails');

export const healthy = defineScenario({ ...shop, name: 'healthy', workload: { ...recorded('visits'), read } });
export const flawed = defineScenario({ ...shop, name: 'flawed', workload: recorded('flawed') });
export const seeded = defineScenario({ ...shop, name: 'seeded', workload: recorded('seeded') });
export const prefixed = defineScenario({
  ...shop,
  name: 'prefixed',
  workload: recordedRequests(`${RECORDINGS}/prefixed.har`, { baseUrl: 'http://shop/install/' }),
});
export const redirected = defineScenario({ ...shop, name: 'redirected', workload: recorded('redirected') });
export const exclusive = defineScenario({ ...shop, name: 'exclusive', workload: recorded('exclusive') });
export const masked = defineScenario({ ...shop, name: 'masked', workload: recorded('masked') });
export const racy = defineScenario({
  ...shop,
  name: 'racy',
  nodes: { shop: nodeProcess('shop.mjs', { env: { RACE: '1' } }) },
  workload: recorded('visits'),
});
export const reading = defineScenario({ ...shop, name: 'reading', workload: recorded('reads') });
export const readOnly = defineScenario({
  ...shop,
  name: 'read-only',
  workload: recorded('reads'),
  rules: { disable: ['writes/succeed'] },
});
export const denied = defineScenario({
  ...shop,
  name: 'denied',
  workload: { read, order: () => fetch('http://shop/orders', { method: 'POST' }) },
});

const post = (path: string, init?: RequestInit) => fetch(`http://shop${path}`, { method: 'POST', ...init });
const afterLogin = (name: string, sendsToken: boolean) =>
  defineScenario({
    ...shop,
    name,
    workload: {
      async fill() {
        const login = await post('/login', { body: '{"email":"seeded@example.com"}' });
        const { token } = (await login.json()) as { token: string };
        await post('/cart', { headers: { authorization: `Bearer ${sendsToken ? token : ''}` } });
        await post('/orders');
      },
    },
  });
export const loggedIn = afterLogin('logged-in', true);
export const lockedOut = afterLogin('locked-out', false);

const readingNotes = (name: string, env: Record<string, string>) =>
  defineScenario({
    ...shop,
    name,
    nodes: { notes: nodeProcess('notes.mjs', { env }) },
    workload: { read: () => fetch('http://notes/notes') },
  });
export const incomplete = readingNotes('incomplete', { WRITES: '1' });
export const complete = readingNotes('complete', {});
export const stubbed = defineScenario({
  ...shop,
  name: 'stubbed',
  nodes: { ...shop.nodes, notes: stub('notes.mjs', { env: { WRITES: '1' } }) },
  workload: { read },
  finalCheck: async () => (await fetch('http://notes/notes')).ok,
});

export const defineWithHost = (host: string) =>
  defineScenario({
    ...shop,
    name: 'other-host',
    workload: recordedRequests(`${RECORDINGS}/visits.har`, { baseUrl: `http://${host}` }),
  });
