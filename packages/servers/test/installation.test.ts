import { expect, it } from 'vitest';
import { MONGO } from '../src/mongo/launch.ts';
import { MYSQL } from '../src/mysql/launch.ts';
import { POSTGRES } from '../src/postgres/launch.ts';
import { findInstallation } from '../src/real/installation.ts';

it.runIf(process.platform === 'linux').each([
  { product: POSTGRES, command: /Install it: sudo \S+ install postgresql/ },
  { product: MYSQL, command: /Install it: sudo \S+ install mariadb-server/ },
  { product: MONGO, command: /Install it: micromamba create -c conda-forge -p \S+ mongodb/ },
])('names the command that installs a missing $product.name', ({ product, command }) => {
  const missing = { ...product, programs: ['no-such-program'], variable: 'BARKSIM_UNSET' };
  expect(() => findInstallation(missing, {})).toThrow(command);
});
