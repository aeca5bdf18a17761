/** The mutants of Raft and BarkFS. Each is one edit to a compiled file in `barkfs-nodes`. */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { SourceMap } from 'node:module';
import { readJson } from '../saved-results.ts';
import { listEdits, type Edit } from './edits.ts';

/** Maps the id of each survivor that we have examined to the reason why it's harmless. */
export const HARMLESS_MUTANTS_FILE = new URL('../../golden/harmless-mutants.json', import.meta.url);

const COMPILED = new URL('../../../barkfs-nodes/dist/', import.meta.url);
const SOURCES = new URL('../../../barkfs-nodes/src/', import.meta.url);
const MAX_QUOTED_CHARACTERS = 90;

/** The files to mutate. Clients, operators and the validation of options are left out. */
const FILES = {
  raft: /^raft\/(?!operator\/|kv\/client|options)/,
  barkfs: /^barkfs\/(master|metadata|chunk-server)\//,
};
export const SYSTEMS = Object.keys(FILES) as System[];
export type System = keyof typeof FILES;

export interface Mutant {
  /** Eight hex digits. It only changes if the edited code changes or moves to another function. */
  readonly id: string;
  /** The place in the TypeScript source, such as `raft/roles.ts:23`. */
  readonly place: string;
  /** The code before and after the edit. */
  readonly change: string;
  /** The URL of the compiled file. */
  readonly url: string;
  readonly edit: Edit;
}

/** Returns all of a system's mutants, sorted by id, which makes any slice a random sample. */
export async function listMutants(system: System): Promise<Mutant[]> {
  const files = fs
    .readdirSync(SOURCES, { recursive: true, encoding: 'utf8' })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => file.endsWith('.ts') && FILES[system].test(file));
  const mutants = await Promise.all(files.map(mutantsOfFile));
  return mutants.flat().sort((left, right) => (left.id < right.id ? -1 : 1));
}

async function mutantsOfFile(file: string): Promise<Mutant[]> {
  const url = new URL(file.replace(/\.ts$/, '.js'), COMPILED);
  const code = fs.readFileSync(url, 'utf8');
  const sourceMap = new SourceMap(readJson(new URL(`${url.href}.map`)));
  const occurrences = new Map<string, number>();
  return (await listEdits(code)).map(({ scope, position, ...edit }) => {
    const before = code.slice(edit.start, edit.end);
    const key = [file, scope, oneLine(before), oneLine(edit.replacement)].join('\n');
    occurrences.set(key, (occurrences.get(key) ?? 0) + 1);
    const origin = sourceMap.findEntry(position.line - 1, position.column) as { originalLine: number };
    return {
      id: createHash('sha256')
        .update(`${key}\n${occurrences.get(key)}`)
        .digest('hex')
        .slice(0, 8),
      place: `${file}:${origin.originalLine + 1}`,
      change: `${quote(before)} → ${edit.replacement === ';' ? 'deleted' : quote(edit.replacement)}`,
      url: url.href,
      edit,
    };
  });
}

/** Drops comments and line breaks, so that rewording a comment doesn't change an id. */
const oneLine = (code: string): string => code.replaceAll(/(\s|\/\/.*)+/g, ' ');

function quote(code: string): string {
  const line = oneLine(code);
  return `\`${line.length > MAX_QUOTED_CHARACTERS ? `${line.slice(0, MAX_QUOTED_CHARACTERS)}…` : line}\``;
}
