// A stub of a host that your service calls. Its ports are in the scenario.
import http from 'node:http';
import https from 'node:https';

// TODO: Reply as the real host does. barksim never crashes a stub, so it can keep its data in variables.
function reply(request, response) {
  console.log(request.method, request.url);
  request.resume();
  response.writeHead(200, { 'content-type': 'application/json' }).end('{}');
}

for (const port of process.argv.slice(2)) (port.endsWith('443') ? https : http).createServer(reply).listen(port);
