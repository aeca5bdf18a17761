/** The runs that visitors can step through. Each is a page from `barksim view`, with the simulator inside. */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { BASE, ROOT } from './pages.mjs';

export const DEMOS = [
  {
    name: 'Figure 8',
    title: 'Step through a Raft bug',
    summary: "Figure 8 of the Raft paper: a new leader overwrites an entry that's already committed.",
    file: 'demos/figure-8.html',
    args: ['raft/figure-8', '--bug', 'R1', '--only-harm'],
  },
  {
    name: 'BarkFS tour',
    title: 'Take the BarkFS tour',
    summary: 'A distributed file system keeps a file safe through a partition, a slow clock and a crash.',
    file: 'demos/barkfs-tour.html',
    args: ['barkfs/tour'],
  },
];

/** @param {string} siteFolder */
export function writeDemos(siteFolder) {
  fs.mkdirSync(path.join(siteFolder, 'demos'), { recursive: true });
  for (const { file, args } of DEMOS) {
    const command = ['packages/barksim/bundle/main.js', 'view', ...args, '--out', path.join(siteFolder, file)];
    // With this variable, the page shows its command as `npm run -s barksim -- ...`.
    execFileSync(process.execPath, command, { cwd: ROOT, env: { ...process.env, npm_lifecycle_event: 'barksim' } });
  }
}

/**
 * Links to the demos from the home page, below its first paragraph.
 *
 * @param {import('vitepress').MarkdownRenderer} md
 */
export function demoCards(md) {
  // VitePress's router doesn't know these pages. It leaves a link alone if the link has a target.
  const cards = DEMOS.map(
    ({ title, summary, file }) => `<a href="${BASE}${file}" target="_self"><strong>${title} →</strong> ${summary}</a>`,
  );
  md.core.ruler.push('demo-cards', ({ env, tokens, Token }) => {
    if (env.relativePath !== 'index.md') return;
    const block = new Token('html_block', '', 0);
    block.content = `<div class="demos">${cards.join('')}<p>Both run right here in your browser.</p></div>`;
    tokens.splice(tokens.findIndex(({ type }) => type === 'paragraph_close') + 1, 0, block);
  });
}
