/** Reads the pages in docs/reference/api as text, so that it doesn't share the generator's mistakes. */
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';

function readFolder(relative: string): { name: string; text: string }[] {
  const folder = path.join(import.meta.dirname, relative);
  return fs.readdirSync(folder).map((name) => ({ name, text: fs.readFileSync(path.join(folder, name), 'utf8') }));
}

const findAll = (text: string, pattern: RegExp): string[] => Array.from(text.matchAll(pattern), (match) => match[1]!);

const DECLARED_TYPES = new Set(
  readFolder('../../types').flatMap(({ text }) => findAll(text, /^(?:declare )?(?:interface|type|class) (\w+)/gm)),
);

/** Returns an entry's signature and its members' signatures, without comments and strings. */
function codeOf(entry: string): string {
  const signatures = [...findAll(entry, /^### \w+\n\n```ts\n(.*?)```/gs), ...findAll(entry, /^\| (`.*?`) \|/gm)];
  return signatures.join('\n').replaceAll(/\/\*.*?\*\/|'.*?'|".*?"/gs, '');
}

/** Matches the type parameter list of a declaration or a method. */
const TYPE_PARAMETERS = /(?:(?:interface|type|class|function) \w+|[`:(] ?\w*\??)<(.*?)>(?=[ (\n])/g;
/** Matches a capitalized name, unless it names a field or the key of a mapped type. */
const TYPE_NAME = /\b([A-Z]\w*)\b(?!\??:| in )/g;

function typesIn(code: string): string[] {
  const parameters = findAll(code, TYPE_PARAMETERS).flatMap((list) => findAll(list, /(?:^|, )(?:const )?(\w+)/g));
  return findAll(code, TYPE_NAME).filter((name) => DECLARED_TYPES.has(name) && !parameters.includes(name));
}

it.each(readFolder('../../../../docs/reference/api'))(
  '$name has an entry or a link for each type it uses',
  ({ text }) => {
    const documented = new Set([...findAll(text, /^### (\w+)/gm), ...findAll(text, /^\[`(\w+)`\]/gm)]);
    const used = text.split(/^(?=##)/m).flatMap((entry) => typesIn(codeOf(entry)));
    expect(used).not.toEqual([]);
    expect([...new Set(used)].filter((name) => !documented.has(name))).toEqual([]);
  },
);
