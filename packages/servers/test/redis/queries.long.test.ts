/** Tests queries to the real Redis from the debugger and the final check. */
import { beforeEach, expect, it } from 'vitest';
import { firstSeeds, runCampaign, verdictOf } from '@barksim/fuzzer';
import { needPostgres, needRedis } from '../installed-servers.ts';
import { debug, withScenario, writeScenario } from '../run-project.ts';

const SCENARIO = `
import { once } from 'node:events';
import net from 'node:net';

export default defineScenario({
  name: 'cache',
  nodes: { cache: redisServer() },
  async finalCheck() {
    const socket = net.connect(6379, 'cache');
    socket.write('RPUSH dogs Rex Bello\\r\\n');
    await once(socket, 'data');
    socket.end();
  },
});`;

beforeEach(needRedis);

function debugScenario(code: string, commands: readonly string[]): Promise<string> {
  writeScenario(code);
  return withScenario((scenario) => debug({ scenario, seed: 'no-faults' }, ['goto 100', ...commands]));
}

it('answers a query in the debugger with the data at that event, and forgets what a query writes', async () => {
  const commands = ['query DEL dogs', 'query LRANGE dogs 0 -1', 'goto 1', 'query cache LRANGE dogs 0 -1'];
  expect(await debugScenario(SCENARIO, commands)).toMatch(/DEL dogs\n1\n.*\n"Rex"\n"Bello"\n[^]*\n\(empty\)\n/);
});

it('routes queries without a node name correctly when PostgreSQL is also present', async (context) => {
  needPostgres(context);
  const code = SCENARIO.replace('nodes: {', 'nodes: { db: postgresServer(),');
  expect(await debugScenario(code, ['query ECHO dog', 'query select 6 * 7'])).toMatch(/ECHO dog\n"dog"\n[^]*\n42\n/);
});

it.each([
  ['gets no warning if it misses the data', ':0', false],
  ['gets a warning if it cannot fail', ':9', true],
])('a final check %s after Redis is wiped', async (_what, wrongReply, isWarned) => {
  const code = SCENARIO.replace(
    /async finalCheck[^]*/,
    `faults: [],
    workload: { add: () => ask('SET dog Rex') },
    finalCheck: async () => !(await ask('EXISTS dog')).startsWith('${wrongReply}'),
  });
  async function ask(command) {
    const socket = net.connect(6379, 'cache');
    socket.write(command + '\\r\\n');
    return String(await once(socket, 'data').finally(() => socket.end()));
  }`,
  );
  writeScenario(code);
  const result = await withScenario((scenario) => runCampaign({ scenario, seeds: firstSeeds(1), checksSample: false }));
  expect([verdictOf(result), JSON.stringify(result.remarks).includes('checks/notice-loss')]).toEqual([
    'pass',
    isWarned,
  ]);
});
