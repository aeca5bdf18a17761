/** Tests how etcd and NATS members are configured and when they become ready, using scripted servers. */
import { expect, it } from 'vitest';
import { SECOND } from '@barksim/sim-core';
import { etcdServer, natsServer } from '../../src/index.ts';
import { recipeOf } from '../scripted/recipe-of.ts';
import { placeOf, recordingHost } from '../scripted/recording-host.ts';
import { output, scriptedLink } from '../scripted/scripted-server.ts';

it('gives an etcd member its name, its peers and the settings', () => {
  const setup = recipeOf(() => etcdServer({ port: 4001, settings: { 'snapshot-count': 10 } })).describe();
  expect(setup.forNode!(placeOf(1, 2)).args).toEqual(
    expect.arrayContaining([
      '--name=db2',
      '--advertise-client-urls=http://db2:4001',
      '--initial-cluster=db1=http://db1:2380,db2=http://db2:2380',
      '--snapshot-count=10',
    ]),
  );
});

it.each([
  [1, undefined],
  [3, ['nats://db2:6222', 'nats://db3:6222']],
])('gives the first of %i NATS nodes the routes %j', (count, routes) => {
  const { files } = recipeOf(natsServer).describe().forNode!(placeOf(0, count));
  expect(JSON.parse(files!['nats.conf']!).cluster?.routes).toEqual(routes);
});

it('polls NATS every 100 ms until it is healthy and has all its routes', () => {
  const { host, node } = recordingHost(placeOf(0, 2));
  const replies = ['503 ', '200 ', '200 no routes', '200 "remote_id": "a", "remote_id": "a"'];
  const { link } = scriptedLink(
    ({ operation, connection }) =>
      operation === 'send' ? output(connection!, `HTTP/1.1 ${replies.shift()}`, true) : {},
    {
      readClock: () => ({ monotonicMicros: node.nowMicros, wallMicros: 0, syncMicros: 0 }),
    },
  );
  const protocol = recipeOf(natsServer).createProtocol(link, host, undefined, {});
  const isReadyAt = (millis: number): boolean => {
    node.nowMicros = 1_000 * millis;
    link.tick();
    return protocol.isReady!();
  };
  expect([0, 99, 100, 199, 200, 900].map(isReadyAt)).toEqual([false, false, false, false, true, true]);
});

it('gives only a single member a head start, and does not wait for the cluster after a restart', () => {
  const protocolOf = (count: number, previous?: object) =>
    recipeOf(etcdServer).createProtocol(scriptedLink().link, recordingHost(placeOf(0, count)).host, previous, {});
  expect([protocolOf(1).headStartMicros, protocolOf(3).headStartMicros, protocolOf(3, {})]).toEqual([
    5 * SECOND,
    0,
    {},
  ]);
});
