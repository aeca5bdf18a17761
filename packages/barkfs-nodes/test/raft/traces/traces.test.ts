/** Replays the traces in this directory. To update the expected output, run with `-u` and review the diff. */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { rewrite } from '../membership/datadriven.ts';
import { TraceCluster } from './trace-cluster.ts';

const FOLDER = new URL('.', import.meta.url);

describe('Raft matches the recorded trace', () => {
  it.each(readdirSync(FOLDER).filter((name) => name.endsWith('.txt')))('%s', async (name) => {
    const cluster = new TraceCluster();
    const played = rewrite(readFileSync(new URL(name, FOLDER), 'utf8'), (command) => cluster.run(command));
    await expect(played).toMatchFileSnapshot(name);
  });
});
