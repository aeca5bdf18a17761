import Fastify from 'fastify';

const app = Fastify({ logger: { transport: { target: 'pino-pretty' } } });
app.get('/', async () => 'fine');
await app.listen({ port: Number(process.env.PORT), host: '0.0.0.0' });
