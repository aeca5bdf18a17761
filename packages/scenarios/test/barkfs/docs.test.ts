import { existsSync, readdirSync, readFileSync } from 'node:fs';
import type { ClientOperation, Errno, FileOutcome } from '@barksim/barkfs-nodes/barkfs';
import { describe, expect, it } from 'vitest';
import { barkfsScenarios } from '../../src/barkfs/index.ts';
import * as propertyNames from '../../src/barkfs/properties/property-names.ts';

const PAGE = readFileSync(new URL('../../../../docs/reference/barkfs.md', import.meta.url), 'utf8');
const INTERNALS = readFileSync(new URL('../../../../docs/internals/barkfs.md', import.meta.url), 'utf8');
const SOURCES = ['../../src/barkfs/', '../../../barkfs-nodes/src/barkfs/', '../../../authoring/src/rpc/'];

/** Every operation, outcome and error. The type ensures that the list is complete. */
const SUBJECTS: Record<ClientOperation['f'] | Exclude<FileOutcome['outcome'], 'ok'> | Errno, 0> = {
  create: 0,
  mkdir: 0,
  delete: 0,
  rename: 0,
  'set-attributes': 0,
  truncate: 0,
  undelete: 0,
  snapshot: 0,
  list: 0,
  stat: 0,
  read: 0,
  write: 0,
  append: 0,
  failed: 0,
  unknown: 0,
  drain: 0,
  undrain: 0,
  'replace-master': 0,
  verify: 0,
  report: 0,
  'purge-orphans': 0,
  ENOENT: 0,
  EEXIST: 0,
  ENOTDIR: 0,
  EISDIR: 0,
  ENOTEMPTY: 0,
  E2BIG: 0,
  EBUSY: 0,
  ECANCELED: 0,
  EINVAL: 0,
  ENOSPC: 0,
  EIO: 0,
  EAGAIN: 0,
  ESTALE: 0,
};

/** Returns the headings that comments cite, as in "docs/internals/barkfs.md, Leases, Clocks". */
function citedHeadings(source: string): string[] {
  const text = source.replaceAll(/\n *(\*|\/\/) /g, ' ');
  return [...text.matchAll(/docs\/internals\/barkfs\.md((?:, [A-Z][\w-]+(?: [a-z]+)*)+)/g)].flatMap(([, list]) =>
    list!.slice(2).split(', '),
  );
}

describe('the BarkFS docs', () => {
  it('have a row for every property', () => {
    const rows = Array.from(PAGE.matchAll(/^\| `(barkfs\/[\w-]+)` \|/gm), ([, property]) => property);
    expect(rows.toSorted()).toEqual(Object.values(propertyNames).toSorted());
  });

  it('list a property for each guarantee, operation and error', () => {
    const section = PAGE.slice(PAGE.indexOf('## Guarantees'), PAGE.indexOf('The `consistency` option'));
    const rows = Array.from(section.matchAll(/^\| (`.*?) \|.*\| (.*) \|$/gm));
    const named = rows.flatMap(([, , checks]) => checks!.replaceAll('`', '').split(', '));
    expect(Object.values(propertyNames)).toEqual(expect.arrayContaining(named));
    const subjects = new Set(rows.flatMap(([, first]) => first!.replaceAll('`', '').split(', ')));
    expect(subjects).toEqual(new Set(Object.keys(SUBJECTS)));
  });

  it('link every scenario to a rule or property, and only refer to files that exist', () => {
    const rows = [...(PAGE + INTERNALS).matchAll(/\| `([\w./-]+\.ts)` \| `([\w-]+)` \|$/gm)];
    const folders = [`${SOURCES[0]}properties/`, SOURCES[1], '../../../'];
    const exists = (file: string): boolean =>
      folders.some((folder) => existsSync(new URL(folder + file, import.meta.url)));
    expect(rows.map(([, file]) => file!).filter((file) => !exists(file))).toEqual([]);
    expect(new Set(rows.map((row) => `barkfs/${row[2]}`))).toEqual(new Set(barkfsScenarios.map(({ name }) => name)));
  });

  it('have every heading that comments cite', () => {
    const headings = Array.from(INTERNALS.matchAll(/^#+ (.+)$/gm), ([, heading]) => heading);
    const cited = SOURCES.flatMap((folder) => {
      const url = new URL(folder, import.meta.url);
      const files = readdirSync(url, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'));
      return files.flatMap((file) => citedHeadings(readFileSync(new URL(file, url), 'utf8')));
    });
    expect(cited.length).toBeGreaterThan(0);
    expect(headings).toEqual(expect.arrayContaining(cited));
  });
});
