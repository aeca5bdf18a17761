// Streams numbered events. When a client reconnects, the stream resumes after its Last-Event-ID.
import http from 'node:http';

http
  .createServer((request, response) => {
    let id = Number(request.headers['last-event-id'] ?? 0);
    if (id > 0) console.log(`the client says that it already has event ${id}`);
    response.writeHead(200, { 'content-type': 'text/event-stream' }).flushHeaders();
    const timer = setInterval(() => {
      id += 1;
      console.log(`sends event ${id}`);
      response.write(`id: ${id}\ndata: order ${id} has left the warehouse\n\n`);
    }, 1000);
    response.on('close', () => clearInterval(timer));
  })
  .listen(80);
