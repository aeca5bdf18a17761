import { readdirSync, readFileSync } from 'node:fs';
import { SourceMap, type SourceMapping } from 'node:module';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { filesIn, SLOW, workingDirectory } from '../../../../testing/test-kit.ts';
import { spawnBarksim } from '../support/run-barksim.ts';

/** Returns the files that Node loads for a command, according to its V8 coverage report. */
async function listLoadedFiles(args: readonly string[]): Promise<string[]> {
  // `npx vitest` sets NODE_PATH, where the bundle would find an optional package.
  const { status } = await spawnBarksim(args, { env: { NODE_V8_COVERAGE: 'coverage', NODE_PATH: '' } });
  expect(status).toBe(0);
  const report = path.join(workingDirectory(), 'coverage', filesIn('coverage')[0]!);
  const { result } = JSON.parse(readFileSync(report, 'utf8')) as { result: readonly { url: string }[] };
  return result.flatMap(({ url }) => (url.startsWith('file:') ? path.basename(url) : []));
}

describe('the bundled command line', () => {
  it('loads at most 20 files for --help, none of them from the engine', async () => {
    const files = await listLoadedFiles(['--help']);
    expect(files).toContain('main.js');
    expect(files.length).toBeLessThanOrEqual(20);
    expect(files.filter((file) => /^(engine|authoring)-/.test(file))).toEqual([]);
  });

  it('loads at most 60 files for a run', SLOW, async () => {
    const files = await listLoadedFiles(['run', 'raft/steady']);
    expect(files).toContainEqual(expect.stringMatching(/^engine-/));
    expect(files.length).toBeLessThanOrEqual(60);
  });

  it("shows TypeScript sources in an internal error's stack trace", SLOW, async () => {
    const breakOutput = 'data:text/javascript,JSON.stringify=()=>{throw%20new%20Error("broken")}';
    const { status, stderr } = await spawnBarksim(['list', '--json'], {
      env: { NODE_OPTIONS: `--import=${breakOutput}` },
    });
    expect(status).toBe(3);
    expect(stderr).toMatch(/at Object\.execute \(.*packages\/barksim\/src\/commands\/list\/list\.ts:\d+:\d+\)/);
  });

  it('maps each `throw` in the engine to its source line, even though the build moves functions', () => {
    const bundle = new URL('../../bundle/', import.meta.url);
    const read = (file: string): string => readFileSync(new URL(file, bundle), 'utf8');
    const engine = readdirSync(bundle).find((file) => /^engine-.*\.js$/.test(file))!;
    const map = new SourceMap(JSON.parse(read(`${engine}.map`)));
    expect.hasAssertions();
    for (const [line, text] of read(engine).split('\n').entries()) {
      const column = text.indexOf('throw new ContractError');
      if (column < 0) continue;
      const { originalSource, originalLine } = map.findEntry(line, column) as SourceMapping;
      expect(read(originalSource).split('\n')[originalLine]).toContain('throw');
    }
  });
});
