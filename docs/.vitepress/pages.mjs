/** Maps the repository's files to URLs, and reads the sidebar from the table of contents. */
import fs from 'node:fs';
import path from 'node:path';

export const DOCS = path.dirname(import.meta.dirname);
export const ROOT = path.dirname(DOCS);

const { DOCS_BASE = '', GITHUB_SERVER_URL, GITHUB_REPOSITORY, GITHUB_SHA = 'HEAD' } = process.env;

/** The path that the site is served from, with a slash at both ends. */
export const BASE = path.posix.join('/', DOCS_BASE, '/');

/** The repository's URL. Only a workflow knows it. */
export const REPOSITORY = GITHUB_SERVER_URL && GITHUB_REPOSITORY && `${GITHUB_SERVER_URL}/${GITHUB_REPOSITORY}`;

/**
 * Makes a README its folder's index page. The table of contents gets its own name, to leave room for the home page.
 *
 * @param {string} page relative to docs/
 */
export function renamePage(page) {
  return page === 'README.md' ? 'contents.md' : page.replace(/README\.md$/, 'index.md');
}

/**
 * @param {string} file relative to the repository's root
 * @returns {string | undefined} its page on the site, or else its URL in the repository, if that is known
 */
export function urlOf(file) {
  if (file === 'README.md') return '/';
  if (/^docs\/.*\.md$/.test(file)) return `/${renamePage(file.slice('docs/'.length))}`.replace(/\/index\.md$/, '/');
  return REPOSITORY ? `${REPOSITORY}/blob/${GITHUB_SHA}/${file}` : undefined;
}

/** Returns a group for each section of docs/README.md, with the pages that the section links to. */
export function readSidebar() {
  const [, ...sections] = fs.readFileSync(path.join(DOCS, 'README.md'), 'utf8').split(/^## /m);
  return sections.map((section, index) => ({
    text: section.split('\n')[0],
    collapsed: index > 0,
    items: Array.from(section.matchAll(/\[([^\]]+)\]\((\w[\w/-]*\.md)\)/g), ([, title, page]) => ({
      text: title.replaceAll('`', ''),
      link: /** @type {string} */ (urlOf(`docs/${page}`)),
    })),
  }));
}
