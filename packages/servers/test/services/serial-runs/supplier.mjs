import http from 'node:http';
import { text } from 'node:stream/consumers';

let price = 'cheap';
http
  .createServer((request, response) => void text(request).then((body) => response.end((price = body || price))))
  .listen(80);
