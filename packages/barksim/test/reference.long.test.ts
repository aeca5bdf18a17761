/**
 * Generates docs/reference/cli.md from the help of the commands, and docs/reference/api.md from the type declarations.
 * The introductions of the pages are written by hand. `-u` updates the rest.
 */
import fs from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import manifest from '../package.json' with { type: 'json' };
import { barksim } from './support/spawn-barksim.ts';

async function help(...command: string[]): Promise<string> {
  const { status, stdout } = await barksim([...command, '--help'], { env: { COLUMNS: '100' } });
  expect(status).toBe(0);
  return stdout;
}

/** Returns a section for each command, with its help. */
async function describeCommands(): Promise<string> {
  const commands = Array.from((await help()).matchAll(/^ {2}barksim (\w+)(?: [<[].*?)? {2,}\S/gm), ([, name]) => name!);
  const sections = [];
  for (const command of commands) {
    // Every command has these two options.
    const text = (await help(command))
      .replaceAll(/^ +(?:-h, )?--(?:help|version) .*\n/gm, '')
      .replace(/^Options:\n$/m, '');
    sections.push(`## ${command}\n\n\`\`\`text\n${text.trimEnd()}\n\`\`\`\n`);
  }
  return sections.join('\n');
}

interface Declaration {
  readonly kind: string;
  readonly comment: string;
  readonly text: string;
}

const DECLARATION =
  /(?:^\/\*\*((?:(?!\*\/).)*)\*\/\n)?^(?:declare )?(function|const|class|interface|type) ([\w$]+)(.*?)(?=^[^\s}])/gms;
const IMPORT = /^import \{ (.*?) \} from "\.\/(.*?)\.js";$/gm;

/** Returns the declarations of a file in `types/`, by name. Names that it imports come from other files there. */
function declarationsOf(file: string): Map<string, Declaration> {
  const declarations = new Map<string, Declaration>();
  for (const [, names, chunk] of readTypes(file).matchAll(IMPORT)) {
    const imported = declarationsOf(chunk!);
    for (const name of names!.split(', ')) declarations.set(name, imported.get(name)!);
  }
  for (const [, comment = '', kind, name, text] of readTypes(file).matchAll(DECLARATION)) {
    const [paragraph] = comment.split('\n *\n') as [string];
    declarations.set(name!, { kind: kind!, comment: paragraph.replaceAll(/\s*\n \* ?/g, ' ').trim(), text: text! });
  }
  return declarations;
}

function readTypes(file: string): string {
  return fs.readFileSync(new URL(`../types/${file}.d.${file === 'jest' ? 'cts' : 'ts'}`, import.meta.url), 'utf8');
}

/** Returns the first sentence of the comment. Constants without a comment have their type instead. */
function describe({ kind, comment, text }: Declaration): string {
  if (comment === '' && kind === 'const') return `\`${text.slice(2, -2)}\``;
  return (/^.*?\.(?= [A-Z`]|$)/.exec(comment)?.[0] ?? comment).replaceAll('|', '\\|');
}

function fieldsOf({ kind, text }: Declaration): string {
  if (kind !== 'interface') return '';
  return Array.from(text.matchAll(/^ {2}(?:readonly )?(\w+)\??[:(<]/gm), ([, field]) => `\`${field}\``).join(', ');
}

function describeEntry(entry: string): string {
  const file = entry === '.' ? 'index' : entry.slice(2);
  const declarations = declarationsOf(file);
  const [, names] = /^export \{ (.*) \};/m.exec(readTypes(file)) as unknown as [string, string];
  const exported = names.split(', ').map((name) => {
    const declaration = declarations.get(name.replace('type ', ''))!;
    return { name: name.replace('type ', ''), isType: /interface|type/.test(declaration.kind), declaration };
  });
  const values = exported.filter(({ isType }) => !isType);
  const types = exported.filter(({ isType }) => isType);
  return [
    `## ${entry === '.' ? 'barksim' : `barksim/${file}`}\n`,
    '| function or value | description |\n|---|---|',
    ...values.map(({ name, declaration }) => `| \`${name}\` | ${describe(declaration)} |`),
    '\n| type | description | fields |\n|---|---|---|',
    ...types.map(({ name, declaration }) => `| \`${name}\` | ${describe(declaration)} | ${fieldsOf(declaration)} |`),
    '',
  ].join('\n');
}

/** Returns a section for each entry of the package, with its exports. */
function describeExports(): string {
  const entries = Object.keys(manifest.exports).filter((entry) => entry !== './package.json');
  return entries.map(describeEntry).join('\n');
}

it.each([
  ['docs/reference/cli.md', describeCommands],
  ['docs/reference/api.md', describeExports],
])('%s is up to date', async (page, describeSections) => {
  const file = fileURLToPath(new URL(`../../../${page}`, import.meta.url));
  const written = fs.readFileSync(file, 'utf8');
  const [introduction] = written.split(/^## /m) as [string];
  await expect(introduction + (await describeSections())).toMatchFileSnapshot(file);
});
