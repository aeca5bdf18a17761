/** The HTTP file stores to compare. Each uses three masters, four storage servers, a gateway and three replicas. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { startBarkfs, until } from './local-barkfs.ts';

export interface FileStore {
  urlOf(file: string): string;
  readonly headers: Readonly<Record<string, string>>;
  readonly pids: readonly number[];
  stop(): Promise<void>;
}

export const FILE_STORES: Readonly<Record<string, (folder: string) => Promise<FileStore>>> = {
  SeaweedFS: seaweedfs,
  'BarkFS --no-tls': (folder) => barkfs(folder, '--no-tls'),
  BarkFS: (folder) => barkfs(folder, '--tls'),
};

async function barkfs(folder: string, option: string): Promise<FileStore> {
  const { client, pidOf, stop } = await startBarkfs(folder, [option]);
  const { url, token } = client.connection;
  const pids = (await client.status()).nodes.map(({ name }) => pidOf(name));
  return { urlOf: (file) => `${url}/${file}`, headers: { authorization: `Bearer ${token}` }, pids, stop };
}

async function seaweedfs(folder: string): Promise<FileStore> {
  const processes: ChildProcess[] = [];
  const start = (role: string, port: number, ...options: string[]): void => {
    const cwd = path.join(folder, String(port));
    fs.mkdirSync(cwd);
    const address = ['-ip=127.0.0.1', '-ip.bind=127.0.0.1', `-port=${port}`];
    processes.push(spawn('weed', [`-logdir=${cwd}`, role, ...address, ...options], { cwd, stdio: 'ignore' }));
  };
  const masterPorts = [7701, 7702, 7703];
  const masters = masterPorts.map((port) => `127.0.0.1:${port}`).join();
  for (const port of masterPorts)
    start('master', port, '-mdir=.', `-peers=${masters}`, '-defaultReplication=002', '-volumeSizeLimitMB=2000');
  for (const port of [7704, 7705, 7706, 7707]) start('volume', port, '-dir=.', '-max=16', `-mserver=${masters}`);
  start('filer', 7700, `-master=${masters}`, '-defaultReplicaPlacement=002');
  const urlOf = (file: string): string => `http://127.0.0.1:7700/${file}?fsync=true`;
  const stop = async (): Promise<void> => {
    await Promise.all(processes.filter((each) => each.kill('SIGKILL')).map((each) => once(each, 'exit')));
  };
  const accepts = (_: unknown, number: number): Promise<boolean> =>
    fetch(urlOf(`ready-${number}`), { method: 'PUT', body: Buffer.alloc(4_096) }).then(
      ({ status }) => status === 201,
      () => false,
    );
  // Concurrent writes fail until the masters have created volumes.
  const isReady = async (): Promise<boolean> =>
    !(await Promise.all(Array.from({ length: 16 }, accepts))).includes(false);
  await until('SeaweedFS to start', isReady).catch(async (error) => {
    await stop();
    throw error;
  });
  return { urlOf, headers: {}, pids: processes.map(({ pid }) => pid!), stop };
}
