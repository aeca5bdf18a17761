const path = require('node:path');

module.exports = {
  output: 'standalone',
  // The folder with `node_modules`. Next.js would choose the root of the repository.
  outputFileTracingRoot: path.resolve('../../..'),
  experimental: { cpus: 1 },
};
