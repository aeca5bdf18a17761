import fs from 'node:fs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { MONGO } from '../../src/mongo/launch.ts';
import { MYSQL } from '../../src/mysql/launch.ts';
import { POSTGRES } from '../../src/postgres/launch.ts';
import { REDIS } from '../../src/redis/launch.ts';
import { findInstallation } from '../../src/supervised/installation.ts';

it.runIf(process.platform === 'linux').each([
  { product: POSTGRES, command: /Install it: sudo \S+ install postgresql/ },
  { product: MYSQL, command: /Install it: sudo \S+ install mariadb-server/ },
  { product: MONGO, command: /Install it: micromamba create -c conda-forge -p \S+ mongodb/ },
])('names the command that installs a missing $product.name', ({ product, command }) => {
  const missing = { ...product, programs: ['no-such-program'], variable: 'BARKSIM_UNSET' };
  expect(() => findInstallation(missing, {})).toThrow(command);
});

describe.runIf(process.platform === 'linux')('an installed program', () => {
  /** Returns the folder of a `postgres` that runs this script. */
  function folderWith(script: string, folderMode = 0o755, mode = 0o755): string {
    const folder = fs.mkdtempSync('/tmp/barksim-installation-');
    onTestFinished(() => fs.rmSync(folder, { recursive: true }));
    fs.writeFileSync(`${folder}/postgres`, `#!/bin/sh\n${script}`, { mode });
    fs.chmodSync(folder, folderMode);
    return folder;
  }
  const WORKS = 'echo "postgres (PostgreSQL) 16.4"';

  it('is refused with its output if it lacks a library', () => {
    const binary = folderWith('echo "libicu.so.70: cannot open" >&2; exit 127');
    expect(() => findInstallation(POSTGRES, { binary })).toThrow(/code 127\)\. Reinstall it.*\| libicu/s);
  });

  it('is chosen by its version', () => {
    const product = { ...POSTGRES, variable: 'BARKSIM_UNSET', foldersOf: () => [], packages: { conda: 'none' } };
    vi.stubEnv('PATH', [WORKS, WORKS.replace('16', '17')].map((script) => folderWith(script)).join(':'));
    onTestFinished(() => void vi.unstubAllEnvs());
    expect([{}, { version: 17 }].map((options) => findInstallation(product, options).major)).toEqual([16, 17]);
    expect(() => findInstallation(product, { version: 18 })).toThrow(
      /needs PostgreSQL 18, which is not installed, but PostgreSQL 16.4 and PostgreSQL 17.4 are.*none-18 none=18/,
    );
  });

  it('is rejected, and named in the error, if it is Valkey 9', () => {
    vi.stubEnv('BARKSIM_REDIS', `${folderWith('echo Valkey server v=9.1.0 sha=0:0')}/postgres`);
    onTestFinished(() => void vi.unstubAllEnvs());
    expect(() => findInstallation(REDIS, {})).toThrow(/^BARKSIM_REDIS is .* not Redis 7 to 8, but Valkey 9.1.0/);
  });

  it('is refused if it is not executable', () => {
    expect(() => findInstallation(POSTGRES, { binary: folderWith(WORKS, 0o755, 0o644) })).toThrow('chmod a+x');
  });

  it.runIf(process.getuid?.() === 0)('is skipped or rejected if only root can access it', () => {
    const hidden = folderWith(WORKS, 0o700);
    const open = folderWith(WORKS);
    expect(() => findInstallation(POSTGRES, { binary: hidden })).toThrow(/the user 'nobody' cannot run .* -p \/opt\//);
    vi.stubEnv('PATH', `${hidden}:${open}`);
    onTestFinished(() => void vi.unstubAllEnvs());
    expect(findInstallation({ ...POSTGRES, variable: 'BARKSIM_UNSET' }, {}).binary).toBe(`${open}/postgres`);
  });
});

it.each([
  ['postgres (PostgreSQL) 16.4 (Debian)', 'PostgreSQL 16.4', POSTGRES],
  ['mariadbd  Ver 10.11.6-MariaDB-0', 'MariaDB 10.11.6', MYSQL],
  ['mysqld  Ver 8.4.2 for Linux', 'MySQL 8.4.2', MYSQL],
  ['another program', undefined, MYSQL],
  ['db version v8.0.4\nBuild Info', 'MongoDB 8.0.4', MONGO],
])('reads %j as the version %s', (output, name, product) => {
  expect(product.readVersion(output)).toBe(name);
});
