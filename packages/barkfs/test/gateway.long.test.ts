/** Tests the commands, WebDAV and tokens against one small cluster. */
import { execFileSync } from 'node:child_process';
import { hash, randomBytes } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { BarkfsClient } from '../src/index.ts';
import { elementsIn, parseXml } from '../src/webdav/xml.ts';
import { BARKFS, CHUNK_BYTES, runBarkfs, startCluster, until, type TestCluster } from './test-cluster.ts';

let cluster: TestCluster;
beforeAll(async () => void (cluster = await startCluster(1, 1, 2)));
afterAll(() => cluster.stop());

const barkfs = (...args: string[]): ReturnType<typeof runBarkfs> => runBarkfs(...args, '--dir', cluster.folder);
const read = async (file: string): Promise<string> => text(await cluster.client.get(file));
const countFiles = async (): Promise<number | undefined> => (await cluster.client.status()).leader?.counts.files;

function request(line: string, headers: Record<string, string> = {}, body: string | null = null): Promise<Response> {
  const [method, target] = line.split(' ') as [string, string];
  const { url, token } = cluster.client.connection;
  return fetch(url + target, {
    method,
    body,
    headers: { authorization: `Basic ${btoa(`anybody:${token}`)}`, ...headers },
  });
}

const statusOf = async (...args: Parameters<typeof request>): Promise<number> => (await request(...args)).status;

describe('commands', () => {
  test('up says how to use the cluster', () => {
    const { url, token } = cluster.client.connection;
    expect(cluster.output()).toContain(`${url}/.barkfs/#${token}`);
  });

  test('put and get copy a folder with files of any size and name', async () => {
    const source = path.join(cluster.directory, 'tree');
    const copy = path.join(cluster.directory, 'copy');
    const sizes = { '.empty': 0, '007': 1, 'ä &<#?%': CHUNK_BYTES, 'sub/large': 5 * CHUNK_BYTES + 1 };
    fs.mkdirSync(path.join(source, 'sub'), { recursive: true });
    for (const [name, size] of Object.entries(sizes)) fs.writeFileSync(path.join(source, name), randomBytes(size));
    expect((await barkfs('put', source)).output).toContain('Copied 4 files (98.3 kB) to /tree');
    await barkfs('get', '/tree', copy);
    for (const name of Object.keys(sizes))
      expect(fs.readFileSync(path.join(copy, name), 'hex')).toBe(fs.readFileSync(path.join(source, name), 'hex'));
    expect((await barkfs('ls', 'tree')).output).toMatch(/0 B .* \.empty\n.* 007\n +sub\/\n +16\.4 kB/);
    expect((await barkfs('stat', '/tree/sub/large')).output).toContain('81921 bytes');
  });

  test('put skips a name that BarkFS cannot store, and copies the others', async () => {
    const source = path.join(cluster.directory, 'odd');
    fs.mkdirSync(source);
    for (const name of ['a\nb', 'c']) fs.writeFileSync(path.join(source, name), '');
    expect(await barkfs('put', source)).toEqual({
      status: 0,
      output: expect.stringMatching(/Skipped .*\nCopied 1 file/),
    });
  });

  test('a snapshot preserves files that are later replaced, moved or removed', async () => {
    await barkfs('mkdir', '/notes');
    await cluster.client.put('/notes/a', 'old');
    await barkfs('snapshot', '/notes', '/backup');
    await cluster.client.put('/a', 'new');
    await barkfs('mv', '/a', '/notes');
    expect(await read('/notes/a')).toBe('new');
    expect(await barkfs('rm', '/notes')).toEqual({ status: 1, output: 'barkfs: /notes: the directory is not empty' });
    await barkfs('rm', '-r', '/notes');
    expect(await barkfs('ls', '/notes')).toEqual({ status: 1, output: 'barkfs: /notes: no such file or directory' });
    expect(execFileSync(process.execPath, [BARKFS, 'get', '/backup/a', '-', '--dir', cluster.folder]).toString()).toBe(
      'old',
    );
  });

  test.each([
    ['up', 'another process is using it'],
    ['up --masters 5', 'was created with --masters=1'],
    ['up --port many', 'invalid --port "many"'],
    ['master cs1', 'expected the name of a master: m1'],
    ['master', 'another process is using it'],
    ['ls --url http://127.0.0.1:1', 'no token for'],
    ['token add big --max-size much', 'invalid size'],
    ['lss', 'Did you mean ls?'],
  ])('`barkfs %s` fails with a one-line error', async (line, reason) => {
    const { status, output } = await barkfs(...line.split(' '));
    expect([status, output.split('\n')]).toEqual([2, [expect.stringContaining(reason)]]);
  });
});

describe('WebDAV', () => {
  test('ranges and conditions apply to a specific version of a file', async () => {
    expect(await statusOf('PUT /range', {}, `${'.'.repeat(CHUNK_BYTES - 2)}woof.`)).toBe(201);
    const part = await request('GET /range', { range: `bytes=${CHUNK_BYTES - 2}-${CHUNK_BYTES + 1}` });
    const etag = part.headers.get('etag')!;
    expect([part.status, await part.text()]).toEqual([206, 'woof']);
    expect(await statusOf('GET /range', { 'if-none-match': etag })).toBe(304);
    expect(await statusOf('PUT /range', { 'if-match': etag }, 'second')).toBe(204);
    expect(await statusOf('PUT /range', { 'if-match': etag }, 'third')).toBe(412);
    expect(await statusOf('GET /range', { range: 'bytes=1-', 'if-range': etag })).toBe(200);
    expect(await statusOf('GET /range', { range: 'bytes=6-' })).toBe(416);
  });

  test('exactly one of several concurrent create-only uploads succeeds', async () => {
    const uploads = ['a', 'b', 'c', 'd'].map((body) => statusOf('PUT /once', { 'if-none-match': '*' }, body));
    expect((await Promise.all(uploads)).sort()).toEqual([201, 412, 412, 412]);
  });

  test.each(['MOVE', 'COPY'])(
    'exactly one of several %s requests to the same new path succeeds across two gateways',
    async (method) => {
      const { nodes } = await cluster.client.status();
      const gateways = nodes.flatMap(({ http }) =>
        http === undefined ? [] : [new BarkfsClient({ ...cluster.client.connection, url: `http://${http}` })],
      );
      const sources = [0, 1, 2, 3].map((number) => `/${method}${number}`);
      await Promise.all(sources.map((source, number) => gateways[number % 2]!.put(source, source)));
      const statuses = await Promise.all(
        sources.map((source, number) =>
          gateways[number % 2]![method === 'MOVE' ? 'move' : 'snapshot'](source, `/${method}`).then(
            () => 201,
            ({ status }) => status,
          ),
        ),
      );
      expect(statuses.toSorted((left, right) => left - right)).toEqual([201, 412, 412, 412]);
      expect(
        await Promise.all(sources.map((source, number) => read(statuses[number] === 201 ? `/${method}` : source))),
      ).toEqual(sources);
    },
  );

  test('exactly one of several uploads with the same ETag succeeds across two gateways', async () => {
    await cluster.client.put('/counter', '0');
    const headers = {
      authorization: `Bearer ${cluster.client.connection.token}`,
      'if-match': (await request('HEAD /counter')).headers.get('etag')!,
    };
    const hosts = (await cluster.client.status()).nodes.flatMap(({ http }) => http ?? []);
    const replies = [...hosts, ...hosts].map((host) =>
      fetch(`http://${host}/counter`, { method: 'PUT', headers, body: '1' }),
    );
    const statuses = (await Promise.all(replies)).map(({ status }) => status);
    expect(statuses.toSorted((left, right) => left - right)).toEqual([204, 412, 412, 412]);
  });

  test('a file never goes missing while a copy is replacing it', async () => {
    await Promise.all([cluster.client.put('/original', 'new'), cluster.client.put('/replaced', 'old')]);
    const copies = Promise.all([1, 2, 3].map(() => statusOf('COPY /original', { destination: '/replaced' })));
    while (!Array.isArray(await Promise.race([copies, read('/replaced')])));
    expect([await copies, await read('/replaced')]).toEqual([[204, 204, 204], 'new']);
  });

  test('date conditions work, and an oversized suffix range returns the whole file', async () => {
    await cluster.client.put('/dated', 'woof');
    const tail = await request('GET /dated', { range: 'bytes=-999' });
    expect([tail.status, await tail.text()]).toEqual([206, 'woof']);
    const before = 'Mon, 01 Jan 1990 00:00:00 GMT';
    const modified = tail.headers.get('last-modified')!;
    expect(await statusOf('GET /dated', { 'if-modified-since': before })).toBe(200);
    expect(await statusOf('GET /dated', { 'if-modified-since': modified })).toBe(304);
    for (const method of ['GET', 'PUT', 'DELETE'])
      expect(await statusOf(`${method} /dated`, { 'if-unmodified-since': before })).toBe(412);
    expect(await statusOf('PUT /dated', { 'if-unmodified-since': modified })).toBe(204);
    expect(await statusOf('GET /dated', { range: 'bytes=-999' })).toBe(200);
  });

  test.each(['http://other.example/x', '//other.example/x', 'ftp://127.0.0.1/x'])(
    'the destination %s is on another server',
    async (destination) => {
      expect(await statusOf('COPY /a', { destination })).toBe(502);
    },
  );

  test('a listing is complete even if the response is streamed in several pieces', async () => {
    await cluster.client.mkdir('/wide');
    await Promise.all(Array.from({ length: 12 }, (_, number) => cluster.client.mkdir(`/wide/${number}`)));
    const body = `<propfind xmlns="DAV:"><prop><${'a'.repeat(7_000)}/></prop></propfind>`;
    const reply = await (await request('PROPFIND /wide', { depth: '1' }, body)).text();
    expect(elementsIn(parseXml(reply), 'response')).toHaveLength(13);
  });

  test('an upload error includes the target path', async () => {
    let before: number | undefined;
    await until(async () => (before = await countFiles()));
    const body = new PassThrough();
    body.write('woof');
    const upload = cluster.client.put('/taken', () => body);
    await until(async () => (await countFiles()) === before! + 1);
    await cluster.client.mkdir('/taken');
    body.end();
    await expect(upload).rejects.toThrow(/^\/taken: it is a directory/);
  });

  test('an interrupted upload keeps the old file and leaves nothing behind', async () => {
    await cluster.client.put('/whole', 'old');
    let before: number | undefined;
    await until(async () => (before = await countFiles()));
    const body = new PassThrough();
    body.write(randomBytes(CHUNK_BYTES));
    const upload = cluster.client.put('/whole', () => body);
    await until(async () => (await countFiles()) === before! + 1);
    body.destroy(new Error('broken'));
    await expect(upload).rejects.toThrow('broken');
    await until(async () => (await countFiles()) === before);
    expect(await read('/whole')).toBe('old');
  });

  test('a lock keeps others from changing a file', async () => {
    const body = '<lockinfo xmlns="DAV:"><lockscope><exclusive/></lockscope></lockinfo>';
    const lock = (await request('LOCK /locked', {}, body)).headers.get('lock-token')!;
    expect([await statusOf('PUT /locked'), await statusOf('LOCK /locked', {}, body)]).toEqual([423, 423]);
    expect(await statusOf('PUT /locked', { if: `(${lock})` })).toBe(204);
    expect(await statusOf('UNLOCK /locked', { 'lock-token': lock })).toBe(204);
    expect(await statusOf('DELETE /locked')).toBe(204);
  });

  test.each<[string, number, string?]>([
    ['PUT /missing/a', 409],
    ['DELETE /', 403],
    ['GET /%ff', 400],
    ['GET /a%2F..%2Fb', 400],
    ['GET /.deleted/1', 403],
    ['DELETE /.barkfs', 403],
    ['PROPFIND /', 400, '<!DOCTYPE a [<!ENTITY b SYSTEM "file:///etc/passwd">]><a>&b;</a>'],
    ['PROPFIND /', 413, ' '.repeat(20_000)],
    ['PROPFIND /', 413, `<propfind xmlns="DAV:"><prop>${'<a/>'.repeat(2_000)}</prop></propfind>`],
    [
      'PROPFIND /',
      413,
      `<D:propfind xmlns:D="DAV:" xmlns="${'u'.repeat(8_000)}"><D:prop><a/><b/></D:prop></D:propfind>`,
    ],
  ])('%s gets status %i', async (line, status, body) => {
    expect(await statusOf(line, { depth: '0' }, body)).toBe(status);
  });
});

describe('properties', () => {
  const patch = async (target: string, changes: string): Promise<string[]> => {
    const body = `<D:propertyupdate xmlns:D="DAV:" xmlns="dog">${changes}</D:propertyupdate>`;
    const reply = parseXml(await (await request(`PROPPATCH ${target}`, {}, body)).text());
    return elementsIn(reply, 'status').map(({ textContent }) => textContent!.split(' ')[1]!);
  };
  const set = (xml: string): string => `<D:set><D:prop>${xml}</D:prop></D:set>`;
  const find = async (target: string, query = '<allprop/>'): Promise<string> =>
    (await request(`PROPFIND ${target}`, { depth: '0' }, `<propfind xmlns="DAV:">${query}</propfind>`)).text();

  test('a property survives a copy, a move and an upload, until it is removed', async () => {
    await cluster.client.mkdir('/kennel');
    await cluster.client.put('/kennel/rex', 'woof');
    const breed = '<breed xmlns="dog"><b a="1">🐕 &lt;</b></breed>';
    const plain = '<plain xmlns="">x</plain>';
    for (const target of ['/kennel', '/kennel/rex']) expect(await patch(target, set(breed + plain))).toEqual(['200']);
    await cluster.client.snapshot('/kennel', '/yard');
    await cluster.client.move('/yard/rex', '/rex');
    await cluster.client.put('/rex', 'meow');
    for (const target of ['/yard', '/rex']) expect(await find(target)).toContain(breed + plain);
    expect(await find('/rex', '<propname/>')).toContain('<breed xmlns="dog"/><plain/>');
    await patch('/rex', `${set('<breed>pug</breed>')}<D:remove><D:prop><breed/></D:prop></D:remove>`);
    expect(await find('/rex', '<prop><breed xmlns="dog"/></prop>')).toContain('404 Not Found');
  });

  test('a request changes all its properties or none', async () => {
    await cluster.client.put('/stubborn', '');
    expect(await patch('/stubborn', set('<tail/><D:getetag>1</D:getetag>'))).toEqual(['403', '424']);
    expect(await patch('/stubborn', set(`<tail/><ears>${'x'.repeat(4_000)}</ears>`))).toEqual(['507']);
    expect(await find('/stubborn')).not.toContain('tail');
  });

  test('a same-size edit changes the hash and the modification time that rclone sets', async () => {
    for (const [content, seconds] of [
      ['woof', 1e9],
      ['meow', 2e9],
    ] as const) {
      const headers = { 'x-oc-mtime': String(seconds), 'oc-checksum': `SHA1:${hash('sha1', content)}` };
      expect((await request('PUT /synced', headers, content)).headers.get('x-oc-mtime')).toBe('accepted');
      const reply = await find('/synced', '<prop><getlastmodified/><checksums xmlns="http://owncloud.org/ns"/></prop>');
      expect(reply).toContain(new Date(seconds * 1_000).toUTCString());
      expect(reply).toContain(`MD5:${hash('md5', content)} ${headers['oc-checksum']}`);
    }
    expect(await patch('/synced', set('<D:lastmodified>60</D:lastmodified>'))).toEqual(['200']);
    expect((await cluster.client.stat('/synced')).modified).toEqual(new Date(60_000));
    await cluster.client.put('/synced', 'bark');
    expect(await find('/synced')).toContain(`>MD5:${hash('md5', 'bark')}<`);
    expect(await find('/synced')).not.toContain(' 1970 ');
  });

  test.each([{ 'oc-checksum': 'MD5:00' }, { 'x-oc-mtime': 'today' }])(
    'an upload with %o is refused',
    async (headers) => {
      expect([await statusOf('PUT /refused', headers, 'woof'), await statusOf('GET /refused')]).toEqual([400, 404]);
    },
  );
});

describe('tokens', () => {
  const addToken = async (line: string): Promise<string> => (await barkfs('token', 'add', ...line.split(' '))).output;

  test('only the empty status page is accessible without a token', async () => {
    const lines = ['GET /', 'PUT /a', 'GET /.barkfs/status', 'GET /.barkfs/', 'GET /.barkfs/page.js'];
    expect(await Promise.all(lines.map((line) => statusOf(line, { authorization: '' })))).toEqual([
      401, 401, 401, 200, 200,
    ]);
  });

  test('a token grants only its own permissions, until it is revoked', async () => {
    const authorization = `Bearer ${await addToken('reader')}`;
    expect(await statusOf('PROPFIND /', { authorization, depth: '1' })).toBe(207);
    for (const method of ['PUT', 'DELETE', 'MKCOL', 'MOVE', 'COPY', 'LOCK', 'PROPPATCH'])
      expect(await statusOf(`${method} /a`, { authorization, destination: '/b' })).toBe(403);
    expect(await statusOf('GET /.barkfs/status', { authorization })).toBe(403);
    await barkfs('token', 'revoke', 'reader');
    expect(await statusOf('PROPFIND /', { authorization, depth: '1' })).toBe(401);
  });

  test('an upload fails if its token is revoked before it finishes', async () => {
    const late = new BarkfsClient({ ...cluster.client.connection, token: await addToken('late --allow write') });
    let before: number | undefined;
    await until(async () => (before = await countFiles()));
    const body = new PassThrough();
    body.write('woof');
    const upload = late.put('/late', () => body);
    await until(async () => (await countFiles()) === before! + 1);
    await barkfs('token', 'revoke', 'late');
    body.end();
    await expect(upload).rejects.toThrow('expected a valid token');
  });

  test('a token is limited to its directory and maximum file size', async () => {
    const token = await addToken('guest --allow read write --path /guest --max-size 1kB');
    const guest = new BarkfsClient({ ...cluster.client.connection, token });
    await guest.mkdir('/guest');
    await guest.put('/guest/a', 'x'.repeat(1_000));
    await expect(guest.put('/guest/a', () => Readable.from(['x'.repeat(1_001)]))).rejects.toThrow('at most 1000 bytes');
    await expect(guest.put('/guests', '')).rejects.toThrow('limited to /guest');
    await expect(guest.move('/guest/a', '/b')).rejects.toThrow('limited to /guest');
    await expect(guest.snapshot('/tree', '/guest/b')).rejects.toThrow('limited to /guest');
    expect(await statusOf('MOVE /guest/a', { authorization: `Bearer ${token}`, destination: '/guest/../b' })).toBe(400);
    expect(fs.readFileSync(path.join(cluster.folder, 'tokens.json'), 'utf8')).not.toContain(token);
  });

  test('a rejected upload reports why and does not affect the next request', async () => {
    const token = await addToken('tiny --allow read write --max-size 1kB');
    const tiny = new BarkfsClient({ ...cluster.client.connection, token });
    for (const parts of [1, 1, 1, 5, 50, 5_000, 5_000, 5_000, 5_000]) {
      const content = Array<Buffer>(parts).fill(Buffer.alloc(10_000));
      await expect(tiny.put('/tiny', () => Readable.from(content))).rejects.toThrow('at most 1000 bytes');
      await expect(tiny.stat('/tiny')).rejects.toThrow('no such file');
    }
  });

  test('a token that exceeds its rate limit has to wait', async () => {
    const authorization = `Bearer ${await addToken('slow --rate 1')}`;
    await until(async () => (await statusOf('OPTIONS /', { authorization })) === 429);
    expect(await statusOf('OPTIONS /')).toBe(200);
  });
});
