/** The story and the page of `examples/async-raft` over each kind of connection, with written faults. */
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { workingDirectory } from '../../../../test-kit.ts';
import { installPackages } from '../support/install-packages.ts';
import { readContent } from '../support/open-page.ts';
import { barksim, parsed } from '../support/run-barksim.ts';

/** Three later faults follow the partition. */
const FAULTS = [
  { kind: 'partition', groups: [[0], [1, 2]], at: 1, until: 500_000 },
  { kind: 'call-fault', nodes: [1, 2], action: 'delay', durationMicros: 1_000, at: 1, until: 500_000 },
  ...[0, 1, 2].map((node) => ({ kind: 'pause', nodes: [node], at: 600_000 + node, until: 700_000 })),
];

const TRANSPORTS = ['http', 'tcp', 'grpc'];

it.each(TRANSPORTS)('a failure over %s names its faults, and the messages on its arrows', async (name) => {
  const at = (file: string): string => path.join(workingDirectory(), file);
  installPackages();
  fs.cpSync(new URL('../../../../examples/async-raft', import.meta.url), workingDirectory(), { recursive: true });
  fs.mkdirSync(at('src/node_modules'));
  fs.symlinkSync(new URL('../../../processes/node_modules/@grpc', import.meta.url), at('src/node_modules/@grpc'));
  const source = fs
    .readFileSync(at('sim/raft.sim.mjs'), 'utf8')
    .replace('import {', 'import { always,')
    .replace('checks: [', `faults: { draw: () => ${JSON.stringify(FAULTS)} }, $&`)
    .replace('checks: [', `$& always('ends early', ({ n }) => n[0].clockMicros < 750_000 || 'n1, n2 and n3 go on'),`);
  fs.writeFileSync(at('sim/raft.sim.mjs'), source);

  const { file } = parsed(await barksim(['run', name, '--seed', '0', '--json']));
  const story = JSON.stringify(JSON.parse(fs.readFileSync(at(file), 'utf8')).story);
  expect(story).toContain('Fault partition: groups {n1} {n2 n3}');
  expect(story).toMatch(/Fault: n\d sends [^"]* \(node n\d\)/);

  expect(await barksim(['view', file, '--out', 'page.html'])).toMatchObject({ status: 0 });
  const arrows = new Set<string>();
  JSON.parse(readContent(at('page.html')), (key, value) => {
    if (key === 'arrival' && value?.name !== undefined) arrows.add(value.name.replaceAll(/\d+/g, 'N'));
    return value;
  });
  // Over TCP, replies have only the id of their request.
  expect([...arrows]).toEqual(
    expect.arrayContaining([
      'vote request of term N',
      'vote of term N',
      'AppendEntries of term N after entry N',
      'ack of term N up to entry N',
    ]),
  );
});
