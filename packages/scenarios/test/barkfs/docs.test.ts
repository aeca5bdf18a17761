import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { barkfsScenarios } from '../../src/barkfs/index.ts';
import * as propertyNames from '../../src/barkfs/properties/property-names.ts';

const PAGE = readFileSync(new URL('../../../../docs/reference/barkfs.md', import.meta.url), 'utf8');
const SOURCES = ['../../src/barkfs/', '../../../barkfs-nodes/src/barkfs/', '../../../authoring/src/rpc/'];

/** Returns the headings that comments cite, as in "docs/reference/barkfs.md, Leases, Clocks". */
function citedHeadings(source: string): string[] {
  const text = source.replaceAll(/\n *(\*|\/\/) /g, ' ');
  return [...text.matchAll(/docs\/reference\/barkfs\.md((?:, [A-Z][\w-]+(?: [a-z]+)*)+)/g)].flatMap(([, list]) =>
    list!.slice(2).split(', '),
  );
}

describe('docs/reference/barkfs.md', () => {
  it('has a row for every property', () => {
    const rows = Array.from(PAGE.matchAll(/^\| `(barkfs\/[\w-]+)` \|/gm), ([, property]) => property);
    expect(rows.toSorted()).toEqual(Object.values(propertyNames).toSorted());
  });

  it('shows every scenario beside a rule or property, with a file that exists', () => {
    const rows = [...PAGE.matchAll(/\| `([\w./-]+\.ts)` \| `([\w-]+)` \|$/gm)];
    const folders = [`${SOURCES[0]}properties/`, SOURCES[1], '../../../'];
    const exists = (file: string): boolean =>
      folders.some((folder) => existsSync(new URL(folder + file, import.meta.url)));
    expect(rows.map(([, file]) => file!).filter((file) => !exists(file))).toEqual([]);
    expect(new Set(rows.map((row) => `barkfs/${row[2]}`))).toEqual(new Set(barkfsScenarios.map(({ name }) => name)));
  });

  it('has every heading that comments cite', () => {
    const headings = Array.from(PAGE.matchAll(/^#+ (.+)$/gm), ([, heading]) => heading);
    const cited = SOURCES.flatMap((folder) => {
      const url = new URL(folder, import.meta.url);
      const files = readdirSync(url, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'));
      return files.flatMap((file) => citedHeadings(readFileSync(new URL(file, url), 'utf8')));
    });
    expect(cited.length).toBeGreaterThan(0);
    expect(headings).toEqual(expect.arrayContaining(cited));
  });
});
