// An application that embeds the registers and continuously reads and writes them.
import { randomUUID } from 'node:crypto';
import { expose, history } from 'barksim/inside';
import { get, put, registers } from './abd.mjs';

const written = {};
expose('registers', () => registers);
expose('written', () => written);

const operateSoon = () => setTimeout(() => void operate().then(operateSoon), Math.random() * 200);
operateSoon();

async function operate() {
  const key = Math.random() < 0.5 ? 'x' : 'y';
  if (Math.random() < 0.6) {
    const operation = history.invoke({ f: 'get', key });
    history.ok(operation, await get(key));
  } else {
    const value = randomUUID().slice(0, 8);
    const operation = history.invoke({ f: 'put', key, value });
    written[key] = await put(key, value);
    history.ok(operation, null);
  }
}
