import fs from 'node:fs';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../../test-kit.ts';
import { captureImage, restoreImage, type Image } from '../src/real/image.ts';

const IMAGE: Image = new Map<string, Uint8Array | Image>([
  ['first', Buffer.from('1')],
  ['second', Buffer.from('2')],
  ['folder', new Map()],
]);

it('restores a file that the server has replaced with another one of the image', () => {
  const data = temporaryFolder('data-');
  restoreImage(data, IMAGE);
  fs.renameSync(`${data}/first`, `${data}/second`);
  restoreImage(data, IMAGE);
  expect(captureImage(data)).toEqual(IMAGE);
});

it('follows no link that the server has put in the place of a folder', () => {
  const [data, outside] = [temporaryFolder('data-'), temporaryFolder('outside-')];
  fs.writeFileSync(`${outside}/kept`, '');
  fs.symlinkSync(outside, `${data}/folder`, 'junction');
  restoreImage(data, IMAGE);
  expect([captureImage(data), fs.readdirSync(outside)]).toEqual([IMAGE, ['kept']]);
});
