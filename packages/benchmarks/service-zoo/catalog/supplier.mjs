// The price of a product is 100 times its id.
import { serve } from '../lib/serve.mjs';

serve({ 'GET /prices/:id': ({ id }) => [200, 100 * id] });
