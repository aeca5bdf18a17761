import { serve } from '../../shared/serve.mjs';

if (import.meta.main) {
  process.loadEnvFile();
  serve(() => process.env.WORD);
}
