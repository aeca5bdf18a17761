// Has one page for each word.
import { serve } from '../lib/serve.mjs';

serve({ 'GET /words/:word': ({ word }) => [200, [`${word}.html`]] });
