// POST extracts an archive that contains one 50,000-byte file. GET returns the extracted file's size.
import fs from 'node:fs/promises';
import http from 'node:http';
import AdmZip from 'adm-zip';

const archive = new AdmZip();
archive.addFile('report', Buffer.alloc(50_000));

async function handle(request) {
  if (request.method === 'GET') return String((await fs.stat('unpacked/report')).size);
  archive.extractAllTo('unpacked', true);
  return 'unpacked';
}

const server = http.createServer((request, response) => {
  handle(request).then(
    (body) => response.end(body),
    (error) => response.writeHead(500).end(error.code),
  );
});
server.listen(80);
