import { serve } from '../../shared/serve.mjs';

serve(async () => {
  const response = await fetch('http://localhost:47312/');
  return response.text();
});
