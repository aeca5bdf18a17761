import { attemptLater, show } from '../show.mjs';
import { base, json } from './support/servers.mjs';

await attemptLater(
  async () => (await fetch(base, { method: 'POST', body: 'abc', headers: { 'content-length': '3' } })).status,
);
show(await json('/gzip'));
const { host, ...sent } = (await json('/')).headers;
show(sent);
await attemptLater(() => fetch(base + '/away', { redirect: 'error' }));
show((await fetch(base + '/away', { redirect: 'manual' })).status);
show((await json('/away', { headers: { authorization: 'x' } })).headers.authorization);
async function* parts() {
  yield Buffer.from('a');
  yield Buffer.from('b');
}
const upload = await json('/', { method: 'POST', body: ReadableStream.from(parts()), duplex: 'half' });
show(upload.headers['transfer-encoding'], upload.body);
show((await fetch(base)).clone().url === base + '/');
await attemptLater(() => fetch('no url'));
await attemptLater(() => fetch(base, { signal: AbortSignal.abort() }));
process.exit(0);
