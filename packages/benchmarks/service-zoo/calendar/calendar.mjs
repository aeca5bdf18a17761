// Lists the meetings for an account connected through OAuth.
import { call } from '../lib/call.mjs';
import { load, save } from '../lib/json-file.mjs';
import { serve } from '../lib/serve.mjs';

let account = load('account.json', { refreshToken: 'refresh-0' });
let access;

async function refresh() {
  const { body } = await call('POST', 'http://provider/token', { body: account });
  account = { refreshToken: body.refreshToken };
  save('account.json', account);
  access = { token: body.accessToken, renewAtMillis: performance.now() + (body.expiresIn - 60) * 1000 };
}

async function accessToken() {
  if (access === undefined || performance.now() >= access.renewAtMillis) await refresh();
  return access.token;
}

serve({
  'GET /meetings/:day': async ({ day }) => {
    const headers = { authorization: `Bearer ${await accessToken()}` };
    return [200, (await call('GET', `http://provider/days/${day}`, { headers })).body];
  },
});
