/** Tests stories about small Redis clients: lost connections, source lines, commands, and the cost of a story. */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { defineScenario } from '@barksim/authoring';
import { reportedStoryOf, RunModel } from '@barksim/debugger';
import { redisServer } from '@barksim/servers';
import { nodeProcess } from '@barksim/services';
import { callFromEventLoop, SECOND, Timeline, type Fault, type Scenario } from '@barksim/sim-core';
import { WorldSource } from '@barksim/sim-core/internal';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { temporaryFolder } from '../../../../testing/test-kit.ts';
// oxlint-disable-next-line no-restricted-imports -- test support has no entry
import { failsAfter, STAY, storyOf, USE_CLIENT } from '../../../services/test/support/tell-story.ts';
import { needRedis } from '../installed-servers.ts';

const redis = redisServer();

beforeEach(needRedis);

describe('a lost connection', () => {
  const subscriber = (onClose: string): string => `import net from 'node:net';
    const subscribe = () => net.connect(6379, 'redis').on('error', () => {}).on('close', ${onClose})\
      .resume().write('SUBSCRIBE jobs\\r\\n');
    subscribe(); setInterval(() => {}, 60_000);`;
  const kill: Fault = { kind: 'kill', nodes: [0], at: SECOND, until: 2 * SECOND };
  const lossIn = async (app: string, fault: Fault | Fault[], others = {}) =>
    (await storyOf({ redis, app, ...others, judge: failsAfter(8_000) }, [fault].flat())).find((line) =>
      line.includes('A connection from'),
    );

  it('is shown with its last call and its end, unless the process replaces it', async () => {
    expect(await lossIn(subscriber('() => {}'), kill)).toMatch(
      /SUBSCRIBE jobs.*\. It ended with \w+ at 1\.\d+s\. As of 8\.\d+s, app had not tried to reconnect to redis$/,
    );
    expect(await lossIn(subscriber('() => setTimeout(subscribe, 3000)'), kill)).toBeUndefined();
  });

  it('does not include one that the server closes after its last reply', async () => {
    const app = `import net from 'node:net'; net.connect(6379, 'redis').resume().write('QUIT\\r\\n'); ${STAY}`;
    expect(await lossIn(app, [])).toBeUndefined();
    expect(await lossIn(app, kill)).toBeUndefined();
  });

  it('is not shown after its process exits, even if the node is still running', async () => {
    const app = `import { fork } from 'node:child_process'; import net from 'node:net'; ${STAY}
      if (process.send === undefined) fork(import.meta.filename);
      else {
        net.connect(6379, 'redis').on('error', () => {}).resume().write('SUBSCRIBE jobs\\r\\n');
        setTimeout(() => process.exit(), 1500);
      }`;
    expect(await lossIn(app, kill)).toBeUndefined();
  });

  it('is not shown if the client switches to another server', async () => {
    const replica = `import net from 'node:net'; net.createServer((socket) => socket.resume()).listen(6379);`;
    const app = subscriber(`() => net.connect(6379, 'replica').write('SUBSCRIBE jobs\\r\\n')`);
    expect(await lossIn(app, kill, { replica })).toBeUndefined();
  });

  it('includes the line of its last call in a large program', async () => {
    const app = `${USE_CLIENT} ${STAY} process.on('uncaughtException', () => {});
      const sleep = () => new Promise((resolve) => setTimeout(resolve, 1));
      await sleep();
      for (let n = 0; n < 25_000; n += 1) await null;
      for (let n = 0; n < 60; n += 1) await sleep();
      await send('SUBSCRIBE jobs');`;
    const busy = `import net from 'node:net'; const socket = net.connect(6379, 'redis').on('error', () => {}).resume();
      setTimeout(() => { for (let n = 0; n < 60; n += 1) \
        setTimeout(() => socket.write('SET job7 ' + n + '\\r\\n'), n); }, 500);
      setTimeout(() => process.exit(), 700);`;
    // With two faults, the story isn't compared against a fault-free run.
    const faults = [kill, { ...kill, at: 3 * SECOND, until: 4 * SECOND }];
    expect(await lossIn(app, faults, { busy })).toMatch(/SUBSCRIBE jobs.*\(app.mjs:6\)/);
  });

  it('is shown if the process has not noticed the loss', async () => {
    expect(await lossIn(subscriber('() => {}'), { ...kill, kind: 'crash' })).toMatch(
      /SUBSCRIBE jobs.*app kept the connection open/,
    );
  });
});

describe('a stuck command', () => {
  const app = `import net from 'node:net'; const socket = net.connect(6379, 'redis').on('error', () => {}).resume();
    const ping = () => socket.write('*1\\r\\n$4\\r\\nPING\\r\\n');
    ping(); setTimeout(ping, 3000); setTimeout(ping, 40_000);`;
  const pauses = [4, 5, 6, 7].map((n): Fault => ({ kind: 'pause', nodes: [2], at: n * SECOND, until: n * SECOND + 1 }));

  it.each<Fault>([
    { kind: 'dead-connection', nodes: [1], peers: [0], at: SECOND, until: 4 * SECOND },
    { kind: 'idle-drop', nodes: [1], peers: [0], idleMicros: SECOND, at: 2 * SECOND },
  ])('is shown with its line, and with the $kind among other faults', async (fault) => {
    const story = (await storyOf({ redis, app, other: STAY }, [fault, ...pauses])).join('\n');
    expect(story).toContain(`Fault (${fault.kind})`);
    expect(story).toContain('PING (app.mjs:2) -> no reply');
    expect(story).toMatch(/app is left with a connection to redis \(app.mjs:1\) .*, last used by app.mjs:2/);
    expect(story).toMatch(/calls stopped arriving at 3\.\d+s\. Its last call came after the violation, at 40\./);
  });
});

describe('a story', () => {
  it("points to lines in packages that count as the user's own code", async () => {
    const app = `${USE_CLIENT} await send('GET job7'); ${failsAfter(1)}`;
    expect((await storyOf({ redis, app }, [], { ownPackages: ['client'] }))[0]).toMatch(
      /GET job7 \(client\/index.mjs:5\)/,
    );
  });

  it('is the same for a model that continues after the violation', async () => {
    const file = path.join(temporaryFolder('programs-'), 'late.mjs');
    fs.writeFileSync(
      file,
      `import net from 'node:net'; ${STAY} ` +
        `net.connect(6379, 'redis').on('error', () => {}).resume().write('SUBSCRIBE jobs\\r\\n');`,
    );
    const plain = defineScenario({ name: 'late', nodes: { redis, app: nodeProcess(file) }, faults: [] });
    const faults: Fault[] = [{ kind: 'kill', nodes: [0], at: SECOND, until: 2 * SECOND }];
    const scenario: Scenario = { ...plain, draw: (...args) => ({ ...plain.draw(...args), faults }) };
    const [long, short] = await callFromEventLoop(() =>
      [10 * SECOND, 3 * SECOND].map((untilMicros) => {
        const timeline = new Timeline(scenario, '1', { untilMicros });
        const at = { eventIndex: timeline.indexAt(3 * SECOND), atMicros: 3 * SECOND };
        const violation = { property: 'late', expected: '', seen: '', nodes: [], ...at };
        return reportedStoryOf(new RunModel(timeline, violation), {});
      }),
    );
    expect(short!.lines.length).toBeGreaterThan(1);
    expect(long).toEqual(short);
  });

  it('executes a large program once more, in order to take stack traces only near its lines', async () => {
    const app = `${USE_CLIENT}
      const sleep = () => new Promise((resolve) => setTimeout(resolve, 1));
      setTimeout(async () => {
        for (let n = 0; n < 25_000; n += 1) await null;
        for (let n = 0; n < 60; n += 1) await sleep();
        await send('GET job7');
        ${failsAfter(1)}
      }, 1);`;
    const worlds = vi.spyOn(WorldSource.prototype, 'create');
    const stacks = vi.spyOn(Error, 'captureStackTrace');
    onTestFinished(() => void vi.restoreAllMocks());
    expect((await storyOf({ redis, app })).join('\n')).toMatch(/GET job7.* \(app.mjs:6\)/);
    expect(worlds).toHaveBeenCalledTimes(3);
    expect(stacks.mock.calls.length).toBeLessThan(2_000);
  });
});

describe('a Redis command', () => {
  const sending = (...words: readonly string[]): string => {
    const bytes = `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;
    return `import net from 'node:net';
      net.connect(6379, 'redis').on('error', () => {}).resume().write(${JSON.stringify(bytes)});`;
  };

  it("that runs a script shows the script's hash, the first key and the argument with the identifier", async () => {
    const script = `${'-- a comment\n'.repeat(3_000)}return 1`;
    const keys = Array.from({ length: 30 }, (_, n) => `queue:of:awards:key-${n}`);
    const story = await storyOf({
      redis,
      app: sending('EVAL', script, '30', ...keys, 'job7', 'other') + failsAfter(100),
    });
    const hash = createHash('sha1').update(script).digest('hex').slice(0, 7);
    expect(story[0]).toContain(`app calls redis: EVAL (script ${hash}) 30 queue:of:awards:key-0 … job7 … -> 1`);
  });

  it('that waits for data is not a hang', async () => {
    const programs = { worker: sending('BZPOPMIN', 'marker', '5'), other: sending('BRPOP', 'job7', '0') };
    const story = await storyOf({ redis, ...programs, judge: failsAfter(3_000) });
    expect(story.filter((line) => /redis/.test(line))).toEqual(['other calls redis: BRPOP job7 0 -> waiting for data']);
  });

  it.each<[string, string, Fault]>([
    ['has lost it', '0', { kind: 'crash', nodes: [0], at: SECOND, until: 2 * SECOND }],
    ['misses its timeout', '2', { kind: 'pause', nodes: [0], at: SECOND, until: 9 * SECOND }],
  ])('that blocks is a hang if the server %s', async (_, timeout, fault) => {
    const story = await storyOf({ redis, app: sending('BRPOP', 'job7', timeout) + failsAfter(5_000) }, [fault]);
    expect(story.join()).toContain('no reply: still waiting after');
    expect(story.join()).not.toContain('redis is left with');
  });
});
