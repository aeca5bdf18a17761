import fs from 'node:fs';
import { attempt, show } from '../show.mjs';

process.chdir(fs.mkdtempSync('empty-'));
const fd = fs.openSync('a', 'w+');
show(fs.writeSync(fd, 'hello'), fs.writeSync(fd, Buffer.from('12345'), 1, 2, 0), fs.writeSync(fd, 'end', 8));
show(fs.readFileSync('a', 'latin1'), fs.readSync(fd, Buffer.alloc(10)), fs.fstatSync(fd).size);
fs.ftruncateSync(fd, 3);
fs.closeSync(fd);
fs.appendFileSync('a', 'x');
fs.writeFileSync('a', 'yz', { flag: 'a' });
show(fs.readFileSync('a', 'utf8'));
for (const flag of ['wx', 'r', 'rs+', 'ax+', 'nonsense']) attempt(() => fs.closeSync(fs.openSync('a', flag)));
attempt(() => fs.closeSync(fd));
attempt(() => fs.closeSync('1'));
const onlyWriting = fs.openSync('a', 'w');
attempt(() => fs.readSync(onlyWriting, Buffer.alloc(1)));
