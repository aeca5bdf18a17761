/** Generates a page in docs/reference/api for each entry point and checks its examples. `-u` updates the pages. */
import fs from 'node:fs';
import path from 'node:path';
import { format } from 'oxfmt';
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

const block = (code: string): string => `\`\`\`ts\n${code.trim()}\n\`\`\``;
const cell = (text: string): string => text.replaceAll(/\s+/g, ' ').replaceAll('|', '\\|');
const codeCell = (code: string): string =>
  `\`\` ${cell(code.replaceAll(/\/\*.*?\*\/|;$/gs, '')).trim()} \`\``.replace(/^`` ([^`]*) ``$/, '`$1`');

/** Formats a declaration, which the bundler may have put on one line. One that lacks its body is left as it is. */
async function formatted(code: string): Promise<string> {
  const withCommentLines = code.replaceAll(/\s*(\/\*\*.*?\*\/)\s*/gs, '\n$1\n');
  const result = await format('api.d.ts', withCommentLines, { printWidth: 116, singleQuote: true });
  return result.errors.length === 0 ? result.code : code;
}

function table(heading: string, rows: readonly (readonly [code: string, description: string])[]): string[] {
  const lines = rows.map(([code, description]) => `| ${codeCell(code)} | ${cell(description)} |`);
  return rows.length === 0 ? [] : [[`| ${heading} | description |`, '|---|---|', ...lines].join('\n')];
}

async function describe({
  name,
  code,
  description,
  members,
  examples,
  defaults = [],
}: Declaration & Partial<Export>): Promise<string[]> {
  return [
    `### ${name}`,
    block(await formatted(code)),
    description,
    defaults.length === 0 ? '' : `Defaults: ${defaults.map(codeCell).join(', ')}.`,
    ...table(
      'member',
      members.map((member) => [member.code, member.description]),
    ),
    ...examples.map((example) => `Example:\n\n${block(example)}`),
  ];
}

const INTERNAL = "Its members are internal, so don't rely on them.";

/** Types whose entry has a note instead of members. Their members would bring the whole engine into the reference. */
const OPAQUE_TYPES = new Map([
  ...[
    'BatchRunner',
    'BatchTask',
    'Checker',
    'EndRule',
    'ExtendingProgram',
    'Extension',
    'FaultDefinition',
    'Learning',
    'NodeKind',
    'ProcessCluster',
    'ProcessState',
    'RaftCore',
    'RaftMessage',
    'RaftState',
    'RaftTimer',
    'WorldSpec',
  ].map((name) => [name, INTERNAL] as const),
  ['RaftRules', "Its members are the functions in `correctRaftRules`, in barksim's source."],
  ['Histogram', 'It comes from prom-client.'],
  ['Registry', 'It comes from prom-client.'],
]);

function withoutInternals(declaration: Declaration): Declaration {
  const { name, code, description } = declaration;
  const note = OPAQUE_TYPES.get(name);
  if (note === undefined) return declaration;
  const opaque = { code: `${code.split(' ')[0]} ${name}`, description: `${description}\n\n${note}`.trim() };
  return { ...declaration, ...opaque, members: [], mentions: [] };
}

const mentionedBy = ({ file, mentions }: Declaration): Declaration[] =>
  mentions.flatMap((name) => findDeclaration(file, name) ?? []);

interface Page {
  readonly entry: string;
  readonly file: string;
  readonly functions: readonly Declaration[];
  readonly classes: readonly Declaration[];
  readonly constants: readonly Declaration[];
  readonly types: readonly Declaration[];
}

/** Puts each export on its entry point's page, and each other type on the first page that mentions it. */
function planPages(): Page[] {
  const placed = new Set(ENTRIES.flatMap(({ exports }) => exports.map(({ id }) => id)));
  return ENTRIES.map(({ entry, exports }) => {
    const all: Declaration[] = [...exports];
    for (const declaration of all) {
      for (const mentioned of mentionedBy(declaration)) {
        if (!placed.has(mentioned.id)) all.push(withoutInternals(mentioned));
        placed.add(mentioned.id);
      }
    }
    const unexported = all.slice(exports.length).sort((left, right) => left.name.localeCompare(right.name, 'en'));
    const ofKind = (kind: Export['kind']): Export[] => exports.filter((each) => each.kind === kind);
    return {
      entry,
      file: `${path.basename(entry)}.md`,
      functions: ofKind('function'),
      classes: ofKind('value').filter(({ code }) => !code.startsWith('const')),
      constants: ofKind('value').filter(({ code }) => code.startsWith('const')),
      types: [...ofKind('type'), ...unexported],
    };
  });
}

const PLANNED_PAGES = planPages();

const headingsOf = ({ functions, classes, types }: Page): Declaration[] => [...functions, ...classes, ...types];
const declarationsOf = (page: Page): Declaration[] => [...headingsOf(page), ...page.constants];
const pageHas = (page: Page, { id }: Declaration): boolean => declarationsOf(page).some((each) => each.id === id);

function linkTo(declaration: Declaration): string {
  const page = PLANNED_PAGES.find((each) => pageHas(each, declaration))!;
  const slug = declaration.name.toLowerCase();
  // Headings that only differ in case get numbered anchors.
  const namesakes = headingsOf(page).filter(({ name }) => name.toLowerCase() === slug);
  const position = namesakes.findIndex(({ id }) => id === declaration.id);
  const anchor = position < 0 ? 'constants' : `${slug}${position === 0 ? '' : `-${position}`}`;
  return `[\`${declaration.name}\`](${page.file}#${anchor})`;
}

const describeAll = async (all: readonly Declaration[]): Promise<string[]> =>
  (await Promise.all(all.map(describe))).flat();

async function describePage(page: Page): Promise<string> {
  const mentioned = declarationsOf(page).flatMap(mentionedBy);
  const links = new Set(mentioned.filter((each) => !pageHas(page, each)).map(linkTo));
  const sections = {
    Functions: await describeAll(page.functions),
    Classes: await describeAll(page.classes),
    Constants: table(
      'constant',
      page.constants.map(({ code, description }) => [code.slice('const '.length), description]),
    ),
    Types: await describeAll(page.types),
    'Types on other pages': links.size === 0 ? [] : [[...links].sort().join(',\n')],
  };
  const paragraphs = [
    `# ${page.entry}`,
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

it.each(PLANNED_PAGES)('the page for $entry is up to date', async (page) => {
  expect(fs.readFileSync(path.join(PAGES, '../../README.md'), 'utf8')).toContain(
    `[\`${page.entry}\`](reference/api/${page.file})`,
  );
  await expect(await describePage(page)).toMatchFileSnapshot(path.join(PAGES, page.file));
});
