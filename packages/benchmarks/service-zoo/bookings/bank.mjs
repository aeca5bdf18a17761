// A payment provider that authorizes every payment.
import { serve } from '../lib/serve.mjs';

serve({ 'PUT /authorizations/:id': () => [204] });
