import { expect, it } from 'vitest';
import { writeProject } from '../../../../test-kit.ts';
import { barksim, inShell } from '../support/run-barksim.ts';

it.each([
  ['run app=server.js --seed no-faults', 1, 'refused: reading /app/signing.txt'],
  ['fuzz app=server.js --seeds 1 --workers 1', 1, 'refused: reading /app/signing.txt'],
  ['init --yes', 4, 'To do: barksim refused reading /app/signing.txt'],
])('`%s` names an ignored file that the service needs', async (command, expectedStatus, text) => {
  writeProject({
    'package.json': { scripts: { start: 'node server.js' } },
    'server.js': "require('fs').readFileSync('signing.txt'); require('http').createServer().listen(3000);",
    '.gitignore': 'signing.txt',
    'signing.txt': 'abc',
  });
  inShell('git init');
  const { status, stdout } = await barksim(command.split(' '));
  expect(stdout).toContain(text);
  expect(stdout).not.toMatch(/refused reading.*To do: barksim refused reading/s);
  expect(stdout).toMatch(/barksim refused reading[^)]+visibleFiles\)/);
  expect(status).toBe(expectedStatus);
});
