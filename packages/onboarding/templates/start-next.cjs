// Starts your Next.js build like a standalone server. `next start` would recompile next.config.ts on every boot.
const { createRequire } = require('node:module');

const dir = process.cwd();
const load = createRequire(`${dir}/`);
const { config } = load('./.next/required-server-files.json');

Object.assign(process.env, { NODE_ENV: 'production', __NEXT_PRIVATE_STANDALONE_CONFIG: JSON.stringify(config) });
load('next');
load('next/dist/server/lib/start-server').startServer({ dir, isDev: false, port: Number(process.env.PORT || 3000) });
