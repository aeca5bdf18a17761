import { SECOND } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { HTTP_REQUEST, httpResponse, REDIS_COMMAND, ScriptedProcess } from '../support/scripted-process.ts';

it.each([
  ['bank', [{ kind: 'GET bank/rates', medium: 'proxied', callee: 1, receiver: undefined }]],
  ['db2', [{ kind: 'GET db/rates', medium: 'proxied', callee: 3, receiver: 'db2' }]],
  ['shop', []],
])('a call to %s records its receiver only if there are several candidates', (host, calls) => {
  expect(new ScriptedProcess().connect(host).send(HTTP_REQUEST)).toMatchObject(calls);
});

it('faults can target each pipelined HTTP request, but a batch of commands only once', () => {
  const shop = new ScriptedProcess();
  expect(shop.connect().send(HTTP_REQUEST.repeat(2))).toHaveLength(2);
  expect(shop.connect().send(REDIS_COMMAND.repeat(2))).toMatchObject([{ medium: 'stream' }]);
});

it('no fault can target a request that a trial holds back', () => {
  const shop = new ScriptedProcess();
  const seen: any[] = [];
  shop.watched.onRequest = (request) => seen.push(request);
  shop.watched.onWrite = () => seen[0];
  expect(shop.connect().send(HTTP_REQUEST)).toEqual([]);
  shop.connect().send(REDIS_COMMAND);
  expect(seen.map(({ kind }) => kind)).toEqual(['GET bank/rates']);
});

it.each([
  ['2xx', HTTP_REQUEST, httpResponse(200)],
  ['4xx', HTTP_REQUEST, httpResponse(404)],
  ['connections', HTTP_REQUEST, httpResponse(101)],
  ['open', HTTP_REQUEST, ''],
  ['one-way', REDIS_COMMAND, ''],
  ['connections', REDIS_COMMAND, '+OK\r\n'],
  ['connections', '', 'welcome\n'],
])('counts the outcome %s for %j and %j', (outcome, sent, received) => {
  const shop = new ScriptedProcess();
  const bank = shop.connect();
  if (sent !== '') bank.send(sent);
  if (received !== '') bank.receive(received);
  expect(shop.outcomes).toEqual([outcome]);
});

it('counts a slow refusal once, with its port', () => {
  const shop = new ScriptedProcess();
  const { client } = shop.connect();
  client.calls.onConnectUnanswered();
  client.noteRefused();
  expect(shop.outcomes).toEqual(['refused:80']);
});

it('counts consecutive failures until the server responds normally', () => {
  const shop = new ScriptedProcess();
  const bank = shop.connect();
  for (const [seconds, status] of [503, 404, 500, 429].entries()) {
    shop.at(seconds);
    bank.send(HTTP_REQUEST);
    bank.receive(httpResponse(status));
  }
  const { times, failure } = shop.watched.callHistory.failuresInARow.get('bank')!;
  expect([times, failure]).toEqual([[2 * SECOND, 3 * SECOND], 'status 429']);
});

it.each([
  [0.9, true],
  [1, false],
])('an unused connection that its server closes after %s s counts as failed: %s', (seconds, hasFailed) => {
  const shop = new ScriptedProcess();
  const { socket } = shop.at(5).connect();
  shop.at(5 + seconds);
  socket.onBreak('EOF');
  expect(shop.watched.callHistory.failuresInARow.has('bank')).toBe(hasFailed);
});

it.each([
  [[0.9, 0.9], true],
  [[0.9, 1], false],
])('a call whose replies take %j s usually gets replies: %s', (delays, isUsual) => {
  const shop = new ScriptedProcess();
  for (const [index, delay] of delays.entries()) {
    const bank = shop.at(5 * index).connect();
    bank.send(HTTP_REQUEST);
    shop.at(5 * index + delay);
    bank.receive(httpResponse(200));
  }
  expect(shop.watched.callHistory.getsReplies('GET bank/rates')).toBe(isUsual);
});

it('counts the connections to one member until the process tries another one', () => {
  const shop = new ScriptedProcess();
  for (const seconds of [1, 2, 3]) shop.at(seconds).connect('db1').send(REDIS_COMMAND);
  expect(shop.watched.callHistory.countLoneAttempts(2, 2 * SECOND)).toBe(2);
  shop.connect('db2');
  expect(shop.watched.callHistory.countLoneAttempts(2, 0)).toBe(0);
});
