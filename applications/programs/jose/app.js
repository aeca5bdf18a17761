import { generateKeyPair, jwtVerify, SignJWT } from 'jose';
import { serve } from '../../shared/serve.mjs';

const { privateKey, publicKey } = await generateKeyPair('ES256');

serve(async () => {
  const token = await new SignJWT({ word: 'fine' }).setProtectedHeader({ alg: 'ES256' }).sign(privateKey);
  const { payload } = await jwtVerify(token, publicKey);
  return `${payload.word} ${token}`;
});
