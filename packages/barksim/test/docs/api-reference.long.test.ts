/** Generates a page in docs/reference/api for each entry point and checks its examples. `-u` updates the pages. */
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { workingDirectory } from '../../../../testing/test-kit.ts';
import { COUNTER } from '../support/counter-template.ts';
import { installPackages } from '../support/install-packages.ts';
import { findDeclaration, readExports, type Declaration, type Export } from './api-declarations.ts';
import { typeErrors } from '../support/type-errors.ts';

const PAGES = path.join(import.meta.dirname, '../../../../docs/reference/api');

const ENTRIES = await Promise.all(
  Object.entries(manifest.exports)
    // `barksim/prisma` is only preloaded and exports nothing.
    .filter(([subpath]) => subpath !== './prisma')
    .flatMap(([subpath, files]) => (typeof files === 'string' ? [] : [{ entry: `barksim${subpath.slice(1)}`, files }]))
    .map(async ({ entry, files }) => ({ entry, exports: await readExports(files) })),
);
const PUBLIC_NAMES = new Set(ENTRIES.flatMap(({ exports }) => exports.map(({ name }) => name)));

const block = (code: string): string => `\`\`\`ts\n${code.trim()}\n\`\`\``;
const cell = (text: string): string => text.replaceAll(/\s+/g, ' ').replaceAll('|', '\\|');
const codeCell = (code: string): string =>
  `\`\` ${cell(code.replaceAll(/\/\*.*?\*\/|;$/gs, '')).trim()} \`\``.replace(/^`` ([^`]*) ``$/, '`$1`');

/** Puts each parameter on its own line. It only breaks at commas followed by `name:`, to leave types intact. */
function withParametersOnLines(signature: string): string {
  return signature
    .replaceAll(/(?<=^[^(]*\(|, )(?=\w+\??: )/g, '\n  ')
    .replaceAll(' \n', '\n')
    .replace(/\)(?=: [^)]*$)/, ',\n)');
}

function table(heading: string, rows: readonly (readonly [code: string, description: string])[]): string[] {
  const lines = rows.map(([code, description]) => `| ${codeCell(code)} | ${cell(description)} |`);
  return rows.length === 0 ? [] : [[`| ${heading} | description |`, '|---|---|', ...lines].join('\n')];
}

function describe({
  name,
  code,
  description,
  members,
  examples,
  defaults = [],
}: Declaration & Partial<Export>): string[] {
  return [
    `### ${name}`,
    block(code.replaceAll(/^function .{112,}$/gm, withParametersOnLines)),
    description,
    defaults.length === 0 ? '' : `Defaults: ${defaults.map(codeCell).join(', ')}.`,
    ...table(
      'member',
      members.map((member) => [member.code, member.description]),
    ),
    ...examples.map((example) => `Example:\n\n${block(example)}`),
  ];
}

const TYPE_SUFFIXES =
  'Options|Settings|Details|Functions|Context|Limits|Failures?|Migration|Condition|Name|Report|Result';
const DOCUMENTED_TYPE = new RegExp(String.raw`\b(?:[A-Z]\w*)?(?:${TYPE_SUFFIXES})\b|\bScripted\w+`, 'g');

/** Returns the option and result types that declarations use but no entry point exports. */
function unexportedTypes(declarations: readonly Declaration[]): Declaration[] {
  const all = new Set(declarations);
  for (const { file, code } of all) {
    for (const [name] of code.matchAll(DOCUMENTED_TYPE)) {
      const found = PUBLIC_NAMES.has(name) ? undefined : findDeclaration(file, name);
      if (found !== undefined) all.add(found);
    }
  }
  return [...all].slice(declarations.length);
}

function describeEntry(entry: string, exports: readonly Export[]): string {
  const ofKind = (kind: Export['kind']): Export[] => exports.filter((each) => each.kind === kind);
  const isConstant = ({ code }: Export): boolean => code.startsWith('const');
  const sections = {
    Functions: ofKind('function').flatMap(describe),
    Classes: ofKind('value')
      .filter((each) => !isConstant(each))
      .flatMap(describe),
    Constants: table(
      'constant',
      ofKind('value')
        .filter(isConstant)
        .map(({ code, description }) => [code.slice('const '.length), description]),
    ),
    Types: [...ofKind('type'), ...unexportedTypes(exports)].flatMap(describe),
  };
  const paragraphs = [
    `# ${entry}`,
    'This page is generated from the doc comments. See also [the other entry points](../../README.md#api).',
    ...Object.entries(sections).flatMap(([title, texts]) => (texts.length === 0 ? [] : [`## ${title}`, ...texts])),
  ];
  return `${paragraphs.filter((text) => text !== '').join('\n\n')}\n`;
}

it.each(ENTRIES)('each function in $entry has a description and an example', ({ exports }) => {
  const functions = exports.filter((each) => each.kind === 'function');
  const incomplete = functions.filter(({ description, examples }) => description === '' || examples.length === 0);
  expect(incomplete.map(({ name }) => name)).toEqual([]);
});

it('the examples and the declarations have no type errors', () => {
  installPackages();
  const write = (file: string, text: string): void => fs.writeFileSync(path.join(workingDirectory(), file), text);
  // Examples that need a scenario import the one that `barksim init` creates.
  write('counter.sim.ts', COUNTER);
  for (const { entry, exports } of ENTRIES) {
    for (const { name, examples } of exports)
      for (const [i, example] of examples.entries()) write(`${path.basename(entry)}-${name}-${i}.ts`, example);
  }
  expect(typeErrors({ moduleDetection: 'force', skipLibCheck: false })).toBe('');
});

it.each(ENTRIES)('the page for $entry is up to date', async ({ entry, exports }) => {
  const page = `${path.basename(entry)}.md`;
  expect(fs.readFileSync(path.join(PAGES, '../../README.md'), 'utf8')).toContain(
    `[\`${entry}\`](reference/api/${page})`,
  );
  await expect(describeEntry(entry, exports)).toMatchFileSnapshot(path.join(PAGES, page));
});
