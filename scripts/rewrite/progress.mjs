// @ts-check
/** Remembers which steps of an unfinished rewrite are complete, until somebody edits a file. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { scratchFile } from '../bootstrap/workspace.mjs';

/** The files that a rewrite may write. All others count as code. */
const OUTPUTS = /\/golden\/|\/failure\.json$|^docs\/|^README\.md$/;

export class Progress {
  /** @type {string[]} */
  complete = [];
  #root;
  #file;
  /** Hashed at the start, so that an edit during a rewrite makes the next one start over. */
  #code;

  /** @param {string} root a Git checkout */
  constructor(root) {
    this.#root = root;
    this.#file = scratchFile(root, 'rewrite/progress');
    this.#code = hashFiles(root, (file) => !OUTPUTS.test(file));
    const [stamp, ...steps] = fs.existsSync(this.#file) ? fs.readFileSync(this.#file, 'utf8').split('\n') : [];
    if (stamp === this.#stamp()) this.complete = steps;
  }

  /** Call this once no step is writing any more. */
  save() {
    fs.mkdirSync(path.dirname(this.#file), { recursive: true });
    fs.writeFileSync(this.#file, [this.#stamp(), ...this.complete].join('\n'));
  }

  clear() {
    fs.rmSync(this.#file, { force: true });
  }

  #stamp() {
    return `${this.#code} ${hashFiles(this.#root, (file) => OUTPUTS.test(file))}`;
  }
}

/** @type {(root: string, isWanted: (file: string) => boolean) => string} */
function hashFiles(root, isWanted) {
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  const files = execFileSync('git', args, { cwd: root, encoding: 'utf8' }).split('\0');
  const hash = createHash('sha256');
  for (const file of files.filter((each) => each !== '' && isWanted(each)).sort())
    hash.update(`${file} ${fs.lstatSync(path.join(root, file), { throwIfNoEntry: false })?.mtimeMs}\n`);
  return hash.digest('hex');
}
