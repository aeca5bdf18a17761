// Searches an index. A request that takes over two seconds gets status 503.
import { call, retry } from '../lib/call.mjs';
import { listen } from '../lib/serve.mjs';

function send(response, status, body) {
  response.writeHead(status, { 'Content-Type': 'application/json' }).end(JSON.stringify(body));
}

listen(async (request, response) => {
  const deadline = setTimeout(() => send(response, 503, { error: 'too slow' }), 2000);
  try {
    const { body } = await retry(() => call('GET', `http://index${request.url}`), 3);
    send(response, 200, body);
  } catch (error) {
    send(response, 502, { error: error.message });
  } finally {
    clearTimeout(deadline);
  }
});
