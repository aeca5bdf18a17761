/** Tests when a suspicion at the end of a run becomes a finding. */
import type { ProcessState } from '@barksim/processes';
import { HOUR, SECOND } from '@barksim/sim-core';
import { beforeAll, describe, expect, it } from 'vitest';
import { END_RULES } from '../../src/rules/end-rules.ts';
import { withoutLostMember } from '../../src/rules/failing-over.ts';
import { createState, placeProcess } from '../support/scripted-machine.ts';
import { ScriptedProcess } from '../support/scripted-process.ts';

const RUN: any = {
  plan: { faults: [], usualRoutes: { shop: ['POST /orders'] } },
  groups: { shop: [0] },
  isOn: () => true,
  faultsEnd: true,
  faultsEndMicros: 10 * SECOND,
  durationMicros: 20 * SECOND,
  limitMicros: 100 * SECOND,
};

let state: ProcessState;

beforeAll(async () => void (state = await createState()));

/** The run is at 40 s. The shop is node 0, and its clock is one second ahead. */
function viewOf(shop: ScriptedProcess, tcp: object = {}, hasLostDb = false): any {
  placeProcess(state, Object.assign(shop.at(41).guest, { tcp: { listeningPorts: [80], connections: [], ...tcp } }));
  const states = [state, {}, {}];
  return {
    nodeCount: 3,
    nowMicros: 40 * SECOND,
    monotonicClockOf: () => 41 * SECOND,
    isUp: () => true,
    isLost: (node: number) => hasLostDb && node === 2,
    stateOf: (node: number) => states[node],
    nameOf: (node: number) => shop.guest.options.hostNames[node],
  };
}

const suspect = (view: any): string[] =>
  END_RULES.flatMap((rule) => rule.suspect('shop', 0, view, RUN)).map(
    ({ subject, dueMicros }) => `${subject} at ${dueMicros / SECOND}`,
  );

describe('an unanswered request', () => {
  it.each([
    [5, [110]],
    [21, [120]],
    [22, []],
  ])("that arrived at %i s on the node's clock is due at %j", (seconds, due) => {
    const shop = new ScriptedProcess();
    shop.at(seconds).receive();
    expect(suspect(viewOf(shop))).toEqual(due.map((at) => `shop does not answer POST /orders at ${at}`));
  });

  it.each([
    ['a timeout', { delayMicros: 300 * SECOND }, {}, 306],
    ['two ticks of an interval', { delayMicros: 300 * SECOND, isInterval: true }, {}, 612],
    ['no timer beyond an hour', { delayMicros: 2 * HOUR }, {}, 110],
    ['no timer that was set after the limit', { delayMicros: SECOND, setAtMicros: 112 * SECOND }, {}, 110],
    ['TCP keepalive probes', { delayMicros: SECOND }, { keepAliveMicros: 200 * SECOND }, 272],
  ])('waits for %s', (_what, timer, connection, due) => {
    const shop = new ScriptedProcess();
    shop.at(5).receive();
    shop.timers.push({ setAtMicros: 5 * SECOND, ...timer });
    expect(suspect(viewOf(shop, { connections: [connection] }))).toEqual([
      `shop does not answer POST /orders at ${due}`,
    ]);
  });
});

it.each([
  [false, 'shop does not resume serving at 110'],
  [true, 'shop does not resume serving after a member is lost at 110'],
])('a service that is not listening has not recovered (lost member: %s)', (hasLostDb, suspicion) => {
  expect(suspect(viewOf(new ScriptedProcess(), { listeningPorts: [] }, hasLostDb))).toEqual([suspicion]);
});

it.each([
  [5, 30, 1, true],
  [4, 30, 1, false],
  [5, 29, 1, false],
  [5, 30, 16, false],
])(
  'gives up on a client that tried a lost member %i times in %i s and has a %i s timer: %s',
  (tries, waited, timer, isOver) => {
    const shop = new ScriptedProcess();
    for (let count = 0; count < tries; count += 1) shop.at(20).connect('db1');
    shop.watched.noteTimer(timer * SECOND);
    const view = viewOf(shop, {}, true);
    const { check, gracePeriod } = withoutLostMember({
      check: () => 'no order',
      gracePeriod: { isExplicit: false },
    } as never);
    expect(gracePeriod!.isExhausted!(view, waited * SECOND, 0)).toBe(isOver);
    expect(check(view)).toContain(
      'no order. db1 went down permanently, but shop has not tried any other cluster member.',
    );
  },
);
