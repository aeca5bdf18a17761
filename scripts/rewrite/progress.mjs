// @ts-check
/** Remembers which steps of an unfinished rewrite are complete, for as long as the code stays the same. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { scratchFile } from '../bootstrap/workspace.mjs';

/** The files that a rewrite writes, and that a maintainer edits to give up on a run. All others count as code. */
const OUTPUTS = /\/golden\/|\/failure\.json$|^docs\/|^README\.md$/;

export class Progress {
  #file;

  /** @param {string} root a Git checkout */
  constructor(root) {
    this.#file = scratchFile(root, `rewrite/complete-${hashCode(root)}`);
    fs.mkdirSync(path.dirname(this.#file), { recursive: true });
  }

  /** @param {string} step */
  has(step) {
    return fs.existsSync(this.#file) && fs.readFileSync(this.#file, 'utf8').split('\n').includes(step);
  }

  /** @param {string} step */
  add(step) {
    fs.appendFileSync(this.#file, `${step}\n`);
  }

  clear() {
    fs.rmSync(this.#file, { force: true });
  }
}

/**
 * Hashes modification times rather than contents, because switching to another branch and back replaces the outputs.
 *
 * @param {string} root
 */
function hashCode(root) {
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  const files = execFileSync('git', args, { cwd: root, encoding: 'utf8' }).split('\0');
  const hash = createHash('sha256');
  for (const file of files.filter((each) => each !== '' && !OUTPUTS.test(each)).sort())
    hash.update(`${file} ${fs.lstatSync(path.join(root, file), { throwIfNoEntry: false })?.mtimeMs}\n`);
  return hash.digest('hex').slice(0, 16);
}
