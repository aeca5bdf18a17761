import { expect, it } from 'vitest';
import { SECOND } from '@barksim/sim-core';
import { runPrograms } from '../support/run-programs.ts';

it('counts a fetch request whose connection never opens', async () => {
  const { report } = await runPrograms(
    {
      server: `import http from 'node:http'; http.createServer((request, response) => response.end()).listen(80);`,
      client: `fetch('http://server/').catch(() => {});`,
    },
    { faults: [{ kind: 'partition', groups: [[0], [1]], at: 0, until: 11 * SECOND }], durationMicros: 12 * SECOND },
  );
  expect(report.tested.nodes['client']!['client']!.requests).toEqual({ server: { 'no response': 1 } });
});
