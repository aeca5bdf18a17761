/** The same programs on simulated files and on the real ones of this machine. */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { runPrograms } from './support/run-programs.ts';

/** Each program prints what it sees. */
const PROGRAMS: Readonly<Record<string, string>> = {
  'flags and descriptors': `
    const fd = fs.openSync('a', 'w+');
    show(fs.writeSync(fd, 'hello'), fs.writeSync(fd, Buffer.from('12345'), 1, 2, 0), fs.writeSync(fd, 'end', 8));
    show(fs.readFileSync('a', 'latin1'), fs.readSync(fd, Buffer.alloc(10)), fs.fstatSync(fd).size);
    fs.ftruncateSync(fd, 3);
    fs.closeSync(fd);
    fs.appendFileSync('a', 'x');
    fs.writeFileSync('a', 'yz', { flag: 'a' });
    show(fs.readFileSync('a', 'utf8'));
    for (const flag of ['wx', 'r', 'rs+', 'ax+', 'nonsense']) attempt(() => fs.closeSync(fs.openSync('a', flag)));
    attempt(() => fs.closeSync(fd));
    attempt(() => fs.closeSync('1'));
    const onlyWriting = fs.openSync('a', 'w');
    attempt(() => fs.readSync(onlyWriting, Buffer.alloc(1)));
  `,
  'names and directories': `
    show(fs.mkdirSync('a/b/c', { recursive: true }) === 'a', fs.mkdirSync('a/b', { recursive: true }));
    fs.writeFileSync('a/b/file', '1');
    fs.linkSync('a/b/file', 'a/second');
    fs.symlinkSync('b/file', 'a/link');
    fs.symlinkSync('nowhere', 'a/dangling');
    show(fs.readdirSync('a'), fs.readdirSync('a', { recursive: true }).sort(), fs.statSync('a/second').nlink);
    show(fs.readdirSync('a', { withFileTypes: true }).map((entry) => [entry.name, entry.isFile(), entry.isSymbolicLink()]));
    show(fs.readFileSync('a/link', 'utf8'), fs.readlinkSync('a/link'), fs.lstatSync('a/link').isSymbolicLink());
    show(fs.existsSync('a/dangling'), fs.statSync('a/none', { throwIfNoEntry: false }), fs.statSync('a').isDirectory());
    attempt(() => fs.rmdirSync('a'));
    attempt(() => fs.mkdirSync('a'));
    attempt(() => fs.unlinkSync('a/b'));
    attempt(() => fs.readdirSync('a/second'));
    attempt(() => fs.writeFileSync('a/second/x', ''));
    attempt(() => fs.writeFileSync('none/x', ''));
    attempt(() => fs.renameSync('a', 'a/b/d'));
    attempt(() => fs.renameSync('a/second', 'a/b'));
    attempt(() => fs.rmSync('a'));
    fs.cpSync('a', 'copy', { recursive: true });
    fs.renameSync('a/b', 'moved');
    fs.rmSync('a', { recursive: true });
    fs.rmSync('a', { force: true });
    show(fs.readdirSync('.', { recursive: true }).sort());
  `,
  'promises and file handles': `
    const file = await promises.open('a', 'w+');
    await file.writeFile('line 1\\nline 2\\n');
    await file.appendFile('line 3');
    show((await file.stat()).size, (await file.write('!!', 0)).bytesWritten);
    show((await file.read(Buffer.alloc(4), 0, 4, 0)).buffer.toString());
    await file.sync();
    await file.close();
    await attemptLater(() => file.stat());
    for await (const line of (await promises.open('a')).readLines()) show(line);
    await promises.copyFile('a', 'b');
    await attemptLater(() => promises.copyFile('a', 'b', fs.constants.COPYFILE_EXCL));
    await promises.truncate('b', 2);
    await promises.cp('b', 'c');
    const entries = [];
    for await (const entry of await promises.opendir('.')) entries.push([entry.name, entry.isFile()]);
    show(entries.sort());
    show(await promises.readFile('c', 'utf8'), (await promises.mkdtemp('temporary-')).length);
    await attemptLater(() => promises.access('none'));
    await promises.rm('a');
    await attemptLater(() => promises.readFile('a'));
    await attemptLater(() => promises.writeFile(7.5, 'a'));
  `,
  'callbacks and streams': `
    const { promisify } = util;
    show(await promisify(fs.writeFile)('a', 'text'), await promisify(fs.readFile)('a', 'utf8'));
    const fd = await promisify(fs.open)('a', 'r');
    show(await promisify(fs.read)(fd, Buffer.alloc(2), 0, 2, 1), await promisify(fs.exists)('a'));
    await new Promise((resolve) => fs.stat('none', (error, status) => resolve(show(error.message, status))));
    await new Promise((resolve) => fs.readFile('a', (...args) => resolve(show(args))));
    attempt(() => fs.readFile('a'));
    attempt(() => fs.stat({}, () => {}));
    await pipeline(async function* () { for (let i = 0; i < 9; i += 1) yield String(i).repeat(50_000); }, fs.createWriteStream('b'));
    let length = 0;
    const stream = fs.createReadStream('b', { start: 10, end: 200_000, highWaterMark: 1_000 });
    for await (const chunk of stream) length += chunk.length;
    show(length, stream.bytesRead, stream instanceof fs.ReadStream, fs.statSync('b').size);
    await new Promise((resolve) => new fs.ReadStream('none').on('error', (error) => resolve(show(error.message))));
  `,
  'permissions and times': `
    fs.writeFileSync('a', '', { mode: 0o600 });
    fs.mkdirSync('b');
    show(fs.statSync('a').mode.toString(8), fs.statSync('b').mode.toString(8));
    fs.chmodSync('a', 0o755);
    fs.utimesSync('a', 1, new Date(2_500));
    const { mode, atimeMs, mtimeMs, mtime } = fs.statSync('a');
    show(mode.toString(8), atimeMs, mtimeMs, mtime, fs.statSync('a', { bigint: true }).mtimeNs);
    fs.accessSync('a', fs.constants.X_OK);
    show(Object.values(fs.statfsSync('.')).every((value) => value > 0));
    const before = fs.statSync('b').mtimeMs;
    fs.writeFileSync('b/new', '');
    show(fs.statSync('b/new').mtimeMs >= before, Math.abs(fs.statSync('b/new').mtimeMs - Date.now()) < 1_000);
  `,
};

const HEAD = `
  import fs, { promises } from 'node:fs';
  import { pipeline } from 'node:stream/promises';
  import util from 'node:util';
  const show = (...values) => console.log(util.inspect(values, { depth: 5, breakLength: Infinity }));
  const explain = ({ code, message, syscall }) => show(code, message, syscall);
  const attempt = (call) => { try { show(call()); } catch (error) { explain(error); } };
  const attemptLater = (call) => call().then(show, explain);
`;

const IN_EMPTY_DIRECTORY = `process.chdir('/tmp');`;

const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-fs-'));
afterAll(() => fs.rmSync(directory, { recursive: true }));

it.each(Object.entries(PROGRAMS))('gives programs what Node.js gives them: %s', async (name, program) => {
  const file = path.join(directory, 'program.mjs');
  const cwd = path.join(directory, name);
  fs.writeFileSync(file, HEAD + program);
  fs.mkdirSync(cwd);
  const expected = execFileSync(process.execPath, [file], { cwd, encoding: 'utf8' });
  const { output, report } = await runPrograms({ main: `${IN_EMPTY_DIRECTORY}${HEAD}${program}` });
  expect(report.violations).toEqual([]);
  expect(`${output['main']!.join('\n')}\n`).toBe(expected);
});
