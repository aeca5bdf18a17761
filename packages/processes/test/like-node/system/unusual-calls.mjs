// Packages call replaced functions in ways that Node's documentation doesn't show.
import { Console } from 'node:console';
import crypto from 'node:crypto';
import http from 'node:http';
import net from 'node:net';
import os from 'node:os';
import timers from 'node:timers/promises';
import tty from 'node:tty';
import { promisify } from 'node:util';
import { show } from '../show.mjs';

show('new', new Buffer.allocUnsafeSlow(8).length, new crypto.randomBytes(4).length);
show('server', new http.createServer() instanceof http.Server);
show('aliases', net.connect === net.createConnection, promisify(setTimeout) === timers.setTimeout);
show('without a call', `${os.hostname}` === os.hostname());
show('own', ['now', 'parse', 'UTC'].filter((name) => Object.hasOwn(Date, name)).join());
show('task', console.createTask('name').run(Array));
show('timing', performance.nodeTiming.toJSON().entryType);
show('unref', process.stdin.unref() === process.stdin, process.stdout.ref() === process.stdout);

delete process.env.NO_COLOR;
process.env.FORCE_COLOR = '2';
const { getColorDepth, hasColors } = tty.WriteStream.prototype;
show('colors', getColorDepth(), hasColors(), hasColors(257), hasColors({}));

const methods = [];
for (const name in net.Socket.prototype) methods.push(name);
show('for a mixin', methods.includes('connect'));
new Console(process.stdout).log('another console');
