// A phone that changes its network during an upload. The old connection goes silent, and the phone resumes on a new one.
import { request } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { always } from 'barksim/inside';

const TUS = { 'Tus-Resumable': '1.0.0' };

await fetch('http://server/files', { method: 'POST', headers: { ...TUS, 'Upload-Length': '1000' } });
const headers = {
  ...TUS,
  'Upload-Offset': 0,
  'Content-Length': 1000,
  'Content-Type': 'application/offset+octet-stream',
};
request('http://server/files/video', { method: 'PATCH', headers })
  .on('error', () => {})
  .write('x'.repeat(500));
console.log('sends half of the file, and then this connection goes silent');

await sleep(100 + Math.random() * 2000);
console.log('asks on a new connection where to resume');
const { status } = await fetch('http://server/files/video', { method: 'HEAD', headers: TUS });
always(status === 200, 'the upload can be resumed', `status ${status}`);
