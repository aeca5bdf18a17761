/** Tests the threshold at which each built-in rule fires. The other tests in this folder run whole programs. */
import { SECOND } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { findUnanswered } from '../../src/rules/answers.ts';
import { checkOutput } from '../../src/rules/assertions.ts';
import { adviseOnLoop } from '../../src/rules/endless-retries.ts';
import { checkStop } from '../../src/rules/graceful-stop.ts';
import { canRecover, findLastingErrors } from '../../src/rules/lasting-errors.ts';
import { findLastingRetries } from '../../src/rules/lasting-retries.ts';
import { findLeaks } from '../../src/rules/leaks.ts';
import { checkEnd } from '../../src/rules/process-end.ts';
import { findStuckCalls } from '../../src/rules/stuck-calls.ts';
import { HTTP_REQUEST, httpResponse, REDIS_COMMAND, ScriptedProcess, subjectsOf } from '../support/scripted-process.ts';

function repeat(count: number, step: (index: number) => unknown): void {
  for (let index = 0; index < count; index += 1) step(index);
}

describe('process/answers', () => {
  const unansweredAt = (shop: ScriptedProcess, seconds: number) =>
    findUnanswered(shop.at(seconds).watched, shop.surroundings());

  it.each([
    ['GET /a', 59, []],
    ['GET /a', 60, ['warning: shop answers GET /a late']],
    ['GET /events', 60, []],
  ])('a response to %s after %i s gives %j', (name, seconds, subjects) => {
    const shop = new ScriptedProcess();
    const { answer } = shop.at(5).receive(name);
    shop.at(5 + seconds);
    answer(200);
    expect(subjectsOf(shop.findings)).toEqual(subjects);
  });

  it.each([
    [1, 'its own', []],
    [1, 'another', ['warning: shop answers GET /a late']],
    [60, 'its own', ['warning: shop answers GET /a late']],
  ])('a response %i s after TCP gives up on %s call adds %j to that finding', (seconds, whose, subjects) => {
    const shop = new ScriptedProcess();
    const { request, answer } = shop.at(5).receive('GET /a');
    const db = shop.connect('db1');
    db.send(REDIS_COMMAND);
    if (whose === 'its own') request.calls.add(db.client.calls.open[0]!);
    shop.at(930);
    db.client.noteGivenUp();
    shop.at(930 + seconds);
    answer(500);
    expect(subjectsOf(shop.findings)).toEqual(['warning: shop may wait forever for db', ...subjects]);
  });

  it('suspects a request after a second of silence, unless it is long-lived', () => {
    const shop = new ScriptedProcess();
    shop.at(5).receive('GET /a');
    shop.receive('GET /events');
    expect(unansweredAt(shop, 5.9)).toEqual([]);
    expect(unansweredAt(shop, 6)).toMatchObject([{ subject: 'does not answer GET /a', sinceMicros: 5 * SECOND }]);
  });

  it.each([
    ['5', ['does not end its response to POST /orders']],
    ['4', []],
  ])('sending 4 of %s announced bytes gives %j', (length, subjects) => {
    const shop = new ScriptedProcess();
    const { response } = shop.receive();
    response.onHead(200, length);
    response.onWrite('half', false);
    expect(subjectsOf(unansweredAt(shop, 2))).toEqual(subjects);
  });

  it.each([
    [59, 'answers others', 0],
    [60, 'answers others', 1],
    [1, 'is silent', 1],
  ])('a client that leaves after %i s while the server %s gives %i findings', (seconds, server, count) => {
    const shop = new ScriptedProcess();
    const { loseClient } = shop.at(5).receive();
    shop.at(5 + seconds);
    loseClient();
    if (server === 'answers others') shop.receive().answer(200);
    expect(unansweredAt(shop, 100)).toHaveLength(count);
  });

  it.each([
    [[5], 'warning: may have stopped answering POST /orders'],
    [[5, 6, 64], 'warning: may have stopped answering POST /orders'],
    [[5, 6, 65], 'does not answer POST /orders'],
  ])('a silent server whose clients arrive at %j s and leave after 100 ms gives "%s"', (arrivals, subject) => {
    const shop = new ScriptedProcess();
    for (const seconds of arrivals) {
      const { loseClient } = shop.at(seconds).receive();
      shop.at(seconds + 0.1);
      loseClient();
    }
    expect(subjectsOf(unansweredAt(shop, 100))[0]).toBe(subject);
  });

  it.each([
    [5, 'It is waiting for its call GET bank/rates (shop.js:7). Give'],
    [4, 'If it is waiting for a pooled connection'],
  ])('explains a request that arrived at 5 s, given a call made at %i s: %s', (seconds, reason) => {
    const shop = new ScriptedProcess();
    shop.at(seconds).connect().send(HTTP_REQUEST);
    shop.at(5).receive();
    expect(unansweredAt(shop, 10)[0]!.seen).toContain(reason);
  });
});

describe('process/calls-end', () => {
  it.each([
    ['an HTTP request', HTTP_REQUEST, '', ['waits forever for GET bank/rates']],
    ['a partial body', HTTP_REQUEST, httpResponse(200, 'ab', 4), ['waits forever for GET bank/rates']],
    ['an endless stream', HTTP_REQUEST, 'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n', []],
    ['a complete response', HTTP_REQUEST, httpResponse(200), []],
    ['a Redis command', REDIS_COMMAND, '', ['warning: may wait forever for bank']],
    ['an unknown message', 'hello\n', '', []],
  ])('checks %s only if its connection is lost and idle', (_what, sent, received, subjects) => {
    const shop = new ScriptedProcess();
    const bank = shop.at(5).connect();
    bank.send(sent);
    if (received !== '') bank.receive(received);
    const lost = shop.surroundings({ isLost: () => true });
    expect(findStuckCalls(shop.at(5.9).watched, lost)).toEqual([]);
    expect(subjectsOf(findStuckCalls(shop.at(6).watched, lost))).toEqual(subjects);
    expect(findStuckCalls(shop.watched, shop.surroundings())).toEqual([]);
  });

  it.each([
    [{}, false],
    [{ setAtMicros: 5_050_001 }, true],
    [{ delayMicros: 99_000 }, true],
    [{ isInterval: true }, true],
  ])('a command explains its request unless its timeout has fired: %o gives %s', (timer, isTraced) => {
    const shop = new ScriptedProcess();
    const { request } = shop.at(5).receive();
    const db = shop.connect('db1');
    db.send(REDIS_COMMAND);
    request.calls.add(db.client.calls.open[0]!);
    shop.watched.callHistory.noteTimer({ setAtMicros: 5_050_000, delayMicros: 100_000, ...timer } as never);
    const lost = shop.surroundings({ isLost: () => true });
    const subject = 'may wait forever for db';
    expect(findStuckCalls(shop.at(6).watched, lost)).toMatchObject([{ subject, isWarning: true }]);
    expect(findUnanswered(shop.watched, lost)).toMatchObject([{ cause: { subject, isTraced } }]);
  });
});

describe('process/retries-subside', () => {
  it.each([
    [201, 0.004, ['shop retries without a pause in shop.js']],
    [200, 0.004, []],
    [201, 0.005, []],
  ])('%i failures that are %s s apart give %j', (count, pause, subjects) => {
    const shop = new ScriptedProcess();
    repeat(count, (index) => shop.at(1 + index * pause).failToConnect());
    expect(subjectsOf(shop.findings)).toEqual(subjects);
    expect(shop.watched.isStoppedByRule).toBe(subjects.length > 0);
  });

  it.each([
    [10, 1, 1],
    [9, 1, 0],
    [10, 0, 0],
    [10, 6, 1],
    [10, 7, 0],
  ])('%i failures per second with %i waiting clients give %i findings', (rate, clients, count) => {
    const shop = new ScriptedProcess();
    repeat(clients, () => shop.receive());
    repeat(70 * rate, (index) => shop.at(index / rate).failToConnect());
    expect(subjectsOf(shop.findings)).toEqual(
      Array(count).fill('shop retries without a backoff while a client waits in shop.js'),
    );
  });

  it('treats ten recent failures during a request as a loop', () => {
    const shop = new ScriptedProcess();
    shop.failToConnect();
    const { request } = shop.at(1).receive();
    repeat(9, () => shop.failToConnect());
    expect(adviseOnLoop(shop.watched, request)).toBeUndefined();
    shop.failToConnect();
    expect(adviseOnLoop(shop.at(10).watched, request)).toContain(
      'bank (shop.js:7) 10 times since, and keeps getting ECONNREFUSED',
    );
    expect(adviseOnLoop(shop.at(11).watched, request)).toBeUndefined();
  });

  it('warns about an interval started by a failure once a later one is cleared', () => {
    const shop = new ScriptedProcess();
    shop.open('interval');
    shop.at(1).failToConnect();
    shop.open('interval');
    expect(findLastingRetries(shop.watched)).toEqual([]);
    shop.close(shop.at(2).open('interval'));
    expect(findLastingRetries(shop.watched)).toMatchObject([{ sinceMicros: SECOND, isWarning: true }]);
  });
});

describe('process/recovers', () => {
  it.each([
    [[200, 500, 502], 32, [SECOND]],
    [[200, 500, 502], 33, []],
    [[500, 404, 504], 3, [2 * SECOND]],
    [[501], 1, []],
    [[505], 1, []],
  ])('statuses %j, sent one per second and checked at %i s, count as failing since %j', (statuses, seconds, since) => {
    const shop = new ScriptedProcess();
    for (const [at, status] of statuses.entries()) shop.at(at).receive().answer(status);
    const found = findLastingErrors(shop.at(seconds).watched, shop.surroundings({ usualRoutes: ['POST /orders'] }));
    expect(found.map(({ sinceMicros }) => sinceMicros)).toEqual(since);
  });

  it.each([
    [{ kind: 'pause', until: 10 }, true],
    [{ kind: 'pause', until: 11 }, false],
    [{ kind: 'pause' }, false],
    [{ kind: 'terminated-sessions' }, true],
    [{ kind: 'clock-step' }, true],
    [{ kind: 'wipe-disk', until: 5 }, false],
  ])('applies after %o if faults end at 10: %s', (fault, applies) => {
    const plan = { faults: [{ nodes: [0], at: 1, ...fault }] };
    expect(canRecover({ plan, faultsEnd: true, faultsEndMicros: 10 } as never)).toBe(applies);
  });
});

describe('process/no-cut-response', () => {
  it.each([
    ['the first', 200, 'the first', 1],
    ['the first', 200, '{"text":"the first"}', 1],
    ['the first', 200, '{"text":"the first half"}', 0],
    ['the first', 200, 'the other', 0],
    ['the first', 206, 'the first', 0],
    ['the first', 300, 'the first', 0],
    ['short', 200, '{"text":"short"}', 0],
    ['a', 200, 'a', 0],
  ])('the truncated body %j and the response %i %j give %i warnings', (cut, status, body, count) => {
    const shop = new ScriptedProcess();
    const bank = shop.connect();
    bank.send(HTTP_REQUEST);
    bank.receive(httpResponse(200, cut, 100));
    bank.socket.onBreak('EOF');
    shop.receive().answer(status, body);
    expect(subjectsOf(shop.findings)).toEqual(
      Array(count).fill('warning: shop answers POST /orders with a truncated body'),
    );
  });
});

describe('process/no-leak', () => {
  const leaksAt = (shop: ScriptedProcess, seconds: number) =>
    subjectsOf(findLeaks(shop.at(seconds).watched, shop.surroundings()));

  it.each([
    [1, 6, 0],
    [2, 9, 1],
    [2, 10, 0],
  ])('%i writes to a client that left at 5 s, checked at %i s, give %i findings', (writes, seconds, count) => {
    const shop = new ScriptedProcess();
    const { response, loseClient } = shop.at(5).receive('GET /events');
    loseClient();
    repeat(writes, (index) => {
      shop.at(6 + index);
      response.onWrite('news', false);
    });
    expect(leaksAt(shop, seconds)).toEqual(Array(count).fill('keeps writing to GET /events after its client has left'));
  });

  it('reports a half-closed connection after a second', () => {
    const shop = new ScriptedProcess();
    shop.at(5).open('accepted socket').hasPeerEnded = true;
    expect([leaksAt(shop, 5.9), leaksAt(shop, 6)]).toEqual([[], ['keeps a connection that its client has closed']]);
  });

  it.each([
    [1, 0, 0],
    [32, 1, 0],
    [33, 1, 1],
  ])('a %i MiB write queue gives %i warnings and %i violations', (size, warnings, violations) => {
    const shop = new ScriptedProcess();
    const { socket, connection } = shop.connect();
    connection.pendingBytes = 1;
    for (const seconds of [5, 6]) {
      shop.at(seconds);
      socket.onWriteCall({ writableNeedDrain: true, writableLength: size * 2 ** 20 });
    }
    expect([leaksAt(shop, 7).length, shop.findings.length]).toEqual([warnings, violations]);
    expect(leaksAt(shop, 8)).toEqual([]);
  });
});

describe('process/stops-gracefully', () => {
  it.each([
    [0, 'SIGTERM', 'shop drops requests in a deploy', 'has no handler for SIGTERM'],
    [0.5, undefined, 'shop drops requests in a deploy', 'exits 0.500000s after SIGTERM'],
    [1, undefined, 'warning: shop abandons requests in a deploy', 'exits 1.000000s after SIGTERM'],
  ])('an exit after %s s with signal %s is reported as: %s', (seconds, signal, subject, seen) => {
    const shop = new ScriptedProcess();
    shop.receive('GET /abandoned').loseClient();
    for (const name of ['GET /events', 'GET /a', 'GET /b']) shop.receive(name);
    shop.guest.machine.stopMicros = 5 * SECOND;
    shop.guest.signal = signal;
    checkStop(shop.at(5 + seconds).watched);
    expect(subjectsOf(shop.findings)).toEqual([subject]);
    expect(shop.findings[0]!.seen).toContain(`shop ${seen}, and drops the request GET /a and 1 more.`);
  });
});

it.each([
  ['report-exits', 'exit', 'process/no-crash'],
  ['report', 'exit', 'process/stays-up'],
  ['report', 'error', 'process/no-crash'],
  ['restart', 'error', 'process/stays-up'],
] as const)('with onError %s, an %s falls under %s', (onError, end, rule) => {
  const shop = new ScriptedProcess({ onError });
  shop.guest.exitCode = 1;
  if (end === 'error') shop.guest.uncaught = { thrown: new Error('lost'), description: 'Error: lost' };
  checkEnd(shop.watched);
  const subject = end === 'error' ? 'shop throws Error: lost' : 'shop exits with code 1';
  expect(shop.findings).toMatchObject([{ rule, subject }]);
});

it('process/assertions only warns about a printed AssertionError', () => {
  const shop = new ScriptedProcess();
  for (const line of ['no AssertionError here', 'AssertionError [ERR_ASSERTION]: 1 == 2'])
    checkOutput(shop.watched, line);
  expect(subjectsOf(shop.findings)).toEqual(['warning: shop prints an AssertionError']);
});
