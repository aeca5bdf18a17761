// @ts-check
/**
 * `npm run pack`: writes `barksim.tgz` for other projects to install. It goes into the repository root unless you pass
 * `-- --out FOLDER`.
 */
import path from 'node:path';
import { parseArgs } from 'node:util';
import { WORKSPACE_ROOT } from './bootstrap/workspace.mjs';
import { packPackages } from './packages/pack-packages.mjs';

try {
  const { out } = parseArgs({ options: { out: { type: 'string' } } }).values;
  const folder = path.resolve(out ?? WORKSPACE_ROOT);
  const [tarball] = await packPackages(['barksim'], folder);
  console.log(`Wrote ${tarball}\nTo use barksim in another project, run this in its folder:\n`);
  console.log(`  npm install --save-dev "${tarball}"`);
} catch (error) {
  const { code = '', message } = /** @type {NodeJS.ErrnoException} */ (error);
  const isUsage = code.startsWith('ERR_PARSE_ARGS');
  console.error(isUsage ? `${message}\nUsage: npm run pack [-- --out FOLDER]` : message);
  process.exitCode = isUsage ? 2 : 3;
}
