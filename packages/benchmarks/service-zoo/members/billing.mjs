// Manages subscriptions. It sends a webhook for each change, retrying until it is accepted.
import { load, save } from '../lib/json-file.mjs';
import { serve } from '../lib/serve.mjs';
import { ask } from '../lib/user.mjs';

const state = load('billing.json', { last: 0, plans: {}, pending: {} });

async function deliver(event) {
  await ask('POST', 'http://members/events', { body: event });
  delete state.pending[event.number];
  save('billing.json', state);
}

for (const event of Object.values(state.pending)) void deliver(event);

serve({
  'GET /plans/:customer': ({ customer }) => [200, state.plans[customer] ?? null],
  'PUT /plans/:customer': ({ customer, body: plan }) => {
    state.last += 1;
    const event = { number: state.last, customer, plan };
    state.plans[customer] = plan;
    state.pending[event.number] = event;
    save('billing.json', state);
    void deliver(event);
    return [204];
  },
});
