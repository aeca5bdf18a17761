import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { workingDirectory } from '../../../../testing/test-kit.ts';

const MODULES = fileURLToPath(new URL('../../../../node_modules', import.meta.url));

/** Type-checks all files in the working directory and returns the errors. */
export function typeErrors(options: object = {}): string {
  const compilerOptions = {
    module: 'preserve',
    target: 'es2023',
    strict: true,
    noEmit: true,
    // `api-reference.long.test.ts` already checks barksim's declarations.
    skipLibCheck: true,
    allowImportingTsExtensions: true,
    types: ['node'],
    typeRoots: [path.join(MODULES, '@types')],
    ...options,
  };
  fs.writeFileSync(path.join(workingDirectory(), 'tsconfig.json'), JSON.stringify({ compilerOptions }));
  const compiler = path.join(MODULES, 'typescript/bin/tsc');
  return spawnSync(process.execPath, [compiler], { cwd: workingDirectory(), encoding: 'utf8' }).stdout;
}
