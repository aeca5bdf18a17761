import bcrypt from 'bcrypt';
import { serve } from '../../shared/serve.mjs';

serve(async () => {
  const hash = await bcrypt.hash('password', 4);
  return (await bcrypt.compare('password', hash)) ? `fine ${hash}` : 'rejected';
});
