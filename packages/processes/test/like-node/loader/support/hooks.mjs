import { readFile } from 'node:fs/promises';

let greeting;

export async function initialize(data) {
  await new Promise((resolve) => setTimeout(resolve, 1));
  greeting = data.greeting;
}

export async function resolve(specifier, context, next) {
  if (specifier === 'virtual:incomplete') return { url: specifier };
  if (specifier === 'virtual:no-url') return { url: 'no url', shortCircuit: true };
  return /^virtual:|\?wrapped$/.test(specifier) ? { url: specifier, shortCircuit: true } : next(specifier, context);
}

const found = (format, source) => ({ format, source, shortCircuit: true });

export async function load(url, context, next) {
  if (url === 'virtual:greeting') return found('module', `export default '${greeting}'`);
  if (url.endsWith('?wrapped'))
    return found('module', `import path from 'node:path'; export const sep = [path.sep.length];`);
  if (url.endsWith('.txt')) return found('json', await readFile(new URL(url)));
  const loaded = await next(url, context);
  return url.endsWith('?later') ? { ...loaded, source: String(loaded.source).replace('plain', loaded.format) } : loaded;
}
