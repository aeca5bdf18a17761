// @ts-check
/** Applications from npm, started by their own commands. Their settings and special clients are in `programs/`. */
import { DATABASE_URLS, PORT } from './case.mjs';
import { BANK } from './databases.mjs';

const WORD = { text: 'fine' };

/**
 * @param {string} file in `node_modules`
 * @param {string} args separated by spaces
 */
const command = (file, args) => ({ file: `../../../node_modules/${file}`, args: args.split(' ') });

/**
 * @param {string} operation
 * @param {object} body
 */
function dynamoRequest(operation, body) {
  const headers = {
    'content-type': 'application/x-amz-json-1.0',
    'x-amz-target': `DynamoDB_20120810.${operation}`,
    'x-amz-date': '20260101T000000Z',
    authorization: 'AWS4-HMAC-SHA256 Credential=unused, SignedHeaders=unused, Signature=unused',
  };
  return { method: 'POST', headers, body: { TableName: 'words', ...body } };
}

const STAYS_DOWN = /process\/recovers: app is down/;

const LEAKS_FILE = {
  violation: /process\/no-leak: app still holds the file/,
  description: 'It can leave a file open, even in plain Node.js.',
};

/** @type {readonly import('./case.mjs').Case[]} */
export const PUBLISHED = [
  {
    name: 'aedes',
    packages: ['aedes-cli'],
    shows: 'MQTT broker',
    app: command('aedes-cli/bin/aedes', `start --host 0.0.0.0 --port ${PORT}`),
    client: 'client.js',
  },
  {
    name: 'azurite',
    packages: ['azurite'],
    shows: 'Azure Blob Storage',
    app: command(
      'azurite/dist/src/blob/main.js',
      `--blobHost 0.0.0.0 --blobPort ${PORT} --location data --disableTelemetry --skipApiVersionCheck`,
    ),
    env: { AZURITE_ACCOUNTS: `shop:${btoa('unused')}` },
    client: 'client.js',
    defects: [
      {
        violation: /process\/no-crash: app exits with code 1.*Exit due to unhandled error: .*JSON/,
        consequence: STAYS_DOWN,
        description: 'It replaces its database without syncing it, so it may not start after a power loss.',
      },
    ],
  },
  {
    name: 'dynalite',
    packages: ['dynalite'],
    shows: 'DynamoDB, in memory',
    app: command('dynalite/cli.js', `--port ${PORT} --createTableMs 0`),
    defects: [
      {
        violation: /process\/no-crash: uncaught Error: aborted/,
        description: 'It crashes if a connection breaks during a request, even in plain Node.js.',
      },
    ],
    requests: [
      dynamoRequest('CreateTable', {
        AttributeDefinitions: [{ AttributeName: 'id', AttributeType: 'S' }],
        KeySchema: [{ AttributeName: 'id', KeyType: 'HASH' }],
        BillingMode: 'PAY_PER_REQUEST',
      }),
      dynamoRequest('PutItem', { Item: { id: { S: 'a' }, text: { S: 'fine' } } }),
      dynamoRequest('GetItem', { Key: { id: { S: 'a' } } }),
    ],
  },
  {
    name: 'functions-framework',
    packages: ['@google-cloud/functions-framework'],
    shows: 'a cloud function',
    app: command('@google-cloud/functions-framework/build/src/main.js', '--target word'),
  },
  {
    name: 'http-server',
    packages: ['http-server'],
    shows: 'static files',
    app: command('http-server/bin/http-server', `public -p ${PORT}`),
    requests: [{ path: '/word.txt' }],
  },
  {
    name: 'json-server',
    packages: ['json-server'],
    shows: 'REST on a JSON file',
    app: command('json-server/lib/cli/bin.js', `db.json --host 0.0.0.0 --port ${PORT}`),
    requests: [{ method: 'POST', path: '/words', body: WORD }, { path: '/words' }],
  },
  {
    name: 'maildev',
    packages: ['maildev'],
    shows: 'SMTP server',
    app: command('maildev/dist/bin/maildev.js', `--smtp 47312 --web ${PORT}`),
    client: 'client.js',
  },
  {
    name: 'next',
    packages: ['next'],
    shows: 'standalone output',
    app: { file: '.next/standalone/work/programs/next/server.js' },
    env: { HOSTNAME: '0.0.0.0', NEXT_TELEMETRY_DISABLED: '1' },
    build: ['next', 'build'],
  },
  {
    name: 'node-red',
    packages: ['node-red'],
    shows: 'a flow with a function',
    app: command('node-red/red.js', `--userDir . --port ${PORT} --no-telemetry flows.json`),
    requests: [{ path: '/word' }],
    defects: [
      {
        violation: /process\/no-crash: app exits with code 1.*Error loading settings file/,
        consequence: STAYS_DOWN,
        description: "It doesn't sync the settings file that it creates, so it may not start after a power loss.",
      },
    ],
  },
  {
    name: 'peer',
    packages: ['peer'],
    shows: 'signaling for WebRTC',
    app: command('peer/dist/bin/peerjs.js', `--port ${PORT}`),
    client: 'client.js',
  },
  {
    name: 'postgraphile',
    packages: ['postgraphile'],
    shows: 'GraphQL from a schema',
    app: command(
      'postgraphile/dist/cli-run.js',
      `--preset postgraphile/presets/amber --connection ${DATABASE_URLS.postgres} --host 0.0.0.0 --port ${PORT}`,
    ),
    postgres: { ...BANK, sql: [...BANK.sql, 'functions.sql'] },
    client: 'client.js',
    defects: [
      {
        violation: /process\/stops-gracefully: app has no handler for SIGTERM/,
        description: 'It drops in-flight requests on SIGTERM, even in plain Node.js.',
      },
      {
        violation: /process\/recovers: app answers every POST \/graphql request with status 500/,
        description: 'If it starts while the database is down, it returns 500 until restarted, even in plain Node.js.',
      },
    ],
  },
  {
    name: 'pouchdb-server',
    packages: ['pouchdb-server'],
    shows: 'CouchDB, in memory',
    app: command('pouchdb-server/bin/pouchdb-server', `--in-memory --host 0.0.0.0 --port ${PORT}`),
    requests: [
      { method: 'PUT', path: '/words' },
      { method: 'PUT', path: '/words/a', body: WORD },
      { path: '/words/a' },
    ],
  },
  {
    name: 'prism',
    packages: ['@stoplight/prism-cli'],
    shows: 'mock of an OpenAPI file',
    app: command(
      '@stoplight/prism-cli/dist/index.js',
      `mock openapi.yaml --no-multiprocess --host 0.0.0.0 --port ${PORT}`,
    ),
    requests: [{ path: '/word' }],
  },
  {
    name: 's3rver',
    packages: ['s3rver'],
    shows: 'S3',
    app: command('s3rver/bin/s3rver.js', `--directory data --address 0.0.0.0 --port ${PORT} --no-vhost-buckets`),
    defects: [LEAKS_FILE],
    requests: [{ method: 'PUT', path: '/shop' }, { method: 'PUT', path: '/shop/a', body: WORD }, { path: '/shop/a' }],
  },
  {
    name: 'serve',
    packages: ['serve'],
    shows: 'static files',
    app: command('serve/build/main.js', `public --listen ${PORT}`),
    defects: [LEAKS_FILE],
    requests: [{ path: '/word.txt' }],
  },
  {
    name: 'tiddlywiki',
    packages: ['tiddlywiki'],
    shows: 'wiki',
    app: command('tiddlywiki/tiddlywiki.js', `wiki --listen host=0.0.0.0 port=${PORT}`),
    requests: [
      { method: 'PUT', path: '/recipes/default/tiddlers/a', headers: { 'x-requested-with': 'TiddlyWiki' }, body: WORD },
      { path: '/recipes/default/tiddlers/a' },
    ],
  },
  {
    name: 'verdaccio',
    packages: ['verdaccio'],
    shows: 'npm registry',
    app: command('verdaccio/bin/verdaccio', `--config config.yaml --listen 0.0.0.0:${PORT}`),
    defects: [
      {
        violation: /process\/recovers: app answers every (?:PUT|GET) \/words request with status 500/,
        description: "It doesn't sync a package's metadata, so that package may return 500 after a power loss.",
      },
    ],
    requests: [
      {
        method: 'PUT',
        path: '/words',
        body: {
          name: 'words',
          'dist-tags': { latest: '1.0.0' },
          versions: { '1.0.0': { name: 'words', version: '1.0.0', description: 'fine', dist: {} } },
          _attachments: { 'words-1.0.0.tgz': { data: btoa('a tarball') } },
        },
      },
      { path: '/words' },
    ],
  },
];
