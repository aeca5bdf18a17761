// @ts-check
/** Small services that each exercise one common library or technique. Their files are in `programs/`. */

const CLOUD = '../../shared/cloud.mjs';

/** @type {readonly import('./case.mjs').Case[]} */
export const STACKS = [
  { name: 'apollo', packages: ['@apollo/server'], requests: [{ method: 'POST', body: { query: '{ word }' } }] },
  { name: 'argon2', packages: ['argon2'], shows: 'a native addon' },
  {
    name: 'aws',
    packages: ['@aws-sdk/client-s3'],
    env: { AWS_REGION: 'us-east-1', AWS_ACCESS_KEY_ID: 'unused', AWS_SECRET_ACCESS_KEY: 'unused' },
    otherHosts: { 'shop.s3.us-east-1.amazonaws.com': CLOUD },
  },
  { name: 'bcrypt', packages: ['bcrypt'], shows: 'a native addon' },
  { name: 'better-sqlite3', packages: ['better-sqlite3'] },
  { name: 'cluster', shows: '`node:cluster`' },
  { name: 'dotenv', packages: ['dotenv'], app: { file: 'app.js', visibleFiles: ['.env'] } },
  { name: 'effect', packages: ['effect', '@effect/platform'] },
  { name: 'express', packages: ['express', 'helmet', 'compression', 'winston', 'prom-client', 'axios'] },
  { name: 'fastify-autoload', packages: ['fastify', '@fastify/autoload'] },
  {
    name: 'grpc',
    packages: ['@grpc/grpc-js'],
    shows: 'a call and a stream with a deadline',
    otherHosts: { words: 'words.js' },
  },
  {
    name: 'hono-trpc',
    packages: ['hono', '@trpc/server', 'zod'],
    requests: [{ method: 'POST', path: '/trpc/echo', body: { word: 'fine' } }],
  },
  { name: 'jose', packages: ['jose'], shows: 'generated keys' },
  { name: 'jwt-es256', packages: ['jsonwebtoken'], shows: 'ECDSA', build: ['cp', '../../shared/key.pem', '.'] },
  {
    name: 'mcp',
    packages: ['@modelcontextprotocol/sdk'],
    requests: [
      {
        method: 'POST',
        headers: { accept: 'application/json, text/event-stream' },
        body: { jsonrpc: '2.0', id: 1, method: 'tools/call', params: { name: 'word' } },
      },
    ],
  },
  {
    name: 'nest',
    packages: ['@nestjs/core', 'class-validator'],
    shows: 'decorators and `paths`',
    app: { file: 'src/main.ts' },
    build: ['tsc', '--noCheck'],
    controlArgs: ['--require', './alias.cjs', 'dist/main.js'],
    requests: [{ method: 'POST', body: { name: 'fine' } }],
  },
  { name: 'node-sqlite', shows: '`node:sqlite`' },
  { name: 'node-apis', shows: '`import.meta.main` and `loadEnvFile`', app: { file: 'app.ts', visibleFiles: ['.env'] } },
  { name: 'openai', packages: ['openai'], shows: 'a streamed response', otherHosts: { 'api.openai.com': CLOUD } },
  {
    name: 'otel',
    packages: ['@opentelemetry/auto-instrumentations-node'],
    shows: '`--import`',
    app: { file: 'app.js', nodeOptions: ['--import', './tracing.mjs'] },
    env: {
      OTEL_TRACES_EXPORTER: 'console',
      OTEL_METRICS_EXPORTER: 'none',
      OTEL_LOGS_EXPORTER: 'none',
      OTEL_NODE_RESOURCE_DETECTORS: 'env,os,process',
    },
  },
  { name: 'pino-transport', packages: ['pino', 'pino-pretty'], shows: 'a worker thread' },
  { name: 'piscina', packages: ['piscina'], shows: 'a pool of worker threads' },
  {
    name: 'pnpm',
    packages: ['pnpm'],
    shows: 'a workspace with links',
    app: { file: 'apps/api/main.ts' },
    build: ['pnpm', 'install'],
  },
  { name: 'sentry', packages: ['@sentry/node'], otherHosts: { 'o1.ingest.sentry.io': CLOUD } },
  { name: 'sidecar', shows: 'two programs on one host', sidecar: 'sidecar.js' },
  { name: 'sigterm', shows: 'a SIGTERM handler' },
  { name: 'sqlite-durable', shows: '`node:sqlite` commits survive crashes', client: 'client.js' },
  { name: 'stripe', packages: ['stripe'], otherHosts: { 'api.stripe.com': CLOUD } },
  {
    name: 'ts-commonjs',
    shows: 'TypeScript as CommonJS',
    app: { file: 'app.ts' },
    controlArgs: ['--import', 'tsx', 'app.ts'],
    requests: [{ path: '/word.txt' }],
  },
  { name: 'using', shows: '`using` and `AsyncLocalStorage`', app: { file: 'app.ts' } },
  { name: 'websocket', packages: ['ws'], shows: 'the global `WebSocket`', otherHosts: { feed: 'feed.js' } },
];
