import { AsyncLocalStorage } from 'node:async_hooks';

const request = new AsyncLocalStorage();
process.on('uncaughtException', ({ message }) => console.log(message, request.getStore()));

request.run('request 7', () => setTimeout(() => JSON.parse('{}').a.b, 1));
