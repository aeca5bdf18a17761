/** Sends requests through the load balancer without ever retrying. */
import { once } from 'node:events';
import http from 'node:http';
import { always, sometimes } from '@barksim/processes/inside';

const [, socket] = await once(
  http.get('http://front/', { headers: { connection: 'upgrade', upgrade: 'greeting' } }),
  'upgrade',
);
socket.destroy();
sometimes('upgraded');

for (;;) {
  const [response] = await once(http.request('http://front/', { method: 'POST' }).end('order'), 'response');
  const body = (await response.toArray()).join('');
  always(response.statusCode === 200 && body === 'order', 'no request is lost', body);
  sometimes(`answered by ${response.headers.instance}`);
}
