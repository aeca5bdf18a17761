/** Syncs in a Node.js process. `docs/reference/disk-contract.md` has the rules and their sources. */
import { describe, expect, it } from 'vitest';
import { SECOND, type Fault } from '@barksim/sim-core';
import { SLOW } from '../../../../testing/test-kit.ts';
import { filesOf } from '../../src/files/named-files.ts';
import { runPrograms } from '../support/run-programs.ts';

const CRASH: Fault = { kind: 'crash', nodes: [0], at: 3 * SECOND, until: 4 * SECOND };
const SYNCS_FAIL = { kind: 'sync-fails', nodes: [0], ppm: 1_000_000, at: 1, until: SECOND } as const;

const SYNC_FUNCTIONS = {
  fsyncSync: '[fs.fsyncSync, fs.fdatasyncSync]',
  fsync: '[promisify(fs.fsync), promisify(fs.fdatasync)]',
};

describe.each(Object.entries(SYNC_FUNCTIONS))('%s', (_name, syncFunctions) => {
  /** Runs `steps` once, and returns what they print. The last line lists the files after a power loss. */
  async function run(steps: string, faults: readonly Fault[] = []): Promise<readonly string[]> {
    const main = `
      import fs from 'node:fs';
      import net from 'node:net';
      import { setTimeout as sleep } from 'node:timers/promises';
      import { promisify } from 'node:util';
      const [syncOpen, syncOpenData] = ${syncFunctions};
      const sync = (name) => syncOpen(fs.openSync(name));
      const syncData = (name) => syncOpenData(fs.openSync(name));
      const attempt = async (call) => { try { await call(); return 'ok'; } catch ({ code }) { return code; } };
      const read = (name) => fs.readFileSync(name, 'utf8').replaceAll(/\\0+/g, '(zeros)').replaceAll(/-+/g, '-');
      const socket = net.connect(7, 'peer').on('error', () => {});
      await sleep(100);
      if (fs.existsSync('/data')) {
        console.log(fs.readdirSync('/data').map((name) => name + '=' + read('/data/' + name)).join(' '));
      } else {
        fs.mkdirSync('/data');
        process.chdir('/data');
        await sync('/');
        ${steps}
      }
      setInterval(() => {}, 1_000);`;
    const peer = `import net from 'node:net'; net.createServer((socket) => socket.on('error', () => {})).listen(7);`;
    const { output } = await runPrograms({ main, peer }, { faults: [...faults, CRASH] });
    return output['main']!;
  }

  const WRITE_BOTH = "fs.writeFileSync('a', 'A'); fs.writeFileSync('b', 'B');";
  const SAVE_OLD = "fs.writeFileSync('a', 'old'); await sync('a');";
  const REPLACE = "fs.writeFileSync('next', 'new'); await sync('next'); fs.renameSync('next', 'a');";

  it.each([
    ["saves a new file's data and name, but no later name", `${WRITE_BOTH} await sync('a');`, 'a=A'],
    ["does not save another file's name", `${WRITE_BOTH} await sync('b');`, 'b=B'],
    [
      'of a new file does not save an earlier rename',
      `${SAVE_OLD} ${REPLACE} fs.writeFileSync('b', 'B'); await sync('b');`,
      'a=old b=B next=new',
    ],
    [
      'of a new file saves the rename that freed its name',
      `${SAVE_OLD} fs.renameSync('a', 'b'); fs.writeFileSync('a', 'new'); await sync('a');`,
      'a=new b=old',
    ],
    [
      'saves a name that an earlier sync has passed over',
      `${WRITE_BOTH} fs.writeFileSync('c', ''); await sync('c'); await sync('a');`,
      'a=A c=',
    ],
    [
      'of a renamed directory keeps the synced files in it',
      `fs.mkdirSync('/d'); fs.writeFileSync('/d/a', 'A'); await sync('/d/a'); fs.writeFileSync('/other', '');
        fs.renameSync('/d', '/data'); await sync('/data');`,
      'a=A',
    ],
    ['of a directory saves names, but no data', `${WRITE_BOTH} await sync('.');`, 'a= b='],
    [
      'saves the removal of a second name',
      `${SAVE_OLD} fs.linkSync('a', 'b'); fs.unlinkSync('a'); await sync('b');`,
      'b=old',
    ],
    ['does not save a later write', `${SAVE_OLD} fs.appendFileSync('a', '+');`, 'a=old'],
    ['does not save a later rename', `${SAVE_OLD} ${REPLACE}`, 'a=old next=new'],
    ['of a renamed file saves the rename', `${SAVE_OLD} ${REPLACE} await sync('a');`, 'a=new'],
    ["of only the data saves a new file's name", "fs.writeFileSync('a', ''); await syncData('a');", 'a='],
    ['of only the data does not save a rename', `${SAVE_OLD} ${REPLACE} await syncData('a');`, 'a=old next=new'],
    [
      'of only the data saves a rename along with a new length',
      `${SAVE_OLD} ${REPLACE} fs.appendFileSync('a', '+'); await syncData('a');`,
      'a=new+',
    ],
    [
      'of another directory does not save a rename',
      `${SAVE_OLD} ${REPLACE} fs.mkdirSync('/other'); await sync('/');`,
      'a=old next=new',
    ],
    ['of a directory saves a rename', `${SAVE_OLD} ${REPLACE} await sync('.');`, 'a=new'],
    ['is not repeated by a later message', `${SAVE_OLD} ${REPLACE} socket.write('done');`, 'a=old next=new'],
    [
      'does not save the removal of another file',
      `${WRITE_BOTH} await sync('.'); fs.unlinkSync('a'); await sync('b');`,
      'a= b=B',
    ],
    [
      'holds if the program exits right afterward',
      `${WRITE_BOTH} await sync('a'); await sync('b'); process.exit(0);`,
      'a=A b=B',
    ],
  ])('%s', async (_claim, steps, files) => {
    expect(await run(steps)).toEqual([files]);
  });

  it.each([
    ['loses the data when it fails, although a retry succeeds and reads still return it', 4_096, 'old(zeros)-+kept'],
    ['saves the data of a failed sync after all, if its page is written again', 1, 'old+lost-+kept'],
  ])('%s', async (_claim, paddingBytes, contents) => {
    const steps = `
      await sleep(1_000);
      ${SAVE_OLD}
      await sleep(1_000);
      fs.appendFileSync('a', '+lost' + '-'.repeat(${paddingBytes}));
      console.log(await attempt(() => sync('a')));
      await sleep(500);
      console.log(await attempt(() => sync('a')), read('a'));
      fs.appendFileSync('a', '+kept');
      await sync('a');`;
    const faults = [{ ...SYNCS_FAIL, at: 2 * SECOND, until: 2.5 * SECOND }];
    expect(await run(steps, faults)).toEqual(['EIO', 'ok old+lost-', `a=${contents}`]);
  });

  it('saves nothing on a disk that lies, even if the program exits right afterward', async () => {
    const steps = `await sleep(500); ${SAVE_OLD} process.exit(0);`;
    expect(await run(steps, [{ ...SYNCS_FAIL, kind: 'sync-lies', at: SECOND / 2 }])).toEqual(['']);
  });

  it("doesn't lose another file's data when it fails", async () => {
    const steps = `${WRITE_BOTH} await sleep(500); await attempt(() => sync('a')); console.log(read('a') + read('b'));
      await sleep(1_000);
      await sync('b');`;
    expect(await run(steps, [{ ...SYNCS_FAIL, at: SECOND / 2, cache: 'reverted' }])).toEqual(['B', 'b=B']);
  });

  it('reports a failure once on each descriptor that was open at the time', async () => {
    const steps = `
      ${WRITE_BOTH}
      const other = fs.openSync('a');
      await sleep(500);
      await attempt(() => sync('a'));
      await sleep(1_000);
      for (const call of [() => sync('a'), () => syncOpen(other), () => syncOpen(other)])
        console.log(await attempt(call));`;
    expect(await run(steps, [{ ...SYNCS_FAIL, at: SECOND / 2 }])).toEqual(['ok', 'EIO', 'ok', 'a=']);
  });
});

it('sends what a program wrote between fsyncSync and its exit', async () => {
  const { output } = await runPrograms({
    main: `
      import fs from 'node:fs';
      import net from 'node:net';
      const socket = net.connect(7, 'peer');
      setTimeout(() => {
        fs.writeFileSync('a', 'A', { flush: true });
        socket.write('saved');
        process.exit(0);
      }, 100);`,
    peer: `import net from 'node:net';
      net.createServer((socket) => socket.on('data', (bytes) => console.log(String(bytes)))).listen(7);`,
  });
  expect(output['peer']).toEqual(['saved']);
});

it("creates empty files after a crash that kept another file's data but lost its name", async () => {
  const main = `
    import fs from 'node:fs';
    const name = 'file ' + Math.random();
    fs.closeSync(fs.openSync(name, 'wx'));
    console.log(fs.statSync(name).size);
    fs.appendFileSync(name, 'data');
    setInterval(() => {}, 1_000);`;
  const nodes = Array.from({ length: 20 }, (_, node) => node);
  const { output } = await runPrograms(Object.fromEntries(nodes.map((node) => [`n${node}`, main])), {
    faults: [{ kind: 'crash', nodes, survives: 'subset', at: 3 * SECOND, until: 4 * SECOND }],
  });
  expect(Object.values(output)).toEqual(nodes.map(() => ['0', '0']));
});

it('can keep the oldest of the directory changes that a sync has passed over', SLOW, async () => {
  const main = `
    import fs from 'node:fs';
    if (fs.existsSync('/tmp/synced')) console.log(fs.readdirSync('/tmp').join(' '));
    else for (const name of ['a', 'b', 'synced']) fs.writeFileSync('/tmp/' + name, 'x', { flush: name === 'synced' });
    setInterval(() => {}, 1_000);`;
  const nodes = Array.from({ length: 30 }, (_, node) => node);
  const { output } = await runPrograms(Object.fromEntries(nodes.map((node) => [`n${node}`, main])), {
    faults: [{ kind: 'crash', nodes, survives: 'prefix', at: 3 * SECOND, until: 4 * SECOND }],
  });
  expect(new Set(Object.values(output).flat())).toEqual(new Set(['synced', 'a synced', 'a b synced']));
});

it('names the directory whose rename is unsynced, and not a file in it', () => {
  const tableWith = (names: Record<string, number>) => ({ names, inodes: { 3: { type: 'file' } } });
  const durable = tableWith({ '/old': 2, '/old/a': 3 });
  const value = tableWith({ '/new': 2, '/new/a': 3 });
  const files = filesOf({ cells: [['names', { durable, value }]], files: [] } as never);
  expect(files.map(({ unsyncedEntry }) => unsyncedEntry)).toEqual(files.map(() => ({ from: '/old', to: '/new' })));
});

it('frees the space of a deleted file once the deletion is synced, or the space is needed', async () => {
  const main = `
    import fs from 'node:fs';
    const printFreeBlocks = () => console.log(fs.statfsSync('/').bavail);
    setTimeout(() => {
      fs.writeFileSync('a', 'x'.repeat(20_000), { flush: true });
      fs.unlinkSync('a');
      printFreeBlocks();
      fs.fsyncSync(fs.openSync('.'));
      printFreeBlocks();
      fs.writeFileSync('b', 'x'.repeat(20_000));
      fs.unlinkSync('b');
      fs.writeFileSync('c', 'x'.repeat(20_000));
      printFreeBlocks();
    }, 100);`;
  const faults = [{ kind: 'disk-full', nodes: [0], capacityBytes: 26_000, at: 1, until: SECOND }] as const;
  expect((await runPrograms({ main }, { faults })).output['main']).toEqual(['1', '6', '1']);
});

it('saves a change to a project file through a descriptor that was opened before it', async () => {
  const main = `
    import fs from 'node:fs';
    const file = new URL('data.txt', import.meta.url);
    console.log(fs.readFileSync(file, 'utf8'));
    const descriptor = fs.openSync(file);
    fs.appendFileSync(file, '+');
    fs.fsyncSync(descriptor);
    setInterval(() => {}, 1_000);`;
  const { output } = await runPrograms({ main }, { files: { 'data.txt': 'old' }, faults: [CRASH] });
  expect(output['main']).toEqual(['old', 'old+']);
});

it('ends a blocking sync before the history says that it has', async () => {
  const main = `
    import fs from 'node:fs';
    const { history } = process[Symbol.for('barksim.inside')];
    console.log(fs.existsSync('a'));
    const id = history.invoke({ f: 'save' });
    fs.writeFileSync('a', 'text', { flush: true });
    history.ok(id, null);
    setInterval(() => {}, 1_000);`;
  const { output } = await runPrograms({ main }, { faults: [{ kind: 'crash', nodes: [0], at: 1, until: SECOND }] });
  expect(output['main']).toEqual(['false', 'true']);
});
