// Downloads a file with retries enabled. The download may fail, but if it succeeds, the file must be complete.
import fs from 'node:fs';
import { always } from 'barksim/inside';
import { DownloaderHelper } from 'node-downloader-helper';

const download = new DownloaderHelper('http://server/file', '.', { retry: { maxRetries: 10, delay: 1000 } });
download.on('retry', (_attempt, _options, error) => console.log(`cannot write (${error.code}) and will retry`));
download.on('error', (error) => console.log(`the download fails with ${error.code}`));
download.on('end', ({ filePath, totalSize, incomplete }) => {
  if (incomplete) return;
  console.log('the download is reported as complete');
  const { size } = fs.statSync(filePath);
  always(size === totalSize, 'the file is complete', `the file has ${size} of ${totalSize} bytes`);
});
// The error listener above already logs failures.
await download.start().catch(() => {});
