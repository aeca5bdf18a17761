import { expect, it } from 'vitest';
import { chooseFaults, chooseHolds, groupFaults, type Trial } from '../../src/serial-runs/choose-trials.ts';
import type { TargetedCall } from '../../src/serial-runs/run-script.ts';
import { footprintOf, overlap } from '../../src/serial-runs/snapshots/footprint.ts';
import type { Tables } from '../../src/serial-runs/snapshots/snapshot.ts';
import type { Survey } from '../../src/serial-runs/survey.ts';

it('tries faults in the middle of an SMTP exchange last', () => {
  const kinds = ['SET to redis', 'EHLO to mail', 'RCPT to mail', 'DATA to mail'];
  const calls = kinds.map((kind) => ({ kind, medium: 'stream', occurrence: 1 }));
  const survey = { candidates: [{ example: {}, writes: true, calls }] } as unknown as Survey;
  const trials = groupFaults(chooseFaults(survey)).flat();
  expect([trials[0]!.fault, trials.at(-1)!.fault]).toMatchObject([{ call: 'EHLO to mail' }, { call: 'RCPT to mail' }]);
});

it('pauses a request once per email, but at every Redis write', () => {
  const kinds = ['SET to redis', 'DEL to redis', 'EHLO to mail', 'RCPT to mail', 'DATA to mail'];
  const holds = chooseHolds(kinds.map((kind) => ({ kind }) as TargetedCall));
  expect(holds.map(([{ kind }]) => kind)).toEqual(kinds.slice(0, 3));
});

it('requests overlap if they write the same row, or if one deletes a row that the other refers to', () => {
  const change = (before: Tables, after: Tables) =>
    footprintOf({ nodes: { db: before }, unreadable: {} }, { nodes: { db: after }, unreadable: {} }, []);
  const users = [{ id: 7, name: 'ann' }];
  const rename = change({ users }, { users: [{ id: 7, name: 'bob' }] });
  const remove = change({ users }, {});
  const post = change({ users }, { users, posts: [{ id: 1, author: 7 }] });
  expect([overlap(rename, remove), overlap(post, remove), overlap(post, rename)]).toEqual([true, true, false]);
});

it('samples the best-ranked faults first, spread across the requests', () => {
  const faultsOf = (route: string, rank: number, length: number) =>
    Array.from({ length }, () => ({ examples: [{ route }], rank }) as unknown as Trial);
  const groups = groupFaults([...faultsOf('a', 3, 9), ...faultsOf('b', 3, 4), ...faultsOf('c', 0, 2)]);
  const routes = groups.map((group) => group.map(({ examples }) => examples[0]!.route).join(''));
  expect(routes).toEqual(['cc', 'aaa', 'bbb', 'aaaaaa', 'b']);
});
