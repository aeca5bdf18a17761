import { promisify } from 'node:util';
import grpc from '@grpc/grpc-js';
import { serve } from '../../shared/serve.mjs';
import { Words } from './api.js';

const words = new Words('words:47312', grpc.credentials.createInsecure());
const echo = promisify(words.Echo).bind(words);

serve(async () => {
  const options = { deadline: Date.now() + 1500 };
  const word = await echo({ text: 'fine' }, options);
  const letters = await words.Spell(word, options).toArray();
  return letters.map(({ text }) => text).join('');
});
