import { Client } from 'memjs';
import { sometimes } from '@barksim/processes/inside';

const cache = Client.create('server:11211');
await cache.set('greeting', 'hello', { expires: 1 });
const { value } = await cache.get('greeting');
if (String(value) === 'hello') sometimes('done');
cache.close();
