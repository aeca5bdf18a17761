import { show } from '../show.mjs';
import one from 'data:text/javascript,export default 1';

const base64 = btoa(
  `export { sep } from 'node:path'; export const keys = Object.keys(import.meta).includes('dirname');`,
);
const { sep, keys } = await import(`data:text/javascript;base64,${base64}`);
show(one, sep.length, keys);
show((await import('data:application/json,{"a":2}', { with: { type: 'json' } })).default);
for (const url of ['data:text/plain,a', 'ftp://example.com/a.js']) await import(url).catch(({ code }) => show(code));
