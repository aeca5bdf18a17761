// Sells a seat by holding it, authorizing the payment and confirming. Unused authorizations expire automatically.
import { call, retry } from '../lib/call.mjs';
import * as rows from '../lib/rows.mjs';
import { serve } from '../lib/serve.mjs';

serve({
  'PUT /bookings/:seat': async ({ seat }) => {
    const key = `seats/${seat}`;
    await retry(() => rows.putIf(key, null, 'held'));
    try {
      await call('PUT', `http://bank/authorizations/${seat}`);
    } catch {
      const state = await retry(() => rows.putIf(key, 'held', 'released'));
      return [state === 'sold' ? 200 : 402];
    }
    const state = await retry(() => rows.putIf(key, 'held', 'sold'));
    return [state === 'sold' ? 200 : 402];
  },
});
