import { AsyncLocalStorage } from 'node:async_hooks';
import fs from 'node:fs/promises';
import { serve } from '../../shared/serve.mjs';

const context = new AsyncLocalStorage<string>();

async function saveWord(): Promise<void> {
  using _timer = setTimeout(() => console.log('the disk is slow'), 50);
  await using file = await fs.open('word.txt', 'w');
  await file.write(context.getStore()!);
}

serve(async () => {
  await context.run('fine', saveWord);
  return fs.readFile('word.txt');
});
