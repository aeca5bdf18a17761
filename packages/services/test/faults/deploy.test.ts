import { describe, expect, it } from 'vitest';
import { always, defineScenario, eventually, group } from '@barksim/authoring';
import { SECOND, type Fault } from '@barksim/sim-core';
import { SLOW } from '../../../../testing/test-kit.ts';
import { firstViolatedWith, runsWith, violatedIn } from '../support/campaign.ts';
import { processOf, runPrograms } from '../support/run-programs.ts';

const deploy = (fields: object = {}): Fault => ({ kind: 'deploy', nodes: [0], at: SECOND, ...fields });
const STAYS = `console.log('starts'); setInterval(() => {}, 1_000);`;

describe('a deploy', () => {
  it.each([
    ['has no handler', '', ['gets SIGTERM and exits immediately because it has no handler']],
    ['exits with code 0', `process.on('SIGTERM', () => process.exit(0));`, ['gets SIGTERM']],
    ['exits with code 143', `process.on('SIGTERM', () => process.exit(143));`, ['gets SIGTERM']],
    [
      'does not exit',
      `process.on('SIGTERM', () => {});`,
      ['gets SIGTERM', 'is still running at the end of its grace period, so it gets SIGKILL'],
    ],
  ])('replaces a process that %s, without reporting a crash', async (_, handler, notes) => {
    const { output, report } = await runPrograms(
      { main: STAYS + handler },
      { faults: [deploy({ graceMicros: SECOND })] },
    );
    expect(output['main']).toEqual(['starts', ...notes, 'starts']);
    expect(report.violations).toEqual([]);
  });

  it.each([
    [['deploy', 'pause'], 3_500, false],
    [['deploy', 'pause'], 40_000, true],
    [['deploy', 'kill'], 3_500, true],
  ] as const)('among %j kills a program that takes %i ms to stop: %s', async (faults, millis, isKilled) => {
    const main = processOf('main', `${STAYS} process.on('SIGTERM', () => setTimeout(process.exit, ${millis}));`);
    const checks = [eventually('is up', (nodes) => nodes.main.isUp)];
    const reports = await runsWith('deploy', defineScenario({ name: 'slow', nodes: { main }, faults, checks }), 3);
    expect(reports.some(({ coverage }) => 'effect/deploy' in coverage)).toBe(true);
    expect(reports.some(({ coverage }) => 'fault/deploy-had-to-kill' in coverage)).toBe(isKilled);
  });

  it('still reports an error in the signal handler', async () => {
    const main = `${STAYS} process.on('SIGTERM', () => server.close());`;
    const { report } = await runPrograms({ main }, { faults: [deploy()] });
    expect(violatedIn([report])).toEqual(['process/no-crash']);
  });

  it("removes one instance at a time from the group's DNS name until its replacement is listening", async () => {
    const server = `import net from 'node:net'; setTimeout(() => net.createServer().listen(80), 500);`;
    const client = `
      import dns from 'node:dns/promises';
      let last;
      setInterval(async () => {
        const addresses = (await dns.resolve4('server')).sort().join(' ');
        if (addresses !== last) console.log((last = addresses));
      }, 50);`;
    const { output } = await runPrograms(
      { one: server, other: server, client },
      {
        groups: { server: [0, 1] },
        faults: [deploy({ nodes: [0, 1], changesAddress: true })],
        durationMicros: 4 * SECOND,
      },
    );
    expect(output['client']).toEqual([
      '10.0.0.1 10.0.0.2',
      '10.0.0.2',
      '10.0.0.2 10.1.0.1',
      '10.1.0.1',
      '10.1.0.1 10.1.0.2',
    ]);
  });

  it("starts the group's next version if it has one", async () => {
    const version = (name: string) =>
      processOf('main', `import { expose } from 'barksim/inside'; expose('version', () => '${name}'); ${STAYS}`);
    const scenario = defineScenario({
      name: 'upgrade',
      nodes: { main: group(version('old'), { count: 2, versions: { next: version('next') } }) },
      faults: ['deploy'],
      checks: [always('one is old', ({ main }) => main.some(({ state }) => state.exposed['version'] === 'old'))],
    });
    expect(await firstViolatedWith('deploy', scenario)).toBe('one is old');
  });
});

describe('default faults', () => {
  const collector = processOf(
    'collector',
    `import dgram from 'node:dgram';
    import { expose } from 'barksim/inside';
    let last = 0;
    dgram.createSocket('udp4').on('message', () => (last = performance.now())).bind(8125);
    expose('silence', () => performance.now() - last);
    setInterval(() => {}, 500);`,
  );
  const sendingTo = (address: string) =>
    defineScenario({
      name: 'metrics',
      nodes: {
        collector,
        sender: processOf(
          'sender',
          `import dgram from 'node:dgram';
          import dns from 'node:dns/promises';
          const socket = dgram.createSocket('udp4');
          const address = ${address};
          setInterval(() => socket.send('orders:1|c', 8125, address), 500);`,
        ),
      },
      checks: [eventually('metrics arrive', ({ collector }) => (collector.state.exposed['silence'] as number) < 2_000)],
    });

  it('catch a program that caches an address forever, and pass one that resolves it again', SLOW, async () => {
    const keeping = sendingTo(`(await dns.lookup('collector')).address`);
    expect(await firstViolatedWith('deploy', keeping)).toBe('metrics arrive');
    expect(violatedIn(await runsWith('deploy', sendingTo(`'collector'`), 8))).toEqual([]);
  });
});
