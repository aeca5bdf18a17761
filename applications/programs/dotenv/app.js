import 'dotenv/config';
import { serve } from '../../shared/serve.mjs';

serve(() => process.env.WORD);
