/** Tests the Raft kit on real programs' output. All faults are explicit, so no test depends on its seed. */
import { beforeEach, describe, expect, it } from 'vitest';
import { defineScenario, type Check } from '@barksim/authoring';
import { raftKit, type RaftView } from '@barksim/authoring/raft';
import { withStory } from '@barksim/debugger';
import { callFromEventLoop, failureOf, runSeed, SECOND, type Scenario } from '@barksim/sim-core';
import { linuxClient, linuxServer, type ServerPlace } from '../../src/index.ts';
import { needEtcd } from '../installed-servers.ts';
import { needPython, pythonProgram } from '../python-program.ts';

const SOURCE = new URL('election.py', import.meta.url);
const KIT = raftKit({ group: 'node' });

const run = (scenario: Scenario) => callFromEventLoop(() => runSeed(scenario, '0'));

/** As in docs/reference/raft-kit.md. */
function raftView(line: string): RaftView | null {
  const match = /became ([a-z-]+) at term (\d+)/.exec(line);
  return match && { role: match[1] as RaftView['role'], term: Number(match[2]) };
}

/** node3 votes for node1, and loses power before node2 asks for its vote. */
function election(flags: readonly string[], checks: Check[] = [KIT]): Scenario {
  const program = pythonProgram(SOURCE);
  const member = linuxServer({
    ...program,
    args: ({ name }) => [...program.args, name, ...flags],
    port: 7000,
    ...(flags.includes('prose') && { raftView }),
  });
  return defineScenario({
    name: 'election',
    nodes: { node: [3, member], client: linuxClient(pythonProgram(SOURCE, 'client')) },
    faults: [{ kind: 'crash', nodes: ['node3'], at: 2 * SECOND, until: 2.5 * SECOND }],
    checks,
    duration: '4s',
  });
}

describe('an election in Python', () => {
  beforeEach(needPython);

  it.each(['json', 'prose'])('fails only if a vote is not synced, with its state in %s', async (format) => {
    expect((await run(election([format, 'no-sync']))).violations[0]?.property).toBe('raft/election-safety');
    expect(await run(election([format]))).toMatchObject({ verdict: 'pass', remarks: [] });
  });

  it("has a story with both leaders, the lost vote, and none of the client's pings", async () => {
    const scenario = election(['no-sync']);
    const failure = failureOf(scenario, await run(scenario))!;
    const { story } = await callFromEventLoop(() => withStory(scenario, failure));
    const text = story!.lines.map((line) => line.text).join('\n');
    expect(text).toMatch(
      /node1 becomes leader of term 1.*node3 loses unsynced writes.*node2 becomes leader of term 1/s,
    );
    expect(text).not.toContain('pings');
  });

  it('reports a missing kit as a warning for barksim-raft lines, and as an error for `raftView`', async () => {
    const advice = "add raftKit({ group: 'node' })";
    expect((await run(election(['json'], []))).remarks).toMatchObject([{ seen: expect.stringContaining(advice) }]);
    await expect(run(election(['prose'], []))).rejects.toThrow(advice);
  });
});

it("finds etcd's leader in its log, and passes the failover", async (context) => {
  const command = needEtcd(context).binary;
  const args = ({ name, peers }: ServerPlace): string[] => [
    `--name=${name}`,
    '--listen-peer-urls=http://0.0.0.0:2380',
    `--initial-advertise-peer-urls=http://${name}:2380`,
    `--initial-cluster=${peers.map((peer) => `${peer}=http://${peer}:2380`).join()}`,
  ];
  const scenario = defineScenario({
    name: 'etcd',
    nodes: { node: [3, linuxServer({ command, args, port: 2380, raftView })] },
    faults: [{ kind: 'crash', nodes: ['leader'], at: 4 * SECOND, until: 6 * SECOND }],
    checks: [KIT],
    duration: '9s',
  });
  const { verdict, coverage } = await run(scenario);
  expect(verdict).toBe('pass');
  expect(coverage['raft/candidate-to-leader']).toBeGreaterThan(1);
});
