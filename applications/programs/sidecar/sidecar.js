import { serve } from '../../shared/serve.mjs';

serve(() => 'fine', 47312);
