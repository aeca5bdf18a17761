import { defineScenario } from '@barksim/authoring';
import { nodeProcess, recordedRequests } from '@barksim/services';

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
export const waived = defineScenario({
  ...shop,
  name: 'waived',
  workload: recorded('flawed'),
  rules: {
    disable: ['POST /coupons/*', 'GET /gifts/*', 'POST /orders'].map((route) => `steps/succeed:${route}` as const),
  },
});
export const refused = defineScenario({ ...shop, name: 'refused', workload: recorded('refused') });
export const stored = defineScenario({
  ...shop,
  name: 'stored',
  nodes: { shop: nodeProcess('shop.mjs', { env: { FORMS: 'forms.log' } }) },
  workload: recorded('redirected'),
});

export const defineWithHost = (host: string) =>
  defineScenario({
    ...shop,
    name: 'other-host',
    workload: recordedRequests(`${RECORDINGS}/visits.har`, { baseUrl: `http://${host}` }),
  });
