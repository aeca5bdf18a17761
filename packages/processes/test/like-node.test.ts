/**
 * Runs each `like-node/AREA/NAME.{mjs,cjs}` program in Node.js and in the simulation, and compares the output. The
 * output must not depend on timing, because every seed has to match Node.js.
 *
 * Each program runs in a copy of `like-node/`, which it's free to modify. Subfolders contain the files that programs
 * load. A `// node OPTIONS` line passes options to Node.js.
 */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { IS_LONG_RUN, sampled, sized } from '../../../testing/test-kit.ts';
import { testProcess } from './support/test-process.ts';
import { runPrograms, type ProgramRun } from './support/run-programs.ts';

const SUITE = path.join(import.meta.dirname, 'like-node');
const SEEDS = Array.from({ length: IS_LONG_RUN ? sized(2, 50) : 1 }, (_, seed) => String(seed));

const programs = fs
  .readdirSync(SUITE, { recursive: true, encoding: 'utf8' })
  .map((name) => name.replaceAll(path.sep, '/'))
  .filter((name) => /^[^/]+\/[^/]+\.[cm]js$/.test(name))
  .sort();

const directory = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-like-node-')));
afterAll(() => fs.rmSync(directory, { recursive: true }));

/** Copies the program's area into a new project and returns its path. */
function copyProject(program: string): string {
  const project = fs.mkdtempSync(path.join(directory, 'project-'));
  for (const name of ['show.mjs', path.dirname(program)])
    fs.cpSync(path.join(SUITE, name), path.join(project, name), { recursive: true });
  fs.writeFileSync(path.join(project, 'package.json'), '{}');
  fs.symlinkSync(path.resolve(SUITE, '../../node_modules'), path.join(project, 'node_modules'), 'junction');
  return project;
}

it.each(sampled(programs, 12))('%s prints the same output as Node.js', async (program) => {
  const cwd = copyProject(program);
  const file = path.join(cwd, program);
  const nodeOptions = /^\/\/ node (.*)$/m.exec(fs.readFileSync(file, 'utf8'))?.[1]!.split(' ') ?? [];
  // Simulate first, so that any change to the real files would show up in the Node.js run.
  const runs = [];
  for (const seed of SEEDS) runs.push(await runPrograms({ main: testProcess(file, { nodeOptions }) }, { seed }));
  const printedInNode = (folder: string): string =>
    execFileSync(process.execPath, ['--no-warnings', ...nodeOptions, path.join(folder, program)], {
      cwd: folder,
      encoding: 'utf8',
      timeout: 60_000,
    });
  const textOf = ({ output }: ProgramRun): string => `${output['main']!.join('\n')}\n`;
  let expected = printedInNode(cwd);
  // Retry once, because real threads and sockets occasionally run in an unusual order on a busy machine.
  if (expected !== textOf(runs[0]!)) expected = printedInNode(copyProject(program));
  for (const [seed, run] of runs.entries()) {
    expect(run.report.violations, `seed ${seed}`).toEqual([]);
    expect(textOf(run), `seed ${seed}`).toBe(expected);
  }
});
