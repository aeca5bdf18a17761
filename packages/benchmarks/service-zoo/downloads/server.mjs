// Serves a brochure from the disk.
import fs from 'node:fs';
import { listen } from '../lib/serve.mjs';

const SIZE = 250_000;

fs.writeFileSync('brochure.pdf', Buffer.alloc(SIZE));

listen((_request, response) => {
  response.writeHead(200, { 'content-type': 'application/pdf', 'content-length': SIZE });
  const file = fs.createReadStream('brochure.pdf');
  file.on('error', (error) => response.destroy(error));
  file.pipe(response);
});
