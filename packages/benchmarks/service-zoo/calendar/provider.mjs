// Hosts one account's calendar. It rotates tokens: the first use of a new pair revokes all other pairs.
import { load, save } from '../lib/json-file.mjs';
import { serve } from '../lib/serve.mjs';

const pairs = load('pairs.json', { last: 0, active: 0, unused: [] });

function accept(token) {
  const pair = Number(token.split('-')[1]);
  if (pairs.unused.includes(pair)) save('pairs.json', Object.assign(pairs, { active: pair, unused: [] }));
  return pair === pairs.active;
}

serve({
  'POST /token': ({ body: { refreshToken } }) => {
    if (!accept(refreshToken)) return [400, 'invalid_grant'];
    pairs.last += 1;
    pairs.unused.push(pairs.last);
    save('pairs.json', pairs);
    return [200, { accessToken: `access-${pairs.last}`, refreshToken: `refresh-${pairs.last}`, expiresIn: 3600 }];
  },
  'GET /days/:day': ({ day, headers }) => (accept(headers.authorization) ? [200, [`standup on ${day}`]] : [401]),
});
