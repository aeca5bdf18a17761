import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { runSeed } from '@barksim/sim-core';
import { beforeAll, describe, expect, it } from 'vitest';
import { replayWithBreak } from '../src/index.ts';
import { buildFolder, compile } from './support/compile.ts';
import { relayScenario } from './support/relay-scenario.ts';

const scenario = relayScenario(25);
const here = (file: string): string => fileURLToPath(new URL(file, import.meta.url));

interface Observation {
  readonly stopped: { readonly name: string; readonly source: string };
  readonly frame: { readonly name: string; readonly source: string };
  readonly status: number;
  readonly output: string;
}

describe('replayWithBreak', () => {
  const folder = buildFolder('break');

  beforeAll(() => compile([here('support/relay-scenario.ts')], folder));

  /** Attaches a debugger, runs to the break, and then steps into functions until the source file has this name. */
  async function breakAt(event: number, source: string, mode: 'brk' | 'wait' = 'brk'): Promise<Observation> {
    const program = join(folder, `break-at-${event}-${mode}.mjs`);
    const debuggerUrl = pathToFileURL(here('../dist/index.js')).href;
    writeFileSync(
      program,
      `import { replayWithBreak } from '${debuggerUrl}';
       import { relayScenario } from './relay-scenario.js';
       const report = replayWithBreak({ target: { scenario: relayScenario(25), seed: '7' }, breakAt: ${event}, announce: console.log, port: 0 });
       console.log(JSON.stringify(report));`,
    );
    const options = [
      '--experimental-websocket',
      '--no-warnings',
      here('support/inspector-front-end.mjs'),
      mode,
      program,
      source,
    ];
    const { stdout } = await promisify(execFile)(process.execPath, options);
    return JSON.parse(stdout) as Observation;
  }

  it('stops before the handler; "step into" leads to its TypeScript source', async () => {
    const { stopped, frame, status, output } = await breakAt(12, 'relay-scenario.ts');
    expect(stopped.source).toMatch(/replay-with-break\.ts$/);
    expect(frame.source).toMatch(/test\/support\/relay-scenario\.ts$/);
    expect(frame.name).toBe('onMessage');
    expect(output).toContain('Stopping before n3 onMessage of event 12.');
    expect(status).toBe(0);
  });

  it('opens the inspector and waits if the process was started without --inspect-brk', async () => {
    const { frame, output, status } = await breakAt(12, 'relay-scenario.ts', 'wait');
    expect(frame.name).toBe('onMessage');
    expect(output).toMatch(
      /^Waiting for a debugger at ws:\/\/127\.0\.0\.1:\d+\/\S+\. Open chrome:\/\/inspect, or attach from an editor\.$/m,
    );
    expect(status).toBe(0);
  });

  it('stops in the engine if the event runs no handler', async () => {
    const { frame, output } = await breakAt(10, 'world.ts');
    expect(frame.source).toMatch(/sim-core\/src\/engine\/world\.ts$/);
    expect(output).toContain('Stopping before event 10, which runs no handler.');
  });

  it('has the same result as a run without a break', async () => {
    const { output } = await breakAt(102, 'relay-scenario.ts');
    const report = runSeed(scenario, '7');
    expect(JSON.parse(output.trim().split('\n').at(-1)!)).toEqual({
      events: report.events,
      fingerprint: report.fingerprint,
      stoppedBefore: 'n2 start',
    });
  });
});

describe('replayWithBreak at an invalid event', () => {
  it.each([0, 264, 1.5])('throws immediately for %s', (breakAt) => {
    const attempt = (): unknown => replayWithBreak({ target: { scenario, seed: '7' }, breakAt, announce: () => {} });
    expect(attempt).toThrow(`invalid event ${breakAt}: expected an integer from 1 to 263`);
  });
});
