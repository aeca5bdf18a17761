/** Finds the parts of a 6.5840 (formerly 6.824) checkout, whose layout changes from year to year. */
import fs from 'node:fs';
import path from 'node:path';
import { ScenarioError } from '@barksim/sim-core';

/** Where Raft's folder may be, relative to the folder that the user names. It's `raft1` since 2025. */
const RAFT_FOLDERS = ['.', 'raft1', 'raft', 'src/raft1', 'src/raft'];

export interface LabCheckout {
  /** The absolute path of the folder with `go.mod`. */
  readonly root: string;
  /** The module's name, such as `6.5840`. */
  readonly module: string;
  /** The name of Raft's folder. */
  readonly raft: string;
  /** The module's Go files, except for tests. The keys are paths such as `raft/raft.go`. */
  readonly sources: ReadonlyMap<string, string>;
}

/** `folder` is the repository, its `src` folder or Raft's folder. Throws ScenarioError if it isn't part of a lab. */
export function readCheckout(folder: string): LabCheckout {
  const isLab = (raft: string): boolean =>
    ['raft.go', '../go.mod', '../labrpc'].every((name) => fs.existsSync(path.join(raft, name)));
  const found = RAFT_FOLDERS.map((name) => path.resolve(folder, name)).find(isLab);
  if (found === undefined)
    throw new ScenarioError(
      `cannot find a Raft lab in ${path.resolve(folder)}: expected a checkout from 2021 or later, with src/go.mod, ` +
        'src/labrpc, and src/raft/raft.go or src/raft1/raft.go',
    );
  const raft = fs.realpathSync(found);
  const root = path.dirname(raft);
  const sources = new Map(listSources(root, '').map((file) => [file, fs.readFileSync(path.join(root, file), 'utf8')]));
  const module = /^module\s+"?([^\s"]+)/m.exec(sources.get('go.mod')!)?.[1];
  if (module === undefined) throw new ScenarioError(`invalid ${path.join(root, 'go.mod')}: expected a module line`);
  return { root, module, raft: path.basename(raft), sources };
}

function listSources(root: string, folder: string): string[] {
  const entries = fs.readdirSync(path.join(root, folder), { withFileTypes: true });
  const files = entries.flatMap((entry) => {
    const file = path.posix.join(folder, entry.name);
    if (/^[._]|^node_modules$/.test(entry.name)) return [];
    if (entry.isDirectory()) return listSources(root, file);
    return /(?<!_test)\.go$|^go\.mod$/.test(entry.name) ? file : [];
  });
  return files.sort();
}

const METHOD = /^func\s*\(\w*\s*\*?Raft\)\s*(\w+)/gm;

/** Guesses the names of Raft's methods. A miss only changes labels and messages, and never a verdict. */
export function guessMethods({ raft, sources }: LabCheckout): string[] {
  const texts = [...sources].flatMap(([file, text]) => (path.posix.dirname(file) === raft ? [text] : []));
  return [...new Set(texts.flatMap((text) => Array.from(text.matchAll(METHOD), ([, name]) => name!)))];
}
