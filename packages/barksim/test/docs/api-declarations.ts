/** Reads an entry point's exports: declarations and doc comments from `types/`, default arguments from `bundle/`. */
import fs from 'node:fs';
import { parseSync } from 'rolldown/utils';

export interface Documented {
  /** The source, without its doc comment. */
  readonly code: string;
  /** The doc comment, without its examples. */
  readonly description: string;
  readonly examples: readonly string[];
}

export interface Declaration extends Documented {
  readonly name: string;
  /** Tells apart declarations that have the same name. */
  readonly id: string;
  /** The file in `types/`. */
  readonly file: string;
  /** The members of an interface or class. If there are any, `code` stops before them. */
  readonly members: readonly Documented[];
  /** The local names of the types and constants that the declaration mentions. */
  readonly mentions: readonly string[];
}

interface TypesFile {
  /** Declarations by local name. Overloads share one entry. */
  readonly declarations: Map<string, Declaration>;
  readonly imports: Map<string, { readonly file: string; readonly name: string }>;
  /** Maps exported names to local names. */
  readonly exports: Map<string, string>;
}

const files = new Map<string, TypesFile>();

function readTypes(file: string): TypesFile {
  if (!files.has(file)) files.set(file, parseTypes(file));
  return files.get(file)!;
}

function parseTypes(file: string): TypesFile {
  const text = fs.readFileSync(new URL(`../../types/${file}`, import.meta.url), 'utf8');
  const { program, comments } = parseSync('types.d.ts', text);
  const documented = (start: number, end: number): Documented => {
    const comment = comments.findLast((each) => each.end <= start);
    const isDoc = comment?.value.startsWith('*') === true && text.slice(comment.end, start).trim() === '';
    const parts = (isDoc ? comment.value : '').replaceAll(/^ *\* ?/gm, '').split('@example');
    const [description = '', ...examples] = parts.map((part) => part.trim());
    // The bundler appends `$1` to a name that two modules use.
    return {
      code: text.slice(start, end).replaceAll(/^(?:export |declare )+|\breadonly (?=\w+\??:)|\$\d+/g, ''),
      description,
      examples,
    };
  };
  const parsed: TypesFile = { declarations: new Map(), imports: new Map(), exports: new Map() };
  for (const statement of program.body as any[]) {
    const node = statement.declaration ?? statement;
    if (node.type === 'ImportDeclaration') {
      const from = node.source.value.replace(/^\.\/(.*)\.js$/, '$1.d.ts');
      if (from === node.source.value) continue;
      for (const { local, imported } of node.specifiers)
        parsed.imports.set(local.name, { file: from, name: imported.name });
    } else if (node.type === 'ExportNamedDeclaration') {
      for (const { local, exported } of node.specifiers) parsed.exports.set(exported.name, local.name);
    } else {
      const { name } = node.id ?? node.declarations[0].id;
      const members = (node.body?.body ?? []).filter(({ key }: any) => key?.type !== 'PrivateIdentifier');
      if (node !== statement) parsed.exports.set(name, name);
      const own = documented(statement.start, members.length > 0 ? node.body.start : node.end);
      const overloaded = parsed.declarations.get(name);
      parsed.declarations.set(name, {
        ...(overloaded === undefined ? own : { ...overloaded, code: `${overloaded.code}\n${own.code}` }),
        name: name.replace(/\$\d+/, ''),
        id: `${file} ${name}`,
        file,
        members: members.map(({ start, end }: any) => documented(start, end)),
        mentions: [...(overloaded?.mentions ?? []), ...mentionsIn(node)],
      });
    }
  }
  return parsed;
}

/** Returns the names that a syntax tree refers to, except for its own type parameters. */
function mentionsIn(tree: object): string[] {
  const names = new Set<string>();
  const parameters = new Set<string>();
  const visit = (node: any): void => {
    if (typeof node !== 'object' || node === null) return;
    if (node.type === 'TSTypeParameter') parameters.add(node.name.name);
    const { name } = node.typeName ?? node.exprName ?? node.superClass ?? node.expression ?? {};
    if (name !== undefined) names.add(name);
    for (const child of Object.values(node)) visit(child);
  };
  visit(tree);
  return [...names].filter((name) => !parameters.has(name));
}

/** Resolves a local name in `file` to its declaration, following imports. */
export function findDeclaration(file: string, name: string): Declaration | undefined {
  const { declarations, imports } = readTypes(file);
  const source = imports.get(name);
  if (source === undefined) return declarations.get(name);
  return findDeclaration(source.file, readTypes(source.file).exports.get(source.name)!);
}

export interface Export extends Declaration {
  readonly kind: 'function' | 'value' | 'type';
  /** Default arguments such as `initial = null`, which type declarations leave out. */
  readonly defaults: readonly string[];
}

/** Returns an entry point's exports, given its `types` and `default` paths from package.json. */
export async function readExports({ types, default: code }: Readonly<Record<string, string>>): Promise<Export[]> {
  const file = types!.replace('./types/', '');
  const values = await import(new URL(`../../${code}`, import.meta.url).href);
  const sorted = [...readTypes(file).exports].sort(([left], [right]) => (left < right ? -1 : 1));
  return sorted.map(([name, local]): Export => {
    const declaration = { ...findDeclaration(file, local)!, name, defaults: [] };
    if (!(name in values)) return { ...declaration, kind: 'type' };
    if (typeof values[name] !== 'function' || declaration.code.startsWith('class'))
      return { ...declaration, kind: 'value' };
    const defaults = declaration.code.startsWith('function') ? defaultsOf(String(values[name])) : [];
    return { ...declaration, kind: 'function', defaults };
  });
}

function defaultsOf(source: string): string[] {
  const [{ params }] = parseSync('function.js', source).program.body as any[];
  const inPattern = (pattern: any): string[] => {
    if (pattern.type === 'ObjectPattern')
      return pattern.properties.flatMap(({ value }: any) => (value ? inPattern(value) : []));
    if (pattern.type !== 'AssignmentPattern') return [];
    if (pattern.left.type === 'ObjectPattern') return inPattern(pattern.left);
    const text = source.slice(pattern.start, pattern.end).replaceAll(/\/\*.*?\*\/ |\$\d+/g, '');
    // That's how the bundler writes it.
    return [text.replace('1e400', 'Infinity')];
  };
  return params.flatMap(inPattern).filter((text: string) => !text.endsWith('= {}'));
}
