// Serves account balances. It queries the ledger over a single connection, and replies arrive in order.
import net from 'node:net';
import { serve } from '../lib/serve.mjs';

let connection;

function connect() {
  const socket = net.connect(7000, 'ledger').setEncoding('utf8');
  const waiting = [];
  let rest = '';
  socket.on('data', (text) => {
    const lines = (rest + text).split('\n');
    rest = lines.pop();
    for (const line of lines) waiting.shift()?.(Number(line));
  });
  socket.on('error', (error) => console.error(error.message));
  return { socket, waiting };
}

function readBalance(account) {
  if (connection === undefined || !connection.socket.writable) connection = connect();
  const { socket, waiting } = connection;
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => {
      waiting.splice(waiting.indexOf(onReply), 1);
      reject(new Error('the ledger does not reply'));
    }, 1000);
    function onReply(balance) {
      clearTimeout(timer);
      resolve(balance);
    }
    waiting.push(onReply);
    socket.write(`${account}\n`);
  });
}

serve({ 'GET /balances/:account': async ({ account }) => [200, await readBalance(account)] });
