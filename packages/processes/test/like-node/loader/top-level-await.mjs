// A module that awaits holds up its importers, but not the modules that are imported after it.
import './support/imports-waiting.mjs';
import './support/opens-gate.mjs';

console.log('main');
await import('./support/imports-waiting.mjs?again');
for (const name of ['./support/word', './support', './support/throws-first.mjs'])
  await import(name).catch(({ code, message }) => console.log(code ?? message));
