/** Tests complete stories, using handwritten runs. */
import { describe, expect, it } from 'vitest';
import type { RunCall } from '../../src/model/run-activity.ts';
import { composeStory } from '../../src/story/compose-story.ts';
import { at, call, failed, fault, fileCall, linesOf, ok, place, runOf, traced, type Happenings } from './activity.ts';

describe("a service's story", () => {
  const storyOf = (happenings: Happenings, healthyCalls?: RunCall[]): string[] =>
    linesOf(composeStory({ ...runOf(happenings), isShrunk: true, healthyCalls }));

  it('traces a missing item to the write that a power loss undid', () => {
    const calls = [
      call(10, 'PUT /jobs', { ...ok(12), request: { body: 'job7' } }),
      fileCall(11, 'write jobs', { parent: 'c10', request: { body: 'job7' }, place: place(4, 'db.js') }),
      call(50, 'GET /health', ok(50)),
      call(100, 'GET /jobs', ok(100, '["job1"]')),
    ];
    const crashes = [
      { ...at(20), node: 'db', loss: 'power', files: [{ path: 'jobs', before: 'job7', after: '' }] },
    ] as const;
    const trace = [fault(20, 'crash', 30), traced(30, 'boot')];
    expect(storyOf({ calls, crashes, trace, violation: { seen: 'job7 is lost' } })).toMatchInlineSnapshot(`
      [
        "#10 app calls db: PUT /jobs job7",
        "#11 db: write jobs job7 (db.js:4)",
        "#12 app: PUT /jobs (#10) -> 200 [after 0.2s]",
        "#20 Fault: db loses power until 3.000000s",
        "#20 db loses unsynced writes: jobs had \`job7\` and now has no content",
        "#30 db restarts",
        "#100 app calls db: GET /jobs -> 200 ["job1"] [the reply does not contain job7]",
      ]
    `);
  });

  it.each([
    ['nothing', {}, 'until its own file is synced'],
    ['metadata', {}, "without the file's data"],
    ['prefix', {}, 'tear one between sectors'],
    ['subset', {}, 'out of order'],
    ['subset', { lostEntry: { from: null, to: 'jobs' } }, 'until its directory is synced'],
  ] as const)('names the rule that allows a loss if %s survives, with %j', (survives, more, rule) => {
    const files = [{ path: 'jobs', before: 'job7', after: null, ...more }];
    const crashes = [{ ...at(20), node: 'db', loss: 'power', survives, files }] as const;
    const run = runOf({ crashes, trace: [fault(20, 'crash', 30)], violation: { seen: 'job7 is lost' } });
    expect(composeStory({ ...run, isShrunk: true, healthyCalls: undefined }).disk).toEqual([
      expect.stringContaining(rule),
      'See docs/reference/disk-contract.md',
    ]);
  });

  it.each([
    ['sync-fails', 'a failed sync loses'],
    ['disk-full', 'a write can stop short'],
    ['sync-lies', 'faults that damage the disk'],
    ['pause', undefined],
  ])('names the disk rule behind %s, if any', (kind, rule) => {
    const run = runOf({ trace: [fault(20, kind, 30)] });
    const { disk } = composeStory({ ...run, isShrunk: true, healthyCalls: undefined });
    expect(disk?.[0]).toEqual(rule && expect.stringContaining(rule));
  });

  it('shows the write that overwrote a key', () => {
    const calls = [
      call(10, 'PUT /lock', { ...ok(10), request: { body: 'owner7' } }),
      call(20, 'PUT /lock', { ...ok(20), request: { body: 'owner8' } }),
      call(30, 'GET /lock', ok(30, 'owner8')),
      call(100, 'GET /health', ok(100)),
    ];
    const story = storyOf({ calls, violation: { seen: 'owner7 has lost its lock' } });
    expect(story).toContain('#20 app calls db: PUT /lock owner8 -> 200');
  });

  it('shows a lost rename, and the files left on a node that cannot restart', () => {
    const lostEntry = { from: 'tmp', to: 'data' };
    const files = [
      { path: 'tmp', before: null, after: 'x', lostEntry },
      { path: 'data', before: 'x', after: null, lostEntry },
      { path: 'lock', before: '1', after: '1' },
    ];
    const trace = [fault(20, 'crash', 100), traced(100, 'heal'), traced(100, 'boot')];
    expect(
      storyOf({ crashes: [{ ...at(20), node: 'db', loss: 'power', files }], trace, violation: { nodes: ['db'] } }),
    ).toEqual([
      '#20 Fault: db loses power until 10.000000s',
      '#20 db loses the rename of tmp to data, because the directory was not synced: data had `x` and is gone; ' +
        'tmp reappears with `x`',
      '#20 db leaves these files on disk: lock with `1`',
      '#100 db restarts',
    ]);
  });

  it("shows how far a hung handler got, and its node's open resources", () => {
    const calls = [
      call(5, 'BEGIN', { ...ok(5), node: 'db', target: 'other', place: place(8, 'db.js') }),
      call(10, 'GET /rates', { handlerPlaces: [place(1, 'pool.js'), place(2, 'pool.js'), place(3, 'db.js')] }),
    ];
    const files = ['a', 'b', 'c'].map((name) => ({ kind: 'file', text: `the file ${name}` }) as const);
    const holdings = {
      app: [{ kind: 'task', text: 'the step read waits', place: place(9) }],
      db: [{ kind: 'connection', text: '1 connection', connections: [1] }, ...files],
    } as const;
    const connections = [{ id: 1, node: 'db', target: 'other', start: at(1), calls: ['c5'] }];
    expect(storyOf({ calls, holdings, connections })).toEqual([
      '#10 app calls db: GET /rates -> no reply: still waiting after 9s ' +
        '[its handler got as far as pool.js:1, called by db.js:3]',
      '#100 app: the step read waits',
      '#100 db is left with 1 connection, last used by db.js:8; the file a; the file b; 1 more; no timers',
    ]);
  });

  it.each<[string, Happenings, boolean]>([
    ['does other work', { calls: [fileCall(20, 'write jobs')] }, true],
    ['restarted before it arrived', { trace: [fault(2, 'crash', 3), traced(3, 'boot')] }, true],
    ['restarted after it arrived', { trace: [fault(20, 'crash', 30), traced(30, 'boot')] }, false],
  ])(
    'counts a node as stuck on a request unless a crash lost it: the node %s',
    (_what, { calls = [], trace = [] }, isStuck) => {
      const story = storyOf({ calls: [call(10, 'GET /rates'), ...calls], trace, holdings: { db: [] } });
      expect(story.includes('#100 db is left with no timers')).toBe(isStuck);
    },
  );

  it('counts only a node with a lost connection as stuck if no call leads to the violation', () => {
    const holdings = {
      app: [{ kind: 'lost connection', text: '1 lost connection' }],
      db: [{ kind: 'connection', text: '1 connection' }],
    } as const;
    expect(storyOf({ holdings })).toEqual(['#100 app is left with 1 lost connection; no timers']);
  });

  it('shows a dead connection that is never replaced', () => {
    const first = { id: 1, node: 'app', target: 'db', start: at(1), calls: [] };
    const connections = [
      { ...first, opened: at(2), calls: ['c10'], dropped: { ...at(7), isBusy: true } },
      first,
      { ...first, start: at(40) },
    ];
    expect(storyOf({ calls: [call(10, 'PING', { arrival: undefined, place: place(2) })], connections })).toEqual([
      '#7 Fault (dead-connection): a connection from app to db dies without an error. ' +
        'Only a heartbeat or timeout that closes it can fix this',
      '#10 app calls db: PING (app.js:2) -> no reply: still waiting after 9s [not delivered to db]',
      '#100 A connection from app to db was lost, and calls stopped arriving at 1.000000s. ' +
        'Its last call was at 1.000000s: app calls db: PING (app.js:2). app kept the connection open. ' +
        'As of 10.000000s, app had failed to reconnect to db once',
    ]);
  });

  it('does not round a short delay down to zero', () => {
    const arrival = { ...at(30), atMicros: at(10).atMicros + 670 };
    const calls = [call(10, 'PUT /job7', { ...failed(20, 'timeout'), arrival })];
    expect(storyOf({ calls, violation: { seen: 'job7 exists' } }).join()).toContain('0.67ms after it was sent');
  });

  it('shows a request that arrives after its timeout', () => {
    const calls = [
      call(10, 'PUT /job7', { ...failed(20, 'timeout'), arrival: at(30) }),
      call(90, 'GET /job7', { ...ok(100), arrival: at(95) }),
    ];
    expect(storyOf({ calls, violation: { seen: 'job7 exists' } })).toMatchInlineSnapshot(`
      [
        "#10 app calls db: PUT /job7 -> timeout [after 1s]",
        "#30 db receives PUT /job7 (#10) from app, 2s after it was sent",
        "#90 app calls db: GET /job7 -> 200 [after 1s; arrives 0.5s after it was sent]",
      ]
    `);
  });

  it('shows the last retry after a missed deadline if its outcome differs', () => {
    const calls = [
      call(5, 'PING', { ...ok(5), node: 'db', target: 'other' }),
      ...[100, 110, 120].map((index) => call(index, 'GET /', failed(index))),
    ];
    expect(storyOf({ calls })).toEqual(['#100 app calls db: GET / -> ECONNRESET']);
    expect(storyOf({ calls, output: [{ ...at(120), node: 'db', text: 'pool is closed' }] }).at(-1)).toBe(
      '#100 Last retry (2 in total), at 12.000000s: app calls db: GET / -> ECONNRESET; db prints: ' +
        'pool is closed [db makes no more calls]',
    );
  });

  it('lists other clients that exit in the same way', () => {
    const exits = ['app', 'other'].map((node, index) => ({
      ...at(10 + index),
      node,
      code: 1,
      reason: 'it throws',
      place: place(3),
      isUncaught: true,
    }));
    expect(storyOf({ exits })[0]).toBe('#10 app exits with code 1 because it throws (app.js:3) [followed by other]');
  });

  it('shows the output of a failing node, without routine log records', () => {
    const printed = ['disk is full\nat save', '{"level":30,"msg":"tick"}'];
    const trace = printed.map((data, index) => traced(10 + index, 'note', { data }));
    const output = printed.map((text, index) => ({ ...at(10 + index), node: 'db', text }));
    expect(storyOf({ trace, output, violation: { nodes: ['db'] } })).toMatchInlineSnapshot(`
      [
        "#10 db: disk is full",
      ]
    `);
  });

  it('compares a reply with the fault-free run', () => {
    expect(storyOf({ calls: [call(100, 'GET /', failed(100))] }, [call(100, 'GET /', ok(100))])).toMatchInlineSnapshot(`
      [
        "#100 app calls db: GET / -> ECONNRESET [first difference: the fault-free run gets 200]",
      ]
    `);
  });
});

describe("a cluster's story", () => {
  const log = (index: number, data: string) => traced(index, 'note', { data });
  const storyOf = (happenings: Happenings): string[] =>
    linesOf(
      composeStory({ ...runOf({ ...happenings, blackBoxes: ['db'] }), isShrunk: false, healthyCalls: undefined }),
    );

  it('includes the faults, requests for the lost value, and unusual log lines', () => {
    const calls = [
      call(5, 'PUT /key7', failed(5)),
      call(10, 'PUT /key7', ok(10)),
      call(12, 'PUT /key8', ok(12)),
      call(100, 'GET /all', ok(100)),
    ];
    const trace = [
      log(11, 'applied key7'),
      log(13, 'applied key8'),
      fault(20, 'kill', 30),
      traced(30, 'boot'),
      ...[31, 32, 80].map((index) => log(index, '12:00:01 no leader')),
      log(81, '\tin main.go'),
    ];
    expect(storyOf({ calls, trace, violation: { seen: 'key7 is lost' } })).toMatchInlineSnapshot(`
      [
        "#5 app calls db: PUT /key7 -> ECONNRESET",
        "#10 app calls db: PUT /key7 -> 200",
        "#11 db: applied key7",
        "#20 Fault: db is killed and stays down until 3.000000s",
        "#31 db: no leader [similar lines: 2 more times, last at 8.000000s]",
        "#100 app calls db: GET /all -> 200",
      ]
    `);
  });

  it('folds repeated faults into one line', () => {
    const calls = [call(10, 'PUT /key7', ok(10)), call(100, 'GET /all', ok(100))];
    const trace = [20, 40, 60].map((index) => fault(index, 'pause', index + 5));
    expect(storyOf({ calls, trace, violation: { seen: 'key7 is lost' } })).toMatchInlineSnapshot(`
      [
        "#10 app calls db: PUT /key7 -> 200",
        "#20 Fault: db pauses until 2.500000s [2 more times, last at 6.000000s]",
        "#100 app calls db: GET /all -> 200",
      ]
    `);
  });

  it('shows a crash, its last output, and every file changed by the preceding power loss', () => {
    const writes = ['a', 'b', 'c', 'id'].map((name) => ({ type: 'entry', from: null, to: name }));
    const trace = [
      fault(20, 'crash', 30),
      traced(20, 'lost', { fact: { type: 'lost-writes', writes } }),
      traced(30, 'boot'),
      log(31, 'invalid node id'),
    ];
    const exits = [{ ...at(32), node: 'db', code: 1, isUncaught: false }];
    expect(storyOf({ calls: [call(100, 'GET /', failed(100, 'ECONNREFUSED'))], trace, exits })).toMatchInlineSnapshot(`
      [
        "#20 Fault: db loses power until 3.000000s",
        "#20 db loses unsynced writes: the creation of a; the creation of b; the creation of c; the creation of id",
        "#31 db: invalid node id",
        "#32 db exits with code 1",
        "#100 app calls db: GET / -> ECONNREFUSED",
      ]
    `);
  });
});
