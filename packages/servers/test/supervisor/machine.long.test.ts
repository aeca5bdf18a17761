/** Tests that the supervisor hides the real machine, confines the server, and reports what it doesn't support. */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { HIDDEN_SETTINGS } from '@barksim/processes';
import { listenToPreparations } from '@barksim/sim-core/internal';
import { sized, temporaryFolder, workingDirectory, writeProject } from '../../../../testing/test-kit.ts';
import { giveToServer } from '../../src/supervised/server-directory.ts';
import { SupervisedServer } from '../../src/supervised/supervised-server.ts';
import { encodeRequest, NO_CLOCK } from '../../src/supervised/supervisor-messages.ts';
import { listServerProcesses, type ServerProcess } from '../server-processes.ts';
import { superviseCase, useProgram } from './run-case.ts';
import type { SupervisedCase } from './supervised-case.ts';

const program = useProgram('machine');
const supervise = (...args: string[]): SupervisedCase => superviseCase(program(), args);

function processesOf({ server }: SupervisedCase): ServerProcess[] {
  return listServerProcesses(process.pid).filter(({ directory }) => directory === server.directory);
}

function supervisorOf(supervised: SupervisedCase): number {
  return processesOf(supervised).find(({ parent }) => parent === process.pid)!.pid;
}

it("provides a fixed user and folder, the node's network, and an empty /tmp on each boot", () => {
  const identity = supervise('identity');
  const expected =
    'barksim@node:/data, process 100\npeer 10.0.0.2\nlo 127.0.0.1\neth0 10.0.0.1\n/tmp/new\n1 processor\n';
  expect([identity.run(), identity.run()]).toEqual([expected, expected]);
});

it('produces the same run for a seed regardless of the directory or earlier runs', () => {
  const first = supervise('entropy');
  const second = supervise('entropy');
  const output = first.run(1);
  const other = second.run(2);
  expect(second.server.history).not.toBe(first.server.history);
  expect([second.run(1), second.server.history]).toEqual([output, first.server.history]);
  for (const line of [/^random .*/, /^[\d ]+$/m]) expect(line.exec(other)![0]).not.toBe(line.exec(output)![0]);
  expect(output.match(/(?<=^entry )\S+/gm)).toEqual(['.', '..', 'a', 'b', 'c', 'd', 'e', 'f']);
});

it('keeps the server from changing anything outside, even if its real user could', () => {
  const folder = path.dirname(program());
  const victim = path.join(folder, 'victim');
  fs.writeFileSync(victim, 'intact');
  giveToServer(victim);
  const look = (): unknown => [fs.readdirSync(folder), fs.readFileSync(victim, 'utf8'), fs.statSync(victim).mode];
  const before = look();
  expect(supervise('escapes', folder, String(process.pid)).run()).not.toContain(' = ');
  expect(look()).toEqual(before);
});

it('hides the same settings files as for a Node.js process, however they are accessed', () => {
  const folder = path.join(path.dirname(program()), 'project');
  const names = '.env .env.example .env.example.old .env.local .env.sample .env.template .environment .envrc .npmrc';
  fs.mkdirSync(folder);
  for (const name of names.split(' ')) fs.writeFileSync(path.join(folder, name), `${name}\n`);
  fs.symlinkSync('.env', path.join(folder, 'link'));
  const ways = '"$1/.env" .env ../project/./.env link /data/own /proc/self/cwd/.env /proc/self/fd/3/.env';
  const script = `ln -s "$1/.env" own; cd "$1"; exec 3< .; cat ${names} ${ways} 2> /dev/null; ls -A`;
  const visible = names.split(' ').filter((name) => !HIDDEN_SETTINGS.test(name));
  expect(visible).toHaveLength(4);
  expect(superviseCase('/bin/sh', ['-c', script, 'sh', folder]).run().trim().split('\n')).toEqual([
    ...visible,
    ...visible,
    'link',
  ]);
  expect(superviseCase('/bin/sh', ['-c', 'echo own > .env; cat .env']).run()).toBe('own\n');
});

it('hides git-ignored files in a repository, except for a folder that an argument points into', () => {
  writeProject({
    '.gitignore': 'local\ntarget',
    '.env': 'A=1\n',
    'local/a': 'hidden',
    'target/a': '',
    'target/b': 'built\n',
  });
  const repository = workingDirectory();
  fs.chmodSync(repository, 0o755);
  execFileSync('git', ['init', '--quiet', repository]);
  const script = 'cd "${0%/*}/.."; cat .env local/a target/b 2> /dev/null; ls';
  const installation = { name: 'sh', major: 0, binary: '/bin/sh', identity: '' };
  const launch = {
    installation,
    args: ['-c', script, `${repository}/target/a`],
    port: 0,
    showsOutput: true,
    repository,
  };
  const server = new SupervisedServer(launch, new Map());
  onTestFinished(() => server.close());
  expect(server.exchange({ operation: 'boot', ...NO_CLOCK }).printed).toBe('A=1\nbuilt\ntarget\n');
});

it('hides .git and empty folders, and says what a failed program used and may have needed', () => {
  writeProject({ '.gitignore': 'bin\ngenerated.py', 'src/main.py': '', 'src/generated.py': '', 'bin/start': '' });
  const repository = workingDirectory();
  const binary = `${repository}/bin/start`;
  fs.writeFileSync(binary, `#!/usr/bin/env sh\ncd '${repository}'; ls -A; ls src; exit 1`);
  for (const file of [repository, binary]) fs.chmodSync(file, 0o755);
  for (const name of ['empty/inner', 'src/empty']) fs.mkdirSync(`${repository}/${name}`, { recursive: true });
  execFileSync('git', ['init', '--quiet', repository]);
  const notices: string[] = [];
  onTestFinished(listenToPreparations((text) => notices.push(text)));
  const installation = { name: 'start', major: 0, binary, identity: '' };
  const server = new SupervisedServer({ installation, args: [], port: 0, showsOutput: true, repository }, new Map());
  onTestFinished(() => server.close());
  expect(server.exchange({ operation: 'boot', ...NO_CLOCK }).printed).toBe('.gitignore\nbin\nsrc\nmain.py\n');
  for (const text of [`using ${repository}/bin (`, `hiding ${repository}/src/generated.py (`, 'set PATH in `env`'])
    expect(notices).toContainEqual(expect.stringContaining(text));
});

it('marks a file as changed once the server can store into it, so that the next run restores it', () => {
  const mapping = supervise('mapping');
  const file = path.join(mapping.server.directory, 'data/file');
  fs.writeFileSync(file, 'old');
  giveToServer(file);
  fs.utimesSync(file, 1, 1);
  mapping.request({ operation: 'boot' });
  expect(fs.statSync(file).mtimeMs).not.toBe(1_000);
});

it('refuses unsupported calls, and reports each once', () => {
  const refusals = supervise('refusals');
  expect(refusals.boot().refusedCalls).toEqual([
    'chroot',
    'number 999',
    'sendto for broadcast or multicast',
    'sendto for Unix datagrams',
    'socket of the family 17',
    'setsockopt with SO_TXTIME at level SOL_SOCKET',
    'setsockopt with option 999 at level IPPROTO_TCP',
    'ioctl with the command 0x8905',
    'prctl with the option 36',
    'setrlimit of the resource 1',
    'setitimer with processor time',
  ]);
  expect(refusals.output).not.toMatch(/ = \d+$/m);
});

it('has no IPv6, terminal or root privileges, and does not report these as refused calls', () => {
  const failures = supervise('failures');
  expect(failures.boot().refusedCalls).toBeUndefined();
  expect(failures.output).toMatch(/family not supported.*\n.*Inappropriate ioctl.*\n.*not permitted\n$/);
});

it('supports every call in a typical startup script', () => {
  const script = 'ulimit -s 4096; id -un > a; cp a b; mv b c; chmod 600 c; sed -i s/sim/s/ c; ls -l > a; cat c';
  expect(superviseCase('/bin/sh', ['-ec', script]).run()).toBe('barks\n');
});

it('lets barksim refuse or accept a connection from the server', () => {
  const client = supervise('client');
  const refused = client.boot().connects![0]!;
  expect(refused.peer).toEqual({ address: '10.0.0.2', port: 80 });
  const { connection } = client.request({ operation: 'close', connection: refused.connection }).connects![0]!;
  client.request({ operation: 'connected', connection });
  const { outputs } = client.request({ operation: 'send', connection, bytes: 'echo' });
  expect(outputs).toEqual([{ connection, bytes: 'echo', isClosed: true }]);
  expect(client.output).toMatch(/: Connection refused\n.* = 0\n$/);
});

it('ends a busy-wait for another thread at the same virtual time in every run', () => {
  const loop = supervise('waiting_loop');
  expect(loop.run()).toBe(loop.run());
});

it.each([
  ['counting_loop', /thread 100 is at \S+\/machine\+0x\w+, and its last call was getppid/],
  ['memory_counting_loop', /thread 100 is at \S+\/machine\+0x\w+, and its last call was getppid/],
  ['calling_loop', /thread 100 is at \S+\+0x\w+, and its last call was getppid/],
])('says where a server spins: %s', (name, place) => {
  expect(() => superviseCase(program(), [name], ['--max-busy', '200']).run()).toThrow(place);
});

it('leaves no processes or shared memory behind if it is killed', async () => {
  const idle = supervise('idle');
  idle.boot();
  expect(processesOf(idle)).toHaveLength(3);
  process.kill(supervisorOf(idle), 'SIGKILL');
  while (processesOf(idle).length > 0) await setTimeout(10);
  fs.rmSync(idle.server.directory, { recursive: true });
  expect(fs.readFileSync('/proc/sysvipc/shm', 'utf8')).not.toContain(String(0x6261726b));
});

it('does not grow with the number of boots', () => {
  const idle = supervise('idle');
  const sizeAfter = (boots: number): unknown => {
    for (let count = 0; count < boots; count += 1) idle.boot();
    const folder = `/proc/${supervisorOf(idle)}`;
    const memory = /VmData.*/.exec(fs.readFileSync(`${folder}/status`, 'utf8'))![0];
    return [memory, fs.readdirSync(`${folder}/fd`).length, processesOf(idle).length];
  };
  expect(sizeAfter(5)).toEqual(sizeAfter(sized(10, 1_000)));
});

it.each(['ptrace', 'seccomp'])('says that the machine forbids %s', (feature) => {
  const supervisor = path.join(supervise('idle').server.directory, 'supervisor');
  const directory = temporaryFolder('forbidden-');
  fs.mkdirSync(path.join(directory, 'data'));
  const input = encodeRequest({ operation: 'boot', monotonicMicros: 0, wallMicros: 0, syncMicros: 0 });
  const command = [program(), 'forbid', feature, supervisor, directory, '/bin/true'];
  const reply = execFileSync('/bin/sh', ['-c', 'cat | "$@" 3<&0 4>&1', 'sh', ...command], { input });
  expect(reply.toString('latin1')).toContain(`${feature} (Operation not permitted)`);
});

it('does not expose loopback ports to other nodes', () => {
  expect(supervise('listeners').boot().listens).toEqual([7001]);
});
