/** Uses Prisma's WebAssembly engine to turn a schema into the SQL that `prisma db push` would run. */
import { spawnSync } from 'node:child_process';
import { createRequire } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import { ScenarioError } from '@barksim/sim-core';

/** The engine package, which the user's project must install. It supports PostgreSQL and SQLite. */
export const SCHEMA_ENGINE = '@prisma/schema-engine-wasm';

/** Returns the SQL for `files`, relative to `base`. Throws ScenarioError if the engine is missing or rejects them. */
export function translateSchema(base: string, files: readonly string[]): string {
  // The engine is asynchronous, so it runs in a child process.
  const program = fileURLToPath(new URL('../../dist/prisma/main.js', import.meta.url));
  const { status, stdout, stderr } = spawnSync(process.execPath, [program, findEngine(base, files[0]!), ...files], {
    cwd: base,
    env: { ...process.env, NODE_OPTIONS: '' },
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  if (status === 0) return stdout;
  throw new ScenarioError(`cannot create tables from ${files.join(', ')}:\n${stripVTControlCharacters(stderr).trim()}`);
}

/** Returns the path of the engine's `package.json`, relative to `base`. */
export function findEngineManifest(base: string, file: string): string {
  return path.relative(base, path.join(findEngine(base, file), '../package.json'));
}

function findEngine(base: string, file: string): string {
  try {
    return createRequire(path.resolve(base, file)).resolve(`${SCHEMA_ENGINE}/schema_engine_bg`);
  } catch {
    throw new ScenarioError(
      `${file} needs the package ${SCHEMA_ENGINE}: install it, or use your migrations folder instead`,
    );
  }
}
