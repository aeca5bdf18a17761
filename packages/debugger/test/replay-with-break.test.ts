import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { runSeed } from '@barksim/sim-core';
import { beforeAll, describe, expect, it } from 'vitest';
import { SLOW } from '../../../testing/test-kit.ts';
import { replayWithBreak } from '../src/index.ts';
import { buildFolder, compile } from './support/compile.ts';
import { relayScenario } from './support/relay-scenario.ts';

const scenario = relayScenario(25);
const here = (file: string): string => fileURLToPath(new URL(file, import.meta.url));

interface Observation {
  readonly stopped: { readonly name: string; readonly source: string };
  readonly status: number;
  readonly output: string;
}

describe('replayWithBreak', () => {
  const folder = buildFolder('break');

  beforeAll(() => compile([here('support/relay-scenario.ts')], folder));

  /** Attaches a debugger and runs to the first stop. */
  async function breakAt(event: number, userFile = 'relay-scenario.js'): Promise<Observation> {
    const program = join(folder, `break-at-${event}.mjs`);
    const debuggerUrl = pathToFileURL(here('../dist/index.js')).href;
    writeFileSync(
      program,
      `import { replayWithBreak } from '${debuggerUrl}';
       import { relayScenario } from './relay-scenario.js';
       const target = { scenario: relayScenario(25), seed: '7' };
       const isUserCode = (url) => url.endsWith('${userFile}');
       console.log(JSON.stringify(replayWithBreak({ target, breakAt: ${event}, isUserCode, announce: console.log })));`,
    );
    const options = ['--experimental-websocket', '--no-warnings', here('support/inspector-front-end.mjs'), program];
    const { stdout } = await promisify(execFile)(process.execPath, options);
    return JSON.parse(stdout) as Observation;
  }

  it("waits for a debugger and stops in the handler's TypeScript source", SLOW, async () => {
    const { stopped, status, output } = await breakAt(13);
    expect(stopped).toMatchObject({ name: 'onMessage', source: expect.stringMatching(/support\/relay-scenario\.ts$/) });
    expect(output).toMatch(/^Stopping in event 13, on n3, at [\d.]+s\.$/m);
    expect(output).toMatch(
      /^Waiting for a debugger at ws:\/\/127\.0\.0\.1:\d+\/\S+\. Open chrome:\/\/inspect, or attach from an editor\.$/m,
    );
    expect(status).toBe(0);
  });

  it('stops in the handler if there is no user code', SLOW, async () => {
    expect((await breakAt(13, 'other.js')).stopped.name).toBe('onMessage');
  });

  it('skips to the next event that runs code, and says so', SLOW, async () => {
    const { stopped, output } = await breakAt(10);
    expect(stopped.source).toMatch(/relay-scenario\.ts$/);
    expect(output).toMatch(/^Event 10 runs none of your code\.\nStopping in event 13, /m);
  });

  it('produces the same result as an uninterrupted run', SLOW, async () => {
    const { stopped, output } = await breakAt(102);
    const { events, fingerprint } = runSeed(scenario, '7');
    expect(stopped.name).toBe('start');
    expect(JSON.parse(output.trim().split('\n').at(-1)!)).toEqual({ events, fingerprint, stoppedIn: 102 });
  });
});

describe('replayWithBreak at an invalid event', () => {
  it.each([0, 264, 1.5])('throws immediately for %s', (breakAt) => {
    const options = { target: { scenario, seed: '7' }, breakAt, isUserCode: () => true, announce: () => {} };
    expect(() => replayWithBreak(options)).toThrow(`invalid event ${breakAt}: expected an integer from 1 to 263`);
  });
});
