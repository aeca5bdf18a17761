/** The installed Redis in a simulation. `BARKSIM_REDIS` chooses another version. */
import { beforeEach, describe, expect, it } from 'vitest';
import { SECOND, type Fault } from '@barksim/sim-core';
import { redisServer, type RedisOptions } from '../../src/index.ts';
import { needRedis } from '../installed-servers.ts';
import { printedBy } from '../run-client.ts';

/** `ask` sends commands on a new connection, and returns the values of the replies when the server closes it. */
const PRELUDE = `
  import net from 'node:net';
  import { setTimeout as sleep } from 'node:timers/promises';
  const send = (text) => new Promise((resolve) => {
    const socket = net.connect(6379, 'server');
    let replies = '';
    socket.on('data', (bytes) => (replies += bytes)).on('error', () => {}).on('close', () => resolve(replies));
    socket.write(text);
  });
  const ask = async (...lines) => (await send([...lines, 'QUIT', ''].join('\\r\\n')))
    .replace(/\\+OK\\r\\n$/, '').replace(/^[$*]\\d+\\r\\n/gm, '').trim().replaceAll('\\r\\n', ' ');
  const seconds = () => Math.round(performance.now() / 1000);
`;

function run(program: string, faults: Fault[] = [], options: RedisOptions = {}): Promise<string[]> {
  return printedBy(PRELUDE + program, redisServer(options), 6379, faults);
}

describe('Redis', () => {
  beforeEach(needRedis);

  it('accepts any user and password', async () => {
    const printed = await run(`
      for (const words of [['auth', 'secret'], ['AUTH', 'shop', 'secret'], ['HELLO', '3', 'AUTH', 'shop', 'secret']]) {
        const reply = await ask('*' + words.length, ...words.flatMap((word) => ['$' + word.length, word]));
        console.log(reply[0]);
      }`);
    expect(printed).toEqual(['+', '+', '%']);
  });

  it('accepts booleans as settings', async () => {
    const settings = { 'lazyfree-lazy-expire': true, activerehashing: false };
    const program = "console.log(await ask('CONFIG GET lazyfree-lazy-expire', 'CONFIG GET activerehashing'))";
    expect(await run(program, [], { settings })).toEqual(['lazyfree-lazy-expire yes activerehashing no']);
  });

  it('expires keys, and ends blocking commands, on virtual time', async () => {
    const printed = await run(`
      await ask('SET key a EX 30');
      console.log(await ask('BLPOP none 20', 'TTL key'), seconds());
      const element = ask('BLPOP list 0');
      await sleep(11_000);
      console.log(await ask('GET key', 'RPUSH list a'), await element, seconds());`);
    expect(printed).toEqual(['*-1 :10 20', '$-1 :1 list a 31']);
  });

  it('uses virtual time for stream entries and scripts', async () => {
    const printed = await run(`
      await ask('XGROUP CREATE jobs workers $ MKSTREAM');
      const entry = ask('XREADGROUP GROUP workers one BLOCK 0 STREAMS jobs >');
      await sleep(5_000);
      const id = await ask('XADD jobs * task mail');
      console.log((await entry).replace(id, 'ID'), Math.abs(Date.now() - parseInt(id)) < 100);
      const time = await ask('EVAL "return redis.call([[TIME]])[1]" 0');
      console.log(Math.abs(Date.now() / 1000 - time) < 1.1);`);
    expect(printed).toEqual(['jobs ID task mail true', 'true']);
  });

  it('produces the same random values and reports in two servers', async () => {
    const program = `
      const members = Array.from({ length: 200 }, (_, index) => 'member' + index).join(' ');
      await ask('SADD set ' + members, 'MSET ' + members);
      await sleep(3_000);
      for (const command of ['SPOP set 5', 'SRANDMEMBER set 5', 'RANDOMKEY', 'SCAN 0',
        'EVAL "return math.random(1e9)" 0',
        'ACL GENPASS', 'CLIENT LIST', 'INFO', 'INFO memory', 'INFO everything', 'UNLINK set', 'FLUSHALL', 'DBSIZE'])
        console.log(command, await ask(command));`;
    // With a different `version`, the run gets its own supervisor and directory.
    const other = (major: number): RedisOptions => ({ version: major });
    const printed = await run(program);
    expect(printed.join('\n')).toMatch(/uptime_in_seconds:3 .*used_memory:[1-9]/s);
    expect(printed.slice(-2)).toEqual(['FLUSHALL +OK', 'DBSIZE :0']);
    expect(await run(program, [], other(Number(/redis_version:(\d+)/.exec(printed.join())![1])))).toEqual(printed);
  });

  // By default, Redis 8 replies only after another thread has freed the keys.
  it('replies to FLUSHALL without waiting for a timer', async () => {
    const program = `
      for (let round = 0; round < 10; round += 1) await ask('SET key a', 'FLUSHALL', 'FLUSHDB');
      for (let round = 0; round < 10; round += 1) await ask('SET key a', '*2', '$8', 'flushall', '$4', 'SYNC');
      console.log(await ask('DBSIZE'), performance.now() < 300 || performance.now());`;
    expect(await run(program, [], { persistence: 'never' })).toEqual([':0 true']);
  });

  it.each([
    ['always', 'a $-1 :1'],
    ['never', '$-1 $-1 :0'],
  ] as const)('with persistence %s, returns "%s" after a crash', async (persistence, replies) => {
    const program = `
      await ask('SET text a', 'SET short b PX 3000', 'XADD stream * a 1');
      await sleep(5_000);
      console.log(await ask('MGET text short', 'XLEN stream'));`;
    const crash: Fault = { kind: 'crash', nodes: [0], at: 1 * SECOND, until: 2 * SECOND };
    expect(await run(program, [crash], { persistence })).toEqual([replies]);
  });

  it('closes client connections on terminated-sessions, and accepts new ones', async () => {
    const program = `console.log(JSON.stringify(await ask('SET key a', 'PING', 'BLPOP none 0')),
      seconds(), await ask('GET key'));`;
    const printed = await run(program, [{ kind: 'terminated-sessions', nodes: [0], at: 3 * SECOND }]);
    expect(printed).toEqual(['"+OK +PONG" 3 a']);
  });

  it('refuses a client during too-many-connections with the same bytes as a full server', async () => {
    const program = `
      await sleep(2_000);
      console.log(JSON.stringify(await send('PING\\r\\n')));
      await sleep(2_000);
      void ask('CONFIG SET maxclients 1', 'BLPOP none 5');
      await sleep(1_000);
      console.log(JSON.stringify(await send('PING\\r\\n')));`;
    const [imitated, real] = await run(program, [
      { kind: 'too-many-connections', nodes: [0], at: 1 * SECOND, until: 3 * SECOND },
    ]);
    expect(real).toContain('max number of clients');
    expect(imitated).toBe(real);
  });

  it('delays a write during slow-commits, which also blocks other clients', async () => {
    const program = `
      await sleep(2_000);
      console.log(await ask('GET key'), seconds());
      const write = ask('SET key a').then(seconds);
      await sleep(1_000);
      console.log(await ask('GET key'), seconds(), await write);`;
    const fault: Fault = { kind: 'slow-commits', nodes: [0], extraMicros: 3 * SECOND, at: SECOND, until: 9 * SECOND };
    expect(await run(program, [fault])).toEqual(['$-1 2', 'a 5 5']);
  });
});
