/** How to find and launch Redis. */
import { digestOf } from '@barksim/processes';
import { cached } from '../supervised/cache.ts';
import { nameOfImage, packImage, type Image } from '../supervised/image.ts';
import { findInstallation, type InstallationOptions, type Product } from '../supervised/installation.ts';
import type { ServerSetup } from '../supervised/launch.ts';
import { runSelfTest } from '../supervised/self-test.ts';

export const REDIS: Product = {
  name: 'Redis',
  programs: ['redis-server'],
  variable: 'BARKSIM_REDIS',
  packages: { apt: 'redis-server', dnf: 'redis', conda: 'redis-server' },
  versions: [7, 8],
  foldersOf: () => [],
  // Some distributions install Valkey as `redis-server`.
  readVersion: (output) => /\w+ server v=\d[\w.]*/.exec(output)?.[0].replace('server v=', ''),
};

/** On arm64, Redis reads `/proc/self/smaps` to check for an old kernel bug, and exits if it can't. */
const WITHOUT_KERNEL_TEST = ['--ignore-warnings', 'ARM64-COW-BUG'];
const EMPTY: Image = new Map();
const SELF_TEST =
  'TIME\r\nSADD set a b c d e f g h\r\nSPOP set 4\r\nSET key 1 EX 25\r\nBLPOP none 20\r\nPTTL key\r\nECHO awake\r\n';

/** Describes how to launch a Redis server. A relative `binary` is resolved against `base`. */
export function describeRedis(
  choice: InstallationOptions,
  base: string,
  port: number,
  args: readonly string[],
): ServerSetup {
  const { version, binary } = choice;
  return {
    digest: digestOf('redis', port, args, version, binary),
    prepare() {
      const installation = findInstallation(REDIS, choice, base);
      const basic = ['--port', String(port), '--bind', '0.0.0.0', '--protected-mode', 'no', ...WITHOUT_KERNEL_TEST];
      // The cache entry only records that this binary passed the self-test.
      cached(nameOfImage('redis', installation), () => {
        runSelfTest({ installation, args: basic, port }, EMPTY, SELF_TEST);
        return packImage(EMPTY);
      });
      return { launch: { installation, args: [...basic, ...args], port }, image: EMPTY };
    },
  };
}
