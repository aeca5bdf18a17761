// @ts-check
/**
 * `npm run pack`: writes `barksim.tgz`, which other projects install. `-- --out FOLDER` writes it to another folder than
 * the root of the repository.
 */
import path from 'node:path';
import { parseArgs } from 'node:util';
import { WORKSPACE_ROOT } from './bootstrap/workspace.mjs';
import { packPackages } from './packages/pack-packages.mjs';

try {
  const { out } = parseArgs({ options: { out: { type: 'string' } } }).values;
  // npm changes to the root folder, but paths are relative to the folder of the user.
  const folder = out === undefined ? WORKSPACE_ROOT : path.resolve(process.env.INIT_CWD ?? '.', out);
  const [tarball] = await packPackages(['barksim'], folder);
  console.log(`Wrote ${tarball}\nTo use barksim in another project, run this in its folder:\n`);
  console.log(`  npm install --save-dev "${tarball}"`);
} catch (error) {
  const { code = '', message } = /** @type {NodeJS.ErrnoException} */ (error);
  const isUsage = code.startsWith('ERR_PARSE_ARGS');
  console.error(isUsage ? `${message}\nUsage: npm run pack [-- --out FOLDER]` : message);
  process.exitCode = isUsage ? 2 : 3;
}
