/** Checks the links between the pages of the repository, and the pages that comments cite. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { skipForMissing } from '../../testing/test-kit.ts';
import { WORKSPACE_ROOT } from '../bootstrap/workspace.mjs';

const REPOSITORY = 'https://github.com/barksim/barksim/blob/main/';

/** @type {(...args: string[]) => string} the output, which is empty without git or outside of a clone */
const git = (...args) => spawnSync('git', args, { cwd: WORKSPACE_ROOT, encoding: 'utf8' }).stdout ?? '';

/** @type {(...patterns: string[]) => string[]} */
const tracked = (...patterns) =>
  git('ls-files', '--cached', '--others', '--exclude-standard', ...patterns)
    .split('\n')
    .filter((file) => file !== '')
    .filter((file) => fs.existsSync(path.join(WORKSPACE_ROOT, file)));

/** @type {(file: string) => string} */
const read = (file) => fs.readFileSync(path.join(WORKSPACE_ROOT, file), 'utf8');

/** @type {(page: string) => string} */
const withoutCode = (page) => page.replaceAll(/^```.*?^```$/gms, '');

/**
 * Returns the anchors of a page's headings, as GitHub names them. It numbers repeated ones.
 *
 * @type {(page: string) => string[]}
 */
const anchorsOf = (page) =>
  Array.from(withoutCode(page).matchAll(/^#+ (.+)$/gm), ([, heading]) =>
    /** @type {string} */ (heading)
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  ).map((anchor, position, all) => {
    const repeats = all.slice(0, position).filter((other) => other === anchor).length;
    return repeats === 0 ? anchor : `${anchor}-${repeats}`;
  });

/**
 * Returns the links of a page that lead into this repository, relative to its root.
 *
 * @type {(file: string) => { target: string, anchor: string | undefined }[]}
 */
const linksOf = (file) =>
  Array.from(withoutCode(read(file)).matchAll(/\]\(([^)\s]+)\)/g), ([, link]) => /** @type {string} */ (link))
    .filter((link) => link.startsWith(REPOSITORY) || !link.includes('://'))
    .map((link) => {
      const [to, anchor] = /** @type {[string, string?]} */ (link.replace(REPOSITORY, '/').split('#'));
      const isAbsolute = to.startsWith('/');
      const target = to === '' ? file : path.posix.join(isAbsolute ? '.' : path.dirname(file), to);
      return { target, anchor };
    });

const pages = tracked('*.md');

beforeEach((context) => {
  if (pages.length === 0) skipForMissing(context, 'git', 'install it, and run the tests in a clone');
});

it.each(pages)('%s links to pages and headings that exist', (file) => {
  const broken = linksOf(file).filter(({ target, anchor }) => {
    if (!fs.existsSync(path.join(WORKSPACE_ROOT, target))) return true;
    return anchor !== undefined && !anchorsOf(read(target)).includes(anchor);
  });
  expect(broken).toEqual([]);
});

it('docs/README.md lists every page once, and the gallery lists its own', () => {
  const listedBelow = linksOf('docs/gallery/README.md')
    .map(({ target }) => target)
    .filter((file) => /^docs\/gallery\/(?!README).*\.md$/.test(file));
  const listed = [...linksOf('docs/README.md').map(({ target }) => target), ...new Set(listedBelow)];
  const expected = pages.filter(
    (file) => file.startsWith('docs/') && !['docs/README.md', 'docs/index.md'].includes(file),
  );
  expect(listed.toSorted()).toEqual(expected.toSorted());
});

it('comments and messages cite pages that exist', () => {
  const sources = tracked('*.ts', '*.mjs', '*.json', '*.yml').filter((file) => !file.endsWith('pages.test.mjs'));
  const cited = sources.flatMap((file) => Array.from(read(file).matchAll(/\bdocs\/[\w/-]+\.md\b/g), ([page]) => page));
  const missing = [...new Set(cited)].filter((page) => !fs.existsSync(path.join(WORKSPACE_ROOT, page)));
  expect(missing).toEqual([]);
});

it('no page or example installs barksim from npm, where it is not published', () => {
  const fromNpm = /\b(install|add|i)( +-[\w-]+)* +barksim(\s|$)|"barksim": "[*^~\d]/;
  expect([...pages, ...tracked('examples/*/package.json')].filter((file) => fromNpm.test(read(file)))).toEqual([]);
});

it('the architecture page shows every package, and what it imports', () => {
  const page = read('docs/internals/architecture.md');
  const arrows = [...page.matchAll(/^ {2}([\w &-]+) --> ([\w &-]+)$/gm)].flatMap(([, from = '', to = '']) =>
    from.split(' & ').flatMap((one) => to.split(' & ').map((other) => [one, other])),
  );
  /** @type {(name: string) => string[]} */
  const directlyBelow = (name) => arrows.flatMap(([from, to]) => (from === name ? [String(to)] : []));
  /** @type {(name: string) => string[]} */
  const below = (name) => directlyBelow(name).flatMap((next) => [next, ...below(next)]);
  for (const file of tracked(':(glob)packages/*/package.json')) {
    const name = path.basename(path.dirname(file));
    const { dependencies, devDependencies } = JSON.parse(read(file));
    const imported = Object.entries({ ...dependencies, ...devDependencies }).flatMap(([id, version]) =>
      String(version).startsWith('workspace:') ? [path.basename(id)] : [],
    );
    const importedBySource = imported.filter((id) => !(`@barksim/${id}` in (devDependencies ?? {})));
    expect(page).toContain(`| \`${name}\` |`);
    expect({ [name]: imported }).toEqual({ [name]: expect.arrayContaining(directlyBelow(name)) });
    expect({ [name]: below(name) }).toEqual({ [name]: expect.arrayContaining(importedBySource) });
  }
});
