/** Built-in modules whose real implementations would escape the simulation or finish after the run. */
import { expect, it } from 'vitest';
import { runPrograms } from './support/run-programs.ts';

/** Returns what a program prints. */
async function run(main: string): Promise<readonly string[]> {
  const { output, report } = await runPrograms({ main });
  expect(report.violations).toEqual([]);
  return output['main']!;
}

it('runs https and tls between nodes, without certificates', async () => {
  const { output } = await runPrograms(
    {
      server: `
        import https from 'node:https';
        import tls from 'node:tls';
        https.createServer((request, response) => response.end(request.url + request.socket.encrypted)).listen(443);
        tls.createServer((socket) => socket.end('hello')).listen(5);
      `,
      client: `
        import https from 'node:https';
        import net from 'node:net';
        import tls from 'node:tls';
        console.log(await (await fetch('https://server/a')).text());
        https.get('https://server/b', (response) => response.on('data', (data) => console.log(String(data))));
        const plain = net.connect(5, 'server', () => {
          const socket = tls.connect({ socket: plain }, () => console.log(socket instanceof tls.TLSSocket));
          socket.on('data', (data) => console.log(String(data)));
        });
      `,
    },
    { waitFor: ({ peers }) => (peers.includes('client') ? ['server:443', 'server:5'] : []) },
  );
  expect(output['client']!.toSorted()).toEqual(['/atrue', '/btrue', 'hello', 'true']);
});

it('negotiates a protocol when a plain connection is upgraded to TLS', async () => {
  const main = `
    import net from 'node:net';
    import tls from 'node:tls';
    net.createServer((plain) => {
      plain.write('start');
      new tls.TLSSocket(plain, { isServer: true, ALPNProtocols: ['b', 'c'] }).end('early');
    }).listen(25);
    const plain = net.connect(25).once('data', () => {
      const socket = tls.connect({ socket: plain, ALPNProtocols: ['a', 'c', 'b'] });
      socket.on('data', (data) => console.log(socket.alpnProtocol, String(data)));
    });
  `;
  expect((await runPrograms({ main })).output['main']).toEqual(['b early']);
});

it('notifies directory watchers of changes', async () => {
  const program = `
    import fs from 'node:fs';
    import { setTimeout as sleep } from 'node:timers/promises';
    fs.mkdirSync('config');
    const watcher = fs.watch('config', (type, name) => console.log(type, name));
    fs.writeFileSync('config/new', '1');
    await sleep(10);
    fs.renameSync('config/new', 'config/current');
    await sleep(10);
    fs.unlinkSync('config/current');
    await sleep(10);
    watcher.close();
    fs.writeFileSync('config/unseen', '1');
  `;
  expect(await run(program)).toEqual(['rename new', 'change new', 'rename new', 'rename current', 'rename current']);
});

it('stops watching a file once it has been replaced, as Linux does', async () => {
  const program = `
    import fs from 'node:fs';
    import { setTimeout as sleep } from 'node:timers/promises';
    fs.writeFileSync('settings', '1');
    fs.watch('settings', { persistent: false }, (type) => console.log('watch', type));
    fs.watchFile('settings', { interval: 100, persistent: false }, ({ size }) => console.log('watchFile', size));
    fs.writeFileSync('temporary', '12');
    fs.renameSync('temporary', 'settings');
    await sleep(150);
    fs.appendFileSync('settings', '3');
    await sleep(150);
  `;
  expect(await run(program)).toEqual(['watch rename', 'watchFile 2', 'watchFile 3']);
});

it('resolves DNS queries for host names', async () => {
  const program = `
    import dns from 'node:dns/promises';
    const failure = (promise) => promise.catch(({ code }) => code);
    console.log(await dns.resolve4('main'), await dns.reverse('10.0.0.1'), await failure(dns.resolveMx('main')));
    console.log(await failure(dns.resolve('unknown')), await failure(dns.lookup('main', { family: 6 })));
  `;
  expect(await run(program)).toEqual([`[ '10.0.0.1' ] [ 'main' ] ENODATA`, 'ENOTFOUND ENOTFOUND']);
});

it('looks up one address, or all of them', async () => {
  const program = `
    import dns from 'node:dns/promises';
    console.log((await dns.lookup('main')).address, (await dns.lookup('main', { all: true }))[0].address);
  `;
  expect(await run(program)).toEqual(['10.0.0.1 10.0.0.1']);
});

it('measures performance in virtual time', async () => {
  const program = `
    import { PerformanceObserver } from 'node:perf_hooks';
    new PerformanceObserver((list) => console.log('seen', list.getEntries()[0].duration))
      .observe({ type: 'measure' });
    performance.mark('start');
    await new Promise((resolve) => setTimeout(resolve, 50));
    console.log(performance.measure('wait', 'start').duration);
  `;
  const [duration, seen] = await run(program);
  // As in Node.js, a timer can be off by about a millisecond.
  expect(Math.abs(Number(duration) - 50)).toBeLessThan(2);
  expect(seen).toBe(`seen ${duration}`);
});

it('signs with crypto.subtle', async () => {
  const program = `
    const key = await crypto.subtle.importKey('raw', Buffer.from('key'),
      { name: 'HMAC', hash: 'SHA-256' }, false, ['sign', 'verify']);
    const signature = await crypto.subtle.sign('HMAC', key, Buffer.from('text'));
    console.log(Buffer.from(signature).toString('hex').slice(0, 8),
      await crypto.subtle.verify('HMAC', key, signature, Buffer.from('text')));
  `;
  expect(await run(program)).toEqual(['6afa9046 true']);
});

it('compresses a stream chunk by chunk', async () => {
  const program = `
    import zlib from 'node:zlib';
    const gzip = zlib.createGzip();
    const gunzip = gzip.pipe(zlib.createGunzip());
    gunzip.on('data', (data) => console.log(String(data))).on('end', () => console.log('end'));
    gzip.write('first');
    gzip.flush();
    setTimeout(() => gzip.end('second'), 10);
    zlib.gunzip(Buffer.from('nonsense'), (error) => console.log(error.code));
  `;
  expect(await run(program)).toEqual(['Z_DATA_ERROR', 'first', 'second', 'end']);
});

it('delivers MessageChannel messages', async () => {
  const program = `
    const { port1, port2 } = new MessageChannel();
    port2.onmessage = ({ data }) => {
      console.log(data.text);
      port2.close();
    };
    port1.postMessage({ text: 'hello' });
  `;
  expect(await run(program)).toEqual(['hello']);
});

it('suggests barksim/inside when a program imports the simulator', async () => {
  expect(await run(`await import('barksim').catch(({ message }) => console.log(message));`)).toContainEqual(
    expect.stringContaining("import from 'barksim/inside' instead"),
  );
});
