import fs from 'node:fs';
import path from 'node:path';
import { show } from '../show.mjs';

const modeOf = (name) => (fs.statSync(name).mode & 0o777).toString(8);

process.umask(0o027);
fs.mkdirSync('tree/inner', { recursive: true });
fs.writeFileSync('tree/inner/kept', '', { mode: 0o700 });
fs.writeFileSync('tree/skipped', '');
fs.symlinkSync('inner/kept', 'tree/link');
show(process.umask('022').toString(8), modeOf('tree'), modeOf('tree/skipped'));

fs.copyFileSync('tree/inner/kept', 'single');
await fs.promises.cp('tree', 'copy', { recursive: true, filter: async (from) => !from.endsWith('skipped') });
fs.cpSync('tree/link', 'verbatim', { verbatimSymlinks: true });
show(
  modeOf('single'),
  modeOf('copy/inner'),
  path.relative('.', fs.readlinkSync('copy/link')),
  fs.readlinkSync('verbatim'),
);

const found = [];
for await (const entry of await fs.promises.opendir('copy', { recursive: true }))
  found.push(`${entry.parentPath} ${entry.name}`);
show(found.sort());
const inner = fs.opendirSync('copy/inner', { encoding: 'hex' });
show(inner.readSync().name, inner.closeSync());
