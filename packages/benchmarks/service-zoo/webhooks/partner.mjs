// Accepts every event.
import { serve } from '../lib/serve.mjs';

serve({ 'PUT /events/:id': () => [204] });
