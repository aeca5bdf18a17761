/** Published packages that run unchanged, as a server and its client on two nodes. */
import { expect, it } from 'vitest';
import { sampled } from '../../../../testing/test-kit.ts';
import { runPrograms } from '../support/run-programs.ts';

const GET = `console.log(await (await fetch('http://server/hello/42')).text());`;

const PROGRAMS: Readonly<Record<string, { readonly server: string; readonly client: string }>> = {
  express: {
    server: `
      import express from 'express';
      express().get('/hello/:id', (request, response) => response.send('hello ' + request.params.id)).listen(80);
    `,
    client: GET,
  },
  fastify: {
    server: `
      import { fastify } from 'fastify';
      const app = fastify();
      app.get('/hello/:id', async (request) => 'hello ' + request.params.id);
      await app.listen({ port: 80, host: '0.0.0.0' });
    `,
    client: GET,
  },
  'fastify and undici over HTTP/2': {
    server: `
      import { fastify } from 'fastify';
      const app = fastify({ http2: true, https: { allowHTTP1: true } });
      app.get('/', async (request) => 'hello 4' + request.raw.httpVersionMajor);
      await app.listen({ port: 80, host: '0.0.0.0' });
    `,
    client: `
      import { Agent, request } from 'undici';
      const dispatcher = new Agent({ allowH2: true });
      console.log(await (await request('https://server:80/', { dispatcher })).body.text());
    `,
  },
  hono: {
    server: `
      import { serve } from '@hono/node-server';
      import { Hono } from 'hono';
      serve({ fetch: new Hono().get('/hello/:id', (context) =>
        context.text('hello ' + context.req.param('id'))).fetch, port: 80 });
    `,
    client: GET,
  },
  undici: {
    server: `import http from 'node:http';
      http.createServer((request, response) => response.end('hello 42')).listen(80);`,
    client: `import { request } from 'undici'; console.log(await (await request('http://server/')).body.text());`,
  },
  axios: {
    server: `import http from 'node:http';
      http.createServer((request, response) => response.end('hello 42')).listen(80);`,
    client: `import axios from 'axios'; console.log((await axios.get('http://server/')).data);`,
  },
  ws: {
    server: `
      import { WebSocketServer } from 'ws';
      new WebSocketServer({ port: 80 })
        .on('connection', (socket) => socket.on('message', (id) => socket.send('hello ' + id)));
    `,
    client: `
      import { WebSocket } from 'ws';
      const socket = new WebSocket('ws://server/');
      socket.on('open', () => socket.send('42')).on('message', (data) => console.log(String(data)));
    `,
  },
  'socket.io': {
    server: `
      import { Server } from 'socket.io';
      new Server(80).on('connection', (socket) => socket.on('id', (id, reply) => reply('hello ' + id)));
    `,
    client: `
      import { io } from 'socket.io-client';
      console.log(await io('http://server').emitWithAck('id', 42));
    `,
  },
  'mqtt with aedes': {
    server: `
      import net from 'node:net';
      import { Aedes } from 'aedes';
      const broker = await Aedes.createBroker();
      net.createServer(broker.handle).listen(1883);
    `,
    client: `
      import mqtt from 'mqtt';
      const client = mqtt.connect('mqtt://server');
      client.on('message', (topic, payload) => console.log(String(payload)));
      client.subscribe('t', () => client.publish('t', 'hello 42'));
    `,
  },
};

it.each(sampled(Object.entries(PROGRAMS), 3))('runs %s', async (_name, programs) => {
  const { report, output } = await runPrograms(programs, {
    waitFor: ({ peers }) =>
      peers.includes('client') ? [`server:${programs.server.includes('1883') ? 1_883 : 80}`] : [],
  });
  expect(report.violations).toEqual([]);
  expect(output['client']).toEqual(['hello 42']);
});
