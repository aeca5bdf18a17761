import autoload from '@fastify/autoload';
import Fastify from 'fastify';

const app = Fastify({ logger: true });
app.register(autoload, { dir: `${import.meta.dirname}/routes` });
await app.listen({ port: Number(process.env.PORT), host: '0.0.0.0' });
