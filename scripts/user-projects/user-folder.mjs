// @ts-check
/** A temporary folder in which a user types commands. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { runChild } from '../bootstrap/child.mjs';

export class UserFolder {
  path = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-user-'));
  /** @type {NodeJS.ProcessEnv} */
  #env;
  #title;

  /**
   * @param {string} title is printed before each command
   * @param {readonly string[]} programFolders come first in `PATH`
   */
  constructor(title, programFolders) {
    this.#title = title;
    // npm sets these variables for its scripts. They would make other calls install into this repository.
    const inherited = Object.entries(process.env).filter(
      ([name]) => !/^npm_(config_(local_prefix|user_agent|loglevel)|command|lifecycle_event)$/.test(name),
    );
    const PATH = [...programFolders, process.env.PATH].join(path.delimiter);
    this.#env = { ...Object.fromEntries(inherited), PATH, NO_COLOR: '1', npm_config_audit: 'false' };
  }

  /**
   * @param {string} line
   * @param {number} [expected] exit status
   * @returns {Promise<string>} the output
   */
  async run(line, expected = 0) {
    console.log(`${this.#title}: ${line.length > 100 ? `${line.slice(0, 100)}…` : line}`);
    const { status, output } = await runChild(line, [], {
      cwd: this.path,
      env: this.#env,
      shell: true,
      output: 'keep',
    });
    if (status !== expected) throw new Error(`${output}\n${line}: status ${status}, expected ${expected}`);
    return output;
  }

  /** @param {Record<string, string>} files contents by path */
  write(files) {
    for (const [file, text] of Object.entries(files)) {
      fs.mkdirSync(path.dirname(path.join(this.path, file)), { recursive: true });
      fs.writeFileSync(path.join(this.path, file), text);
    }
  }

  /** @param {string} file */
  read(file) {
    return fs.readFileSync(path.join(this.path, file), 'utf8');
  }

  remove() {
    fs.rmSync(this.path, { recursive: true });
  }
}
