import { attemptLater, show } from '../show.mjs';
import { base } from './support/servers.mjs';

const form = new FormData();
form.set('name', 'value');
form.set('file', new Blob(['content']), 'a.txt');
const response = await fetch(new Request(base, { method: 'PUT', body: form, headers: new Headers({ a: 'b' }) }));
show(response instanceof Response, response.headers instanceof Headers, response.type, fetch.name, fetch.length);
await attemptLater(async () => response.headers.set('a', 'b'));
const { headers, body } = await response.json();
const received = await new Response(body, { headers }).formData();
show(headers.a, received instanceof FormData, received.get('name'), await received.get('file').text());
show(await (await fetch(URL.createObjectURL(new Blob(['blob'])))).text());
const original = fetch;
globalThis.fetch = (url) => original(url + '/gzip');
show(await (await fetch(base)).json());
process.exit(0);
