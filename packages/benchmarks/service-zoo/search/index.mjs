// A search index with one page per word.
import { serve } from '../lib/serve.mjs';

serve({ 'GET /words/:word': ({ word }) => [200, [`${word}.html`]] });
