/** `node:os`, which describes a small Linux machine. */
import os from 'node:os';
import { linuxModule } from '../bindings/linux-modules.ts';
import type { Guest } from '../guest/guest.ts';
import { USER_ID } from '../guest/process/process-credentials.ts';
import { WORKING_DIRECTORY } from '../guest/project.ts';

const GIGABYTE = 2 ** 30;

const LOOPBACK = {
  address: '127.0.0.1',
  netmask: '255.0.0.0',
  family: 'IPv4',
  mac: '00:00:00:00:00:00',
  internal: true,
  cidr: '127.0.0.1/8',
};

export function createOs(guest: Guest): object {
  const ownAddress = guest.hostNames.addressOf(guest.nodeId);
  const networkInterface = {
    address: ownAddress,
    netmask: '255.255.0.0',
    family: 'IPv4',
    mac: '02:00:00:00:00:01',
    internal: false,
    cidr: `${ownAddress}/16`,
  };
  const variable = (name: string): string | undefined => guest.process.env[name] || undefined;
  const functions = {
    getPriority: () => 0,
    hostname: () => guest.hostName,
    platform: () => 'linux',
    type: () => 'Linux',
    arch: () => 'x64',
    release: () => '6.1.0',
    version: () => '#1 SMP',
    machine: () => 'x86_64',
    uptime: () => guest.clock.monotonicMicros() / 1e6,
    cpus: () => [{ model: 'simulated', speed: 1_000, times: { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 } }],
    availableParallelism: () => 1,
    loadavg: () => [0, 0, 0],
    totalmem: () => 8 * GIGABYTE,
    freemem: () => 4 * GIGABYTE,
    tmpdir: () => (variable('TMPDIR') ?? variable('TMP') ?? variable('TEMP') ?? '/tmp').replace(/(?<=.)\/$/, ''),
    homedir: () => variable('HOME') ?? WORKING_DIRECTORY,
    networkInterfaces: () => ({ lo: [{ ...LOOPBACK }], eth0: [{ ...networkInterface }] }),
    userInfo(options?: { readonly encoding?: string }) {
      const encode = (text: string): string | Buffer => (options?.encoding === 'buffer' ? Buffer.from(text) : text);
      return { uid: USER_ID, gid: USER_ID, username: encode('node'), homedir: encode(WORKING_DIRECTORY), shell: null };
    },
  };
  // In Node.js, `${os.hostname}` works without calling the function.
  for (const [name, read] of Object.entries(functions))
    if (Symbol.toPrimitive in Reflect.get(os, name)) Reflect.set(read, Symbol.toPrimitive, () => read());
  return { ...linuxModule('os'), ...functions, EOL: '\n', devNull: '/dev/null' };
}
