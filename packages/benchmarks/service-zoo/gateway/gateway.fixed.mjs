// Streams an internal service's responses to external clients.
import { listen } from '../lib/serve.mjs';

listen(async (request, response) => {
  try {
    const upstream = await fetch(`http://reports${request.url}`, { signal: AbortSignal.timeout(2000) });
    response.statusCode = upstream.status;
    for await (const chunk of upstream.body) response.write(chunk);
  } catch (error) {
    console.error(error.message);
    if (response.headersSent) return void response.destroy();
    response.statusCode = 502;
  }
  response.end();
});
