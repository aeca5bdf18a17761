import { createPublicKey } from 'node:crypto';
import fs from 'node:fs';
import jwt from 'jsonwebtoken';
import { serve } from '../../shared/serve.mjs';

const key = fs.readFileSync('key.pem');

serve(() => {
  const token = jwt.sign({ word: 'fine' }, key, { algorithm: 'ES256' });
  return `${jwt.verify(token, createPublicKey(key)).word} ${token}`;
});
