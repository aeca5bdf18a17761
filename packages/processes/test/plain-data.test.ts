import { describe, expect, it } from 'vitest';
import { runPrograms } from './support/run-programs.ts';

describe('a process that passes values other than plain data', () => {
  it.each([
    ["expose('jobs', () => [{ at: new Date(0) }])", 'exposed.jobs[0].at is a Date'],
    ["history.invoke({ value: Buffer.from('a') })", 'operation.value is a Buffer'],
    ['history.ok(history.invoke({}), { size: 1n })', 'result.size is a bigint'],
  ])("aborts the run and reports the value's path: %s", async (call, problem) => {
    const program = `
      const { expose, history } = process[Symbol.for('barksim.inside')];
      setInterval(() => {}, 1_000);
      try { ${call}; } catch {}`;
    await expect(runPrograms({ program })).rejects.toThrow(`${problem}: expected plain data`);
  });
});
