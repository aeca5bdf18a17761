/** The leader is down from second 3 to second 6. This file runs again inside each run. */
import { defineScenario } from '@barksim/authoring';
import { httpRegister, httpSet, nodeProcess } from '@barksim/services';

const REGISTER = { write: 'PUT store:80/x {value}', read: 'GET store:80/x' };
const KEYS = { write: 'PUT store:80/{key} {value}', read: 'GET store:80/{key}' };
const LIST = { ...KEYS, read: 'GET store:80/' };
const FORGETS = { FORGETS: 'yes' };

const store = (
  name: string,
  test: object,
  env: Record<string, string> = {},
  down = { nodes: ['store1'], until: 6e6 } as object,
) =>
  defineScenario({
    name,
    nodes: { store: [3, nodeProcess('test/services/clusters/store.mjs', { env })] },
    faults: [{ kind: 'kill', nodes: ['store2'], at: 3e6, ...down }],
    recoversWithin: '5s',
    ...test,
    test: { steps: 16 },
  });

export const register = store('register', httpRegister(REGISTER));
export const redirecting = store('redirecting', httpRegister(REGISTER), { FOLLOWERS: 'redirect' });
export const apologizing = store('apologizing', httpRegister({ ...REGISTER, refusal: /not the leader/ }), {
  FOLLOWERS: 'apologize',
});
export const keys = store('keys', httpSet(KEYS));
export const lagging = store('lagging', httpSet(KEYS), { FOLLOWERS: 'lag' });
export const list = store('list', httpSet(LIST));

export const staleRegister = store('stale-register', httpRegister(REGISTER), { FOLLOWERS: 'read' });
export const emptyFollower = store('empty-follower', httpSet(KEYS), { FOLLOWERS: 'read' });
export const failingKeys = store('failing-keys', httpSet(KEYS), { FOLLOWERS: 'forget' });
export const missingByBody = store('missing-by-body', httpSet({ ...KEYS, missing: /not the leader/ }));
export const lostKeys = store('lost-keys', httpSet(KEYS), FORGETS);
export const lostList = store('lost-list', httpSet(LIST), FORGETS);
export const deadFollower = store('dead-follower', httpRegister(REGISTER), {}, {});

export const oneKeySet = store('one-key-set', httpSet(REGISTER));
export const wrongKey = store('wrong-key', httpRegister({ ...REGISTER, read: 'GET store:80/y' }));
export const withWrongGroup = () =>
  store('wrong-group', httpSet({ write: 'PUT stor:80/{value}', read: 'GET stor:80/' }));
