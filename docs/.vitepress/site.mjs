/** `npm run docs` builds the site. `--check` then checks it in a browser, and `--preview` serves it. */
import { parseArgs } from 'node:util';
import { build, serve } from 'vitepress';
import { DOCS } from './pages.mjs';

const { values } = parseArgs({ options: { check: { type: 'boolean' }, preview: { type: 'boolean' } } });

// VitePress looks for Vue in the working directory.
process.chdir(DOCS);
await build(DOCS);
if (values.check) await import('./check.mjs');
if (values.preview) await serve({ root: DOCS });
else console.log('The site is in docs/.vitepress/dist. To view it, run `npm run docs -- --preview`.');
