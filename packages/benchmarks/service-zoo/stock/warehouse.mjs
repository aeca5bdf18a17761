// The stock of a product is 10 times its id.
import { serve } from '../lib/serve.mjs';

serve({ 'GET /stock/:id': ({ id }) => [200, 10 * id] });
