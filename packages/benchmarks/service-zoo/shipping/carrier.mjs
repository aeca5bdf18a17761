// Publishes shipping rates.
import { serve } from '../lib/serve.mjs';

serve({ 'GET /tariff': () => [200, { base: 400, perKilo: 50 }] });
