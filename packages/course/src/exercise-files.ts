/**
 * Reads exercise files. A file can borrow code from the solution to another exercise:
 *
 * | line | expands to |
 * |---|---|
 * | `//< file-system/client.ts` | the whole file |
 * | `//< replicated-log/log.ts: Part, termAt` | these declarations or handlers, with their doc comments |
 */
// oxlint-disable-next-line eslint/no-restricted-imports -- the command reads the files, outside of any simulation
import fs from 'node:fs';
import { withoutHoles } from './holes.ts';

const EXERCISES = new URL('../exercises/', import.meta.url);
const BORROWED = /^( *)\/\/< ([^\s:]+)(?:: (.*))?\n/gm;

/** Reads one of an exercise's files and expands its `//<` lines, which include code from other exercises. */
export function readExerciseFile({ name }: { readonly name: string }, file: string): string {
  return read(`${name}/${file}`);
}

/** Lists an exercise's source files: the one that the learner edits, the scenario, and any provided code. */
export function exercisePrograms({ name }: { readonly name: string }): string[] {
  return fs.readdirSync(new URL(`${name}/`, EXERCISES)).filter((file) => file.endsWith('.ts'));
}

function read(file: string): string {
  const text = fs.readFileSync(new URL(file, EXERCISES), 'utf8');
  return text.replace(BORROWED, (_line, indent: string, source: string, names: string | undefined) => {
    const solution = withoutHoles(read(source));
    if (names === undefined) return solution;
    const blocks = names.split(', ').map((name) => findBlock(solution, name, source));
    // Separate top-level declarations with a blank line, but not handlers.
    return blocks.join(indent === '' ? '\n' : '').replace(/^(?=.)/gm, indent);
  });
}

/** Extracts the declaration or object member called `name`, with its indentation removed. */
function findBlock(text: string, name: string, file: string): string {
  const comment = String.raw`(?:/\*\*(?:(?!\*/)[^])*\*/\n)?`;
  const declaration = String.raw`${comment}(?:export )?(?:const|function|interface|type) ${name}\b`;
  const member = String.raw`${name}(?=[(:].*\{\n)`;
  // The block extends over all further-indented lines and the closing brace.
  const block = String.raw`^(?:${declaration}|( +)${member}).*\n(?:\1 .*\n)*(?:\1\}.*\n)?`;
  const [found, indent = ''] = new RegExp(block, 'm').exec(text) ?? [];
  if (found === undefined) throw new Error(`cannot borrow ${name}: ${file} does not declare it`);
  return found.replace(new RegExp(`^${indent}`, 'gm'), '');
}
