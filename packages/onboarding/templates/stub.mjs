// A stub for a host that your service calls. The scenario passes in the ports to listen on.
import http from 'node:http';
import https from 'node:https';

// TODO: Respond the way the real host does. barksim never crashes a stub, so it can keep its data in memory.
function reply(request, response) {
  console.log(request.method, request.url);
  request.resume();
  response.writeHead(200, { 'content-type': 'application/json' }).end('{}');
}

for (const port of process.argv.slice(2)) (port.endsWith('443') ? https : http).createServer(reply).listen(port);
