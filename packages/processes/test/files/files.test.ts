/** `node:fs` on a node's simulated disk. */
import { expect, it } from 'vitest';
import { callFromEventLoop, runSeed, SECOND, type Fault, type WorldSpec } from '@barksim/sim-core';
import { SLOW } from '../../../../testing/test-kit.ts';
import { runPrograms, scenarioOf } from '../support/run-programs.ts';

const CRASH = [{ kind: 'crash', nodes: [0], at: SECOND, until: 2 * SECOND }] as const;

it('loses unsynced writes when the power fails', async () => {
  const { output } = await runPrograms(
    {
      main: `
        import fs from 'node:fs';
        import { open } from 'node:fs/promises';
        console.log(fs.existsSync('synced') && fs.readFileSync('synced', 'utf8'), fs.existsSync('unsynced'));
        const file = await open('synced', 'w');
        await file.writeFile('text');
        await file.sync();
        fs.writeFileSync('unsynced', 'text');
        setInterval(() => {}, 1_000);
      `,
    },
    { faults: CRASH },
  );
  expect(output['main']).toEqual(['false false', 'text false']);
});

it('sends nothing after fsyncSync until the data is durable', async () => {
  const { output } = await runPrograms({
    server: `import net from 'node:net';
      net.createServer((socket) => socket.on('data', () => console.log(performance.now() > 101))).listen(7);`,
    client: `
      import fs from 'node:fs';
      import net from 'node:net';
      const socket = net.connect(7, 'server');
      setTimeout(() => {
        const file = fs.openSync('a', 'w');
        fs.writeSync(file, 'text');
        fs.fsyncSync(file);
        socket.write('it is durable');
      }, 100);
    `,
  });
  expect(output['server']).toEqual(['true']);
});

it.each<[string, string, Fault[], number[]]>([
  ['after fsyncSync completes', 'save()', [], [101]],
  ['after their own sync, if another follows', 'save(); setImmediate(save)', [], [101, 102]],
  ['no later than a message', "socket.write('early'); save()", [], [100]],
  ['with a message after an empty sync', "fs.fsyncSync(fs.openSync('.')); saved = 1; socket.write('a')", [], [100]],
  ['not at all if the power fails first', 'save()', [{ kind: 'crash', nodes: [0], at: 100_500 }], []],
  ['not at all if the sync fails', 'save()', [{ kind: 'sync-fails', nodes: [0], at: 0 }], []],
])('publishes exposed values %s', async (_when, action, faults, expectedMillis) => {
  const main = `
    import fs from 'node:fs';
    import net from 'node:net';
    import { expose } from 'barksim/inside';
    let saved = 0;
    expose('saved', () => saved);
    function save() {
      fs.writeFileSync('a', 'text', { flush: true });
      saved += 1;
    }
    const socket = net.connect(7, 'server');
    setTimeout(() => { ${action} }, 100);
  `;
  const server = `import net from 'node:net'; net.createServer().listen(7);`;
  const scenario = scenarioOf({ main, server }, { faults, durationMicros: 200_000 });
  const shownMillis: number[] = [];
  let hasSent = false;
  const observer: WorldSpec['observer'] = (view) => ({
    onSend: (_from, _to, { type }) => void (hasSent ||= type === 'data'),
    afterEvent() {
      if (view.stateOf(0).exposed.saved > shownMillis.length) shownMillis.push(Math.floor(view.nowMicros / 1_000));
      if (hasSent) expect(shownMillis).not.toEqual([]);
    },
    save() {},
    load() {},
  });
  await callFromEventLoop(() =>
    runSeed({ ...scenario, build: (plan) => ({ ...scenario.build(plan), observer }) }, '1'),
  );
  expect(shownMillis).toEqual(expectedMillis);
});

it('keeps data that was synced before a rename, if the rename survives', SLOW, async () => {
  const main = `
    import fs from 'node:fs';
    console.log(fs.existsSync('state') && fs.readFileSync('state', 'utf8'));
    fs.writeFileSync('new state', 'text', { flush: true });
    fs.renameSync('new state', 'state');
    setInterval(() => {}, 1_000);
  `;
  const names = Array.from({ length: 50 }, (_, node) => `n${node}`);
  const during = { nodes: names.map((_, node) => node), until: SECOND };
  const { output } = await runPrograms(Object.fromEntries(names.map((name) => [name, main])), {
    faults: [{ kind: 'crash', survives: 'subset', at: 500, ...during }],
  });
  const afterCrash = names.map((name) => output[name]![1]);
  expect(new Set(afterCrash)).toEqual(new Set(['false', 'text']));
});

it('renames, lists and removes files, with the same errors as Linux', async () => {
  const { output } = await runPrograms({
    main: `
      import fs from 'node:fs';
      fs.mkdirSync('logs/old', { recursive: true });
      fs.writeFileSync('logs/a', '1');
      fs.appendFileSync('logs/a', '2');
      fs.writeFileSync('logs/b', 'old');
      fs.renameSync('logs/a', 'logs/b');
      console.log(fs.readdirSync('logs').join(), fs.readFileSync('logs/b', 'utf8'), fs.statSync('logs/b').size);
      for (const call of [() => fs.readFileSync('logs/a'), () => fs.rmdirSync('logs'),
        () => fs.openSync('logs/b', 'wx')])
        try { call(); } catch (error) { console.log(error.code, error.message); }
    `,
  });
  expect(output['main']).toEqual([
    'b,old 12 2',
    "ENOENT ENOENT: no such file or directory, open 'logs/a'",
    "ENOTEMPTY ENOTEMPTY: directory not empty, rmdir 'logs'",
    "EEXIST EEXIST: file already exists, open 'logs/b'",
  ]);
});

it('streams files', async () => {
  const { output } = await runPrograms({
    main: `
      import fs from 'node:fs';
      import { pipeline } from 'node:stream/promises';
      fs.writeFileSync('a', 'x'.repeat(200_000));
      await pipeline(fs.createReadStream('a', { start: 1 }), fs.createWriteStream('b'));
      console.log(fs.statSync('b').size);
    `,
  });
  expect(output['main']).toEqual(['199999']);
});

it("lets a program read its package's files and modify private copies of them", async () => {
  const { output } = await runPrograms(
    {
      main: `
        import fs from 'node:fs';
        const template = new URL('template.txt', import.meta.url);
        console.log(fs.readFileSync(template, 'utf8'));
        fs.appendFileSync(template, 'x');
        console.log(fs.readFileSync(template, 'utf8'));
      `,
    },
    { files: { 'template.txt': 'hello' } },
  );
  expect(output['main']).toEqual(['hello', 'hellox']);
});

it('passes disk errors to programs, and reports uncaught ones', async () => {
  const { report, output } = await runPrograms(
    {
      main: `
        import fs from 'node:fs';
        const write = () => fs.writeFileSync('a', 'text');
        setTimeout(() => { try { write(); } catch (error) { console.log(error.message); } }, 1_500);
        setTimeout(write, 2_500);
        setInterval(() => {}, 1_000);
      `,
    },
    {
      faults: [{ kind: 'disk-errors', operation: 'write', nodes: [0], ppm: 1_000_000, at: SECOND, until: 3 * SECOND }],
    },
  );
  expect(output['main']![0]).toBe("EIO: i/o error, open 'a'");
  expect(report).toMatchObject({ violations: [{ property: 'process/no-crash' }], coverage: { 'node/exited': 1 } });
});

it('writes only what fits on a nearly full disk', async () => {
  const { output } = await runPrograms(
    {
      main: `
        import fs from 'node:fs';
        setTimeout(() => {
          const file = fs.openSync('a', 'w');
          console.log(fs.writeSync(file, 'x'.repeat(20_000)));
          try { fs.writeSync(file, 'x'.repeat(5_000)); } catch ({ message }) { console.log(message); }
        }, 1_000);
      `,
    },
    { faults: [{ kind: 'disk-full', nodes: [0], capacityBytes: 10_000, at: 1, until: 5 * SECOND }] },
  );
  expect(output['main']).toEqual([
    // File names take up some of the space.
    expect.stringMatching(/^the disk is full: a write stores only 9\d{3} of 20000 bytes$/),
    expect.stringMatching(/^9\d{3}$/),
    'ENOSPC: no space left on device, write',
  ]);
});

it('lets system calls complete out of order, as in a thread pool', async () => {
  const { output } = await runPrograms({
    main: `
      import { writeFile } from 'node:fs/promises';
      const ended: number[] = [];
      await Promise.all(Array.from({ length: 20 }, (_, i) => writeFile('file' + i, '').then(() => ended.push(i))));
      console.log(ended.length, ended.join() === ended.toSorted((a, b) => a - b).join());
    `,
  });
  expect(output['main']).toEqual(['20 false']);
});

it('makes each write durable if the file was opened with O_SYNC', async () => {
  const main = `
    import fs from 'node:fs';
    if (fs.existsSync('log')) console.log(fs.readFileSync('log', 'utf8'));
    else fs.writeSync(fs.openSync('log', 'as'), 'kept');
    setInterval(() => {}, 1_000);`;
  expect((await runPrograms({ main }, { faults: CRASH })).output['main']).toEqual(['kept']);
});

it("reports a full disk in statfs, and does not let a process change a file's owner", async () => {
  const main = `
    import fs from 'node:fs';
    fs.chownSync('/tmp', process.getuid(), -1);
    try { fs.chownSync('/tmp', 0, 0); } catch (error) { console.log(error.code); }
    setTimeout(() => console.log(fs.statfsSync('/').bavail), 100);`;
  const faults = [{ kind: 'disk-full', nodes: [0], capacityBytes: 10_000, at: 1, until: SECOND }] as const;
  expect((await runPrograms({ main }, { faults })).output['main']).toEqual(['EPERM', '2']);
});
