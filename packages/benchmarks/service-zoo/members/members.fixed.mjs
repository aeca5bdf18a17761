// Tracks each member's plan using webhooks from a billing service.
import { load, save } from '../lib/json-file.mjs';
import { serve } from '../lib/serve.mjs';

const members = load('members.json', {});

serve({
  'GET /plans/:customer': ({ customer }) => [200, members[customer]?.plan ?? null],
  'POST /events': ({ body: event }) => {
    if (members[event.customer]?.number >= event.number) return [204];
    members[event.customer] = event;
    save('members.json', members);
    return [204];
  },
});
