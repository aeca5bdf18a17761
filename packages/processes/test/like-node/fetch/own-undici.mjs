import { attemptLater, show } from '../show.mjs';
import { base } from './support/servers.mjs';

const undici = await import('undici');
await attemptLater(() => fetch(base + '/never', { dispatcher: new undici.Agent({ headersTimeout: 1 }) }));
const agent = new undici.MockAgent();
agent.get('http://mocked').intercept({ path: '/' }).reply(200, 'from the mock');
undici.setGlobalDispatcher(agent);
show(undici.fetch === fetch, undici.Response === Response, await (await fetch('http://mocked/')).text());
process.exit(0);
