/** Reads and updates test files in the `datadriven` format used by etcd and CockroachDB. */
import fs from 'node:fs';
import { expect, it } from 'vitest';
import { findOracle, skipForMissingOracle } from '../../../../../testing/test-kit.ts';

/** Declares a test for each file in one of etcd's testdata directories. Each file gets a fresh `run` function. */
export function testFilesOfEtcd(name: string, createRun: () => (command: Command) => string): void {
  const folder = findOracle(`etcd-raft/${name}`);
  const files = folder === undefined ? [] : fs.readdirSync(folder);
  it(`etcd's ${name}/testdata files exist`, (context) => {
    if (folder === undefined) skipForMissingOracle(context);
    expect(files).not.toEqual([]);
  });
  it.each(files)(`${name}/testdata/%s is reproduced byte for byte`, (file) => {
    const text = fs.readFileSync(`${folder}/${file}`, 'utf8');
    expect(rewrite(text, createRun())).toBe(text);
  });
}

export interface Command {
  readonly name: string;
  /** Arguments such as `key=value` and `key=(v,w)`. */
  readonly args: ReadonlyMap<string, readonly string[]>;
  readonly input: string;
}

/** Returns the file with the expected output replaced by the results of `run`. */
export function rewrite(text: string, run: (command: Command) => string): string {
  const lines = text.split('\n');
  const written: string[] = [];
  for (let at = 0; at < lines.length; at += 1) {
    const line = lines[at]!;
    written.push(line);
    if (line === '' || line.startsWith('#')) continue;
    const input: string[] = [];
    for (at += 1; lines[at] !== '----'; at += 1) {
      written.push(lines[at]!);
      input.push(lines[at]!);
    }
    written.push(
      '----',
      ...run(parseCommand(line, input.join('\n')))
        .replace(/\n$/, '')
        .split('\n'),
    );
    while (at + 1 < lines.length && lines[at + 1] !== '') at += 1;
  }
  return written.join('\n');
}

function parseCommand(line: string, input: string): Command {
  const name = line.split(' ', 1)[0]!;
  const args = new Map<string, readonly string[]>();
  for (const match of line.slice(name.length).matchAll(/(\w+)=(?:\(([^)]*)\)|(\S+))/g)) {
    const values = match[2] ?? match[3]!;
    args.set(match[1]!, values === '' ? [] : values.split(',').map((value) => value.trim()));
  }
  return { name, args, input };
}
