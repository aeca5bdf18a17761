const { registerHooks } = require('node:module');

async function main() {
  const seen = [];
  const hooks = registerHooks({
    resolve(specifier, context, next) {
      seen.push(`${specifier} by ${[...context.conditions].includes('require') ? 'require' : 'import'}`);
      return next(specifier.replace('#word', './support/word'), context);
    },
    load(url, context, next) {
      const loaded = next(url, context);
      return url.includes('/word.') ? { ...loaded, source: String(loaded.source).replace('plain', 'hooked') } : loaded;
    },
  });
  console.log(require('#word.cjs'), (await import('#word.mjs')).word, typeof require('os').EOL, seen.join());
  hooks.deregister();
  console.log((await import('./support/word.mjs?again')).word);
}

if (registerHooks === undefined) console.log('this version has no registerHooks');
else main();
