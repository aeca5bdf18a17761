import { serve } from '@hono/node-server';
import { initTRPC } from '@trpc/server';
import { fetchRequestHandler } from '@trpc/server/adapters/fetch';
import { Hono } from 'hono';
import { z } from 'zod';

const trpc = initTRPC.create();
const router = trpc.router({
  echo: trpc.procedure.input(z.object({ word: z.string() })).mutation(({ input }) => input.word),
});

const app = new Hono();
app.all('/trpc/*', (context) => fetchRequestHandler({ endpoint: '/trpc', req: context.req.raw, router }));
serve({ fetch: app.fetch, port: Number(process.env.PORT) });
