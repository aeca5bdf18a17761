// Reads one account number per line and replies with its balance, which is 100 times the number.
import net from 'node:net';

net
  .createServer((socket) => {
    let rest = '';
    socket.setEncoding('utf8').setKeepAlive(true, 30_000);
    socket.on('data', (text) => {
      const accounts = (rest + text).split('\n');
      rest = accounts.pop();
      for (const account of accounts) socket.write(`${100 * account}\n`);
    });
    socket.on('error', (error) => console.error(error.message));
  })
  .listen(7000);
