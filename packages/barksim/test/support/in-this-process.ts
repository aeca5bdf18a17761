/** Runs the command line from its sources, in the process of the test. */
import os from 'node:os';
import { Writable } from 'node:stream';
import { scenarios } from '@barksim/scenarios';
import { runCommandLine } from '../../src/command-line.ts';
import { createTerminal } from '../../src/output/terminal.ts';

export async function inThisProcess(
  args: readonly string[],
): Promise<{ status: number; stdout: string; stderr: string }> {
  const [stdout, stderr] = [collector(), collector()];
  const streams = { stdin: process.stdin, stdout: stdout.stream, stderr: stderr.stream };
  const terminal = createTerminal(streams as unknown as NodeJS.Process, {}, 'barksim');
  const status = await runCommandLine({
    args,
    // Not in this package, which has scenario files of its own.
    catalog: { directory: os.tmpdir(), loadBuiltIn: async () => ({ scenarios, url: 'unused:' }) },
    terminal,
    version: '0.0.0',
  });
  return { status, stdout: stdout.text(), stderr: stderr.text() };
}

function collector(): { stream: Writable; text: () => string } {
  const chunks: string[] = [];
  const stream = new Writable({
    write(chunk: Buffer, _encoding, done) {
      chunks.push(chunk.toString());
      done();
    },
  });
  return { stream, text: () => chunks.join('') };
}
