/** Tests the story and page for `examples/async-raft` over each transport, using handwritten faults. */
import { expect, it } from 'vitest';
// oxlint-disable-next-line no-restricted-imports -- test support files are not exported
import { copyRaft, edit, SCENARIO } from '../../services/test/support/async-raft.ts';
import { readContent } from './support/open-page.ts';
import { failureOfSeed, writePage } from './support/write-page.ts';

/** The partition is followed by three more faults. */
const FAULTS = [
  { kind: 'partition', groups: [[0], [1, 2]], at: 1, until: 500_000 },
  { kind: 'call-fault', nodes: [1, 2], action: 'delay', durationMicros: 1_000, at: 1, until: 500_000 },
  ...[0, 1, 2].map((node) => ({ kind: 'pause', nodes: [node], at: 600_000 + node, until: 700_000 })),
];

const TRANSPORTS = ['http', 'tcp', 'grpc'];

it.each(TRANSPORTS)('a failure over %s describes its faults and labels its message arrows', async (name) => {
  copyRaft(name);
  const check = "always('ends early', ({ n }) => n[0].clockMicros < 750_000 || 'n1, n2 and n3 go on')";
  edit(SCENARIO, 'checks: [', `faults: { draw: () => ${JSON.stringify(FAULTS)} }, $& ${check},`);
  const failure = await failureOfSeed(SCENARIO, '0');
  const story = JSON.stringify(failure.story);
  expect(story).toContain('Fault: a partition separates n1 from n2 and n3');
  expect(story).toMatch(/Fault: n\d sends [^"]* \(node n\d\)/);

  const arrows = new Set<string>();
  JSON.parse(readContent(await writePage(SCENARIO, failure)), (key, value) => {
    if (key === 'arrival' && value?.name !== undefined) arrows.add(value.name.replaceAll(/\d+/g, 'N'));
    return value;
  });
  // Over TCP, a reply is identified only by its request id.
  expect([...arrows]).toEqual(
    expect.arrayContaining([
      'vote request for term N',
      'vote for term N',
      'AppendEntries for term N after entry N',
      'ack for term N up to entry N',
    ]),
  );
});
