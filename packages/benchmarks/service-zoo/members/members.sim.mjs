import assert from 'node:assert/strict';
import { nodeProcess } from 'barksim';
import { SAVES_FILES, withControl } from '../lib/scenarios.mjs';
import { request } from '../lib/user.mjs';

const customers = ['bakery', 'garage', 'library'];
const plans = ['free', 'basic', 'team', 'business'];

const planOf = async (host, customer) => (await request('GET', `http://${host}/plans/${customer}`)).body;

export const [bug, control] = withControl('members', 'members/members.mjs', (members) => ({
  nodes: { billing: nodeProcess('members/billing.mjs', SAVES_FILES), members: nodeProcess(members, SAVES_FILES) },
  workload: {
    change: ({ random }) => request('PUT', `http://billing/plans/${random.pick(customers)}`, random.pick(plans)),
    read: ({ random }) => planOf('members', random.pick(customers)),
  },
  async finalCheck() {
    for (const customer of customers) {
      const paid = await planOf('billing', customer);
      const granted = await planOf('members', customer);
      assert.equal(granted, paid, `the ${customer} pays for the plan ${paid}, but has ${granted}`);
    }
  },
}));
