import { defineScenario } from '@barksim/authoring';
import { callFromEventLoop, DAY, runSeed, type TraceLine } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { SLOW } from '../../../../testing/test-kit.ts';
import { processOf, runPrograms } from '../support/run-programs.ts';

describe('a 30-day run', () => {
  it("fires timers on time, and keeps a process's clocks in sync", async () => {
    const program = `
      const date = Date.now();
      const now = performance.now();
      const nanos = process.hrtime.bigint();
      const days = (millis) => (millis / 86_400_000).toFixed(6);
      let hours = 0;
      setInterval(() => (hours += 1), 3_600_000);
      const report = () => {
        const [seconds] = process.hrtime();
        const millis = [Date.now() - date, performance.now() - now, Number(process.hrtime.bigint() - nanos) / 1e6];
        console.log(hours, ...[...millis, seconds * 1_000, process.uptime() * 1_000].map(days));
      };
      setTimeout(() => setTimeout(report, 9.5 * 86_400_000 + 1_000), 20 * 86_400_000);`;
    const { output } = await runPrograms({ program }, { durationMicros: 30 * DAY });
    expect(output['program']).toEqual([`708${' 29.500012'.repeat(5)}`]);
  });

  it('reaches its last day with all faults enabled', SLOW, async () => {
    const server = `
      import fs from 'node:fs';
      import net from 'node:net';
      net.createServer((socket) => {
        fs.appendFile('visits', '.', () => socket.end('hello'));
        socket.on('error', () => {}).resume();
      }).listen(80);`;
    const client = `
      import net from 'node:net';
      const visit = () => net.connect(80, 'server').on('error', () => {}).on('data', () => console.log('served'));
      setInterval(visit, 12 * 3_600_000);`;
    const scenario = defineScenario({
      name: 'month',
      nodes: { server: processOf('server', server), client: processOf('client', client) },
      faults: 'all',
      duration: '30d',
    });
    for (let seed = 0; seed < 8; seed += 1) {
      let servedMicros = 0;
      const { violations } = await callFromEventLoop(() =>
        runSeed(scenario, String(seed), {
          trace({ kind, data, atMicros }) {
            if (kind === 'note' && String(data).startsWith('served')) servedMicros = atMicros;
          },
        }),
      );
      expect(violations).toEqual([]);
      expect(servedMicros).toBeGreaterThan(29 * DAY);
    }
  });
});

describe('the trace', () => {
  it('shows an exit with its code', async () => {
    const scenario = defineScenario({ name: 'ends', nodes: { job: processOf('job', '') }, faults: [] });
    const lines: TraceLine[] = [];
    await callFromEventLoop(() => runSeed(scenario, '0', { trace: (line) => lines.push(line) }));
    expect(lines.find(({ kind }) => kind === 'exit')?.fact).toEqual({ type: 'exit', code: 0 });
  });
});
