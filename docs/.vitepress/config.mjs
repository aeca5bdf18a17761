/** Configures the documentation site. CONTRIBUTING.md explains how to build and publish it. */
import { slug } from 'github-slugger';
import { defineConfig } from 'vitepress';
import { demoCards, DEMOS, writeDemos } from './demos.mjs';
import { codeBlocks, homeImages, links, literalText } from './markdown.mjs';
import { BASE, readSidebar, renamePage, REPOSITORY } from './pages.mjs';

const sidebar = readSidebar();

export default defineConfig({
  title: 'barksim',
  description: 'Deterministic simulation testing for distributed systems.',
  base: BASE,
  // Without an icon, browsers request /favicon.ico, which is outside the site.
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  rewrites: renamePage,
  markdown: {
    anchor: { slugify: slug },
    // On GitHub, braces at the end of a line are ordinary text.
    attrs: { disable: true },
    config: (md) => void md.use(links).use(homeImages).use(literalText).use(codeBlocks).use(demoCards),
  },
  themeConfig: {
    nav: [
      { text: 'Get started', link: sidebar[0].items[0].link },
      { text: 'All docs', link: '/contents' },
      ...DEMOS.map(({ name, file }) => ({ text: name, link: `/${file}`, target: '_self' })),
    ],
    sidebar,
    outline: [2, 3],
    socialLinks: REPOSITORY ? [{ icon: 'github', link: REPOSITORY }] : [],
    search: {
      provider: 'local',
      options: {
        // Fuzzy matching would find "lock" for "clock".
        miniSearch: { searchOptions: { fuzzy: false, combineWith: 'AND' } },
        _render: (source, env, md) => md.render(source, { ...env, isForSearch: true }),
      },
    },
  },
  // The search index is large, but only loads when a visitor searches.
  vite: { build: { chunkSizeWarningLimit: 2_000 } },
  buildEnd: ({ outDir }) => writeDemos(outDir),
});
