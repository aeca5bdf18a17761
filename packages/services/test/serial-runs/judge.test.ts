import { describe, expect, it } from 'vitest';
import { isSameOutcome, judge, ordersFor } from '../../src/serial-runs/judge.ts';
import type { Outcome } from '../../src/serial-runs/script.ts';
import { NO_NOISE } from '../../src/serial-runs/snapshots/compare.ts';
import type { Tables } from '../../src/serial-runs/snapshots/snapshot.ts';
import { subjectsOf } from '../support/scripted-process.ts';

const data = (balance: number) => ({ nodes: { db: { accounts: [{ balance }] } }, unreadable: {} });

/** Returns the outcome of sending the same request once per status. */
function outcomeOf(statuses: readonly number[], balance: number, more: Partial<Outcome> = {}): Outcome {
  return {
    replies: statuses.map((status) => ({ example: 0, status, isAccepted: status === 200 })),
    state: data(balance),
    ...more,
  };
}

/** Each payment adds 5. */
const SERIAL = [outcomeOf([], 0), outcomeOf([200], 5), outcomeOf([200, 200], 10, { bodies: data(10) })];

function judgmentOf(
  mode: string,
  outcome: Outcome,
  { serial = SERIAL, route = 'POST /pay', accept = [] as string[], generated = [] as string[] } = {},
) {
  const sending = { mode, order: [0, 0], examples: [{ route }] };
  const expected = { ...NO_NOISE, generated, serial, how: 'it is delayed' };
  return judge(sending as never, outcome, expected, (title) => accept.includes(title));
}

const findingsOf = (...args: Parameters<typeof judgmentOf>) => [judgmentOf(...args).finding ?? []].flat();

it.each([
  [
    [true, true],
    ['01', '10'],
  ],
  [
    [true, false],
    ['01', '10', '0'],
  ],
  [
    [false, false],
    ['01', '10', '0', '1', ''],
  ],
])('requests that are accepted as %j may have run in the orders %j', (accepted, orders) => {
  const replies = accepted.map((isAccepted, example) => ({ example, status: 0, isAccepted }));
  expect(ordersFor(replies).map((order) => order.join(''))).toEqual(orders);
});

describe('a race', () => {
  it.each([
    [[200, 200], 10, []],
    [[200, 409], 5, []],
    [[200, 200], 5, ['POST /pay twice at once (db.accounts.balance)']],
    [[200, 500], 5, ['warning: POST /pay twice at once: one fails']],
    [[200, 0], 10, ['warning: POST /pay twice at once: one fails']],
  ])('with the statuses %j and the balance %i gives %j', (statuses, balance, subjects) => {
    expect(subjectsOf(findingsOf('race', outcomeOf(statuses, balance)))).toEqual(subjects);
  });

  it('only gets a warning if the data is correct but the responses differ', () => {
    const serial = [outcomeOf([200, 409], 5)];
    expect(
      subjectsOf([
        ...findingsOf('race', outcomeOf([200, 200], 5), { serial }),
        ...findingsOf('race', outcomeOf([200, 200], 10, { bodies: data(5) })),
      ]),
    ).toEqual([
      'warning: POST /pay twice at once: more succeed than in a serial run',
      'warning: POST /pay twice at once: a reply differs',
    ]);
  });

  it('is reported with its statuses and its data', () => {
    expect(findingsOf('race', outcomeOf([200, 0], 7))[0]!.seen.split('\n')).toEqual([
      'POST /pay twice at once: neither serial order produces this data',
      'it is delayed',
      'the requests get 200 and no reply in the race, and 200 and 200 one at a time',
      'after the race, balance is 7 instead of 10 in db.accounts',
    ]);
  });
});

describe('an accepted difference', () => {
  const RACE = 'POST /pay twice at once';
  const item = { id: 'item-1', views: 2, stock: 8 };
  const other = { id: 'item-2', views: 0, stock: 0 };
  const order = { item: 'item-1' };
  const withTables = (tables: Tables, statuses = [200, 200]): Outcome =>
    outcomeOf(statuses, 0, {
      state: { nodes: { db: { items: [item, other], orders: [order], ...tables } }, unreadable: {} },
    });
  const options = (...subjects: string[]) => ({
    serial: [withTables({})],
    generated: ['db.items.id', 'db.orders.item'],
    accept: subjects.map((subject) => `data/serializable: ${subject}`),
  });
  const lostView = { items: [{ ...item, views: 1 }, other] };

  it.each<[string, Tables, string | undefined]>([
    ['db.items.views', lostView, undefined],
    ['db.items.views', { items: [{ ...item, views: 1, stock: 9 }, other] }, 'db.items.stock'],
    ['db.items.views', { items: [{ ...item, views: 1 }] }, 'missing row in db.items'],
    ['db.items.views', { ...lostView, orders: [{ item: 'item-2' }] }, 'db.items.id'],
    ['extra row in db.orders', { orders: [order, order] }, undefined],
    ['db.orders.item', { orders: [{ item: 'item-2' }] }, undefined],
    ['extra row in db.items', { items: [{ ...item, id: 'item-0' }, item, other] }, undefined],
    ['extra row in db.items', { items: [item, other, { id: 'item-3' }], orders: [{ item: 'item-2' }] }, 'db.items.id'],
    ['extra row in db.items', { items: [{ ...item, stock: 9 }, other, other] }, 'db.items.stock'],
  ])('in %s, with the tables %j, leaves the difference %s', (part, tables, wrong) => {
    for (const subject of [`${RACE} (${part})`, `any request (${part})`]) {
      const { finding, accepted } = judgmentOf('race', withTables(tables), options(subject));
      expect([finding?.subject, accepted[0]?.subject]).toEqual([wrong && `${RACE} (${wrong})`, subject]);
    }
  });

  it('is the only one in its title', () => {
    const [finding] = findingsOf('race', withTables({ items: [{ ...item, views: 1, stock: 9 }, other] }), options());
    expect(finding!.subject).toBe(`${RACE} (db.items.stock)`);
    expect(finding!.seen).toContain('differences besides the one in the title: db.items.views');
  });

  it('still fails on another route', () => {
    const findings = findingsOf('race', withTables(lostView), options('POST /view twice at once (db.items.views)'));
    expect(subjectsOf(findings)).toEqual([`${RACE} (db.items.views)`]);
  });

  it.each([
    ['a reply differs', [200, 200], { ...withTables({}), bodies: data(2) }],
    ['more succeed than in a serial run', [200, 200], withTables({}, [200, 409])],
    ['one fails', [200, 500], withTables({})],
  ])('does not hide the warning that %s', (warning, statuses, serial) => {
    const outcome = { ...withTables(lostView, statuses), bodies: data(1) };
    const findings = findingsOf('race', outcome, { ...options(`${RACE} (db.items.views)`), serial: [serial] });
    expect(subjectsOf(findings)).toEqual([`warning: ${RACE}: ${warning}`]);
  });
});

describe('a fault', () => {
  it('reports a difference as accepted if it only lasts until the retry', () => {
    const subject = 'any request (db.accounts.balance)';
    const outcome = outcomeOf([500, 200], 5, { beforeRetry: data(3) });
    const judgment = judgmentOf('fault', outcome, { accept: [`data/atomic: ${subject}`] });
    expect(judgment).toMatchObject({ finding: undefined, accepted: [{ subject }] });
  });

  it.each([
    ['POST /pay', [200], 5, []],
    ['POST /pay', [500, 200], 10, []],
    ['POST /pay', [200], 0, ['POST /pay with a fault (db.accounts.balance)']],
    ['POST /pay', [500], 3, ['POST /pay with a fault (db.accounts.balance)']],
    ['POST /pay', [400], 3, ['warning: POST /pay is refused after a fault, but changes data']],
    ['GET /pay', [200], 0, []],
    ['GET /pay', [200], 3, ['warning: GET /pay is answered after a fault, but half applied']],
  ])('in %s with the statuses %j and the balance %i gives %j', (route, statuses, balance, subjects) => {
    expect(subjectsOf(findingsOf('fault', outcomeOf(statuses, balance), { route }))).toEqual(subjects);
  });

  it.each([
    [0, []],
    [3, ['warning: POST /pay is half applied until a retry']],
  ])('that leaves the balance %i until a retry gives %j', (balance, subjects) => {
    expect(subjectsOf(findingsOf('fault', outcomeOf([500, 200], 5, { beforeRetry: data(balance) })))).toEqual(subjects);
  });

  it.each([
    [[200], 0, 'POST /pay succeeds, but its changes are lost'],
    [[500, 200], 0, 'POST /pay succeeds, but its changes are lost'],
    [[200], 3, 'no run of POST /pay without faults leaves this data'],
  ])('with the statuses %j and the balance %i is summarized as "%s"', (statuses, balance, summary) => {
    expect(findingsOf('fault', outcomeOf(statuses, balance))[0]!.seen.split('\n')[0]).toBe(summary);
  });

  it.each([
    ['/balance', 'status 200'],
    ['/balance?of=ada', "url '/balance?of=ada', status 200"],
  ])('that changes a read of %s is reported as a different response', (target, details) => {
    const reading = (body: number): Outcome => {
      const replies = { 'GET /balance': [{ target, status: 200, body }] };
      return outcomeOf([200], 0, { state: { nodes: { replies }, unreadable: {} } });
    };
    expect(findingsOf('fault', reading(3), { serial: [reading(5)] })[0]!.seen).toContain(
      `body is 3 instead of 5 in the response to GET /balance (${details})`,
    );
  });

  it('is reported with what the first attempt wrote and left out', () => {
    expect(
      findingsOf('fault', outcomeOf([500, 200], 8, { beforeRetry: data(3) }))[0]!
        .seen.split('\n')
        .slice(2, 5),
    ).toEqual([
      'the request and its retry get 500 and 200',
      'written: db.accounts: balance from 0 to 3',
      'missing: db.accounts: balance from 3 to 5',
    ]);
  });
});

it.each([
  [200, 5, 5, true],
  [409, 5, 5, false],
  [200, 6, 5, false],
  [200, 5, 6, false],
])(
  'an outcome with status %i, balance %i and body %i equals one with 200, 5 and 5: %s',
  (status, balance, body, isSame) => {
    const other = outcomeOf([status], balance, { bodies: data(body) });
    expect(isSameOutcome(outcomeOf([200], 5, { bodies: data(5) }), other, NO_NOISE)).toBe(isSame);
  },
);
