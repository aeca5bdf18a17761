import http from 'node:http';

http.createServer((request, response) => request.resume().on('end', () => response.end())).listen(80);
