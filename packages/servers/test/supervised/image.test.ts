import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { expect, it } from 'vitest';
import { SLOW, temporaryFolder } from '../../../../testing/test-kit.ts';
import { captureImage, restoreImage, type Image } from '../../src/supervised/image.ts';

const IMAGE: Image = new Map<string, Uint8Array | Image>([
  ['first', Buffer.from('1')],
  ['second', Buffer.from('2')],
  ['folder', new Map()],
]);

it('restores a file that the server has replaced with another file from the image', () => {
  const data = temporaryFolder('data-');
  restoreImage(data, IMAGE);
  fs.renameSync(`${data}/first`, `${data}/second`);
  restoreImage(data, IMAGE);
  expect(captureImage(data)).toEqual(IMAGE);
});

it('does not follow a symlink that the server put in place of a folder', () => {
  const data = temporaryFolder('data-');
  const outside = temporaryFolder('outside-');
  fs.writeFileSync(`${outside}/kept`, '');
  fs.symlinkSync(outside, `${data}/folder`, 'junction');
  restoreImage(data, IMAGE);
  expect([captureImage(data), fs.readdirSync(outside)]).toEqual([IMAGE, ['kept']]);
});

it.runIf(process.platform === 'linux')('copes with sockets and read-only folders, as an ordinary user', SLOW, () => {
  const program = `
    import fs from 'node:fs';
    import net from 'node:net';
    import os from 'node:os';
    import { captureImage, restoreImage } from '${new URL('../../dist/supervised/image.js', import.meta.url).href}';
    if (process.getuid() === 0) for (const set of [process.setgid, process.setuid]) set(65534);
    const data = fs.mkdtempSync(os.tmpdir() + '/data-');
    fs.mkdirSync(data + '/locked/inner', { recursive: true });
    net.createServer().listen(data + '/socket').unref();
    fs.chmodSync(data + '/locked', 0o500);
    console.log(...captureImage(data).keys());
    restoreImage(data, new Map());
    fs.rmdirSync(data);`;
  expect(execFileSync(process.execPath, ['--input-type=module', '-e', program], { encoding: 'utf8' })).toBe('locked\n');
});
