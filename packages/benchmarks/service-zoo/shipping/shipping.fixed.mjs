// Quotes the price of a parcel. It loads the carrier's rates on first use.
import { call } from '../lib/call.mjs';
import { serve } from '../lib/serve.mjs';

let tariff;

function loadTariff() {
  tariff ??= call('GET', 'http://carrier/tariff').catch((error) => {
    tariff = undefined;
    throw error;
  });
  return tariff;
}

serve({
  'GET /quotes/:kilos': async ({ kilos }) => {
    const { base, perKilo } = (await loadTariff()).body;
    return [200, base + perKilo * kilos];
  },
});
