// @ts-check
/** Finds code-server, which runs VS Code in a browser. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';

/** Where `npm run install-test-tools` installs code-server. */
export const CODE_SERVER_PREFIX = path.join(os.homedir(), '.cache', 'barksim-tests', 'code-server');

/** @returns {string | undefined} the folder with the program */
export function findCodeServer() {
  const folders = [path.join(CODE_SERVER_PREFIX, 'bin'), ...(process.env.PATH ?? '').split(path.delimiter)];
  return folders.find((folder) => fs.existsSync(path.join(folder, 'code-server')));
}
