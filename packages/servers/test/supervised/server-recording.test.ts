import fs from 'node:fs';
import path from 'node:path';
import zlib from 'node:zlib';
import { expect, it } from 'vitest';
import { addNodeLaunch, type ServerSetup } from '../../src/supervised/launch.ts';
import { hasChangedFile, hashProjectFiles } from '../../src/supervised/project-files.ts';
import { SupervisedRecording } from '../../src/supervised/server-recording.ts';
import { NO_CLOCK } from '../../src/supervised/supervisor-messages.ts';
import { placeOf } from '../scripted/recording-host.ts';
import { answering, INSTALLATION, scriptedSetup } from '../scripted/scripted-server.ts';
import { writeFiles } from '../write-files.ts';

const requestOf = (bytes: string) => ({ operation: 'send', connection: 0, bytes, ...NO_CLOCK }) as const;

/** The server replies with all its inputs so far. */
function appending(start = () => ''): ServerSetup {
  return scriptedSetup(() => {
    let state = start();
    return answering((bytes) => (state += bytes));
  });
}

/** Sends each letter as a request of a new run. */
function play(setup: ServerSetup, letters: string, saved?: string): SupervisedRecording {
  const recording = new SupervisedRecording(setup, placeOf(), saved, {});
  for (const letter of letters) recording.exchange(requestOf(letter));
  return recording;
}

function edit(saved: string, change: (json: string) => string): string {
  return zlib.gzipSync(change(zlib.gunzipSync(Buffer.from(saved, 'base64')).toString())).toString('base64');
}

it.each([
  ['ab', ['a', 'ab'], false],
  ['abc', ['a', 'ab', 'abc'], true],
  ['xb', ['x', 'xb'], true],
])('with a recording of ab, the requests %s get %j (from the server: %s)', (letters, replies, hasAsked) => {
  const setup = appending();
  const recording = play(setup, letters, play(setup, 'ab').save());
  expect([recording.listOutputs().filter(Boolean), recording.hasAskedProgram]).toEqual([replies, hasAsked]);
});

it("ignores a recording after the migration's files change, unless the server is not installed", () => {
  const setup = appending();
  const saved = play({ ...setup, sources: 'old' }, 'a').save();
  const serverRecordings = ['old', 'new', undefined].map((sources) => play({ ...setup, sources }, 'a', saved));
  expect(serverRecordings.map((recording) => recording.hasAskedProgram)).toEqual([false, true, false]);
});

it('ignores a recording from a different setup', () => {
  expect(play(appending(), 'a', play(appending(), 'a').save()).hasAskedProgram).toBe(true);
});

it.each([
  ['gone.py', false],
  ['main.py', true],
])('uses the real server if a program file changed, but not if it is missing: %s', (name, hasAsked) => {
  const setup = { ...appending(), project: writeFiles({ 'main.py': 'new' }) };
  const saved = edit(play(setup, 'a').save(), (json) => json.replace('"files":{}', `"files":{"${name}":"old"}`));
  expect(play(setup, 'a', saved).hasAskedProgram).toBe(hasAsked);
});

it('does not continue after a recorded reply that the server does not confirm', () => {
  const setup = appending();
  const forged = edit(play(setup, 'a').save(), (json) => json.replace('"bytes":"a"', '"bytes":"forged"'));
  expect(() => play(setup, 'ab', forged)).toThrow('replies from Scripted 1.0 for db1, and the installed');
});

it.each(['null', '{"digest":1,"entries":[]}', '{"digest":"","entries":[["",{"outputs":[]}]]}'])(
  'refuses the recording %s',
  (json) => {
    expect(() => play(appending(), '', zlib.gzipSync(json).toString('base64'))).toThrow(
      'the recording of db1 is corrupt',
    );
  },
);

it('forgets requests made on a branch', () => {
  const recording = play(appending(), 'a');
  expect(recording.branch((exchange) => exchange(requestOf('x'))).outputs[0]!.bytes).toBe('ax');
  expect(recording.exchange(requestOf('b')).outputs[0]!.bytes).toBe('ab');
});

it('notices a server that replies differently in two identical runs', () => {
  const starts = ['one', 'other'];
  const setup = appending(() => starts.shift()!);
  play(setup, 'a');
  expect(() => play(setup, 'a')).toThrow(
    /not deterministic: it replies differently to "a" \(at .*\) in two identical runs of db1\. It may/,
  );
});

it('hashes project files, except for secrets', () => {
  const project = path.join(
    writeFiles({ 'app/main': 'one', 'app/empty': '', 'app/.env': 'A=1', 'app-2/main': 'a' }),
    'app',
  );
  const hashes = hashProjectFiles(
    project,
    ['main', 'empty', '.env', '../app-2/main', 'gone'].map((name) => path.join(project, name)),
  );
  expect(hashes).toEqual({ empty: '0', main: expect.stringMatching(/^[\da-f]{64}$/) });
  expect(hasChangedFile(project, hashes)).toBe(false);
  fs.writeFileSync(path.join(project, 'main'), 'two');
  expect(hasChangedFile(project, hashes)).toBe(true);
});

it("adds a node's arguments, variables and files to those of its group", () => {
  const group = { launch: { installation: INSTALLATION, args: ['-a'], env: { A: '1' }, port: 1 }, image: new Map() };
  const { launch, image } = addNodeLaunch(group, {
    args: ['-b'],
    env: { B: '2' },
    files: { 'conf/a': 'a', 'conf/b': 'b' },
  });
  expect(launch).toMatchObject({ args: ['-a', '-b'], env: { A: '1', B: '2' } });
  expect(image).toEqual(new Map([['conf', new Map(['a', 'b'].map((name) => [name, Buffer.from(name)]))]]));
  expect(group.image.size).toBe(0);
});
