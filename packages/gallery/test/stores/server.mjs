// Keeps one number in the store selected by the `STORE` environment variable. PUT /7 saves 7, and GET / returns it.
import http from 'node:http';
import { STORES } from './stores.mjs';

const { write, read } = await STORES[process.env.STORE]();

const server = http.createServer(({ method, url }, response) => {
  (method === 'PUT' ? write(Number(url.slice(1))) : read()).then(
    (value) => response.end(String(value)),
    (error) => response.writeHead(500).end(`${error.name}: ${error.code ?? error.message}`),
  );
});
server.listen(80);
