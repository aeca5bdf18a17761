import argon2 from 'argon2';
import { serve } from '../../shared/serve.mjs';

serve(async () => {
  const hash = await argon2.hash('password', { memoryCost: 1024 });
  return (await argon2.verify(hash, 'password')) ? `fine ${hash}` : 'rejected';
});
