const { AsyncLocalStorage, AsyncResource, createHook } = require('node:async_hooks');
const fs = require('node:fs');

const names = new Map();
const destroyed = [];
let naming;
const hook = createHook({
  init: (id) => naming !== undefined && names.set(id, naming),
  destroy: (id) => names.has(id) && destroyed.push(names.get(id)),
}).enable();

function named(name, create) {
  naming = name;
  const resource = create();
  naming = undefined;
  return resource;
}

const nothing = () => {};
named('tick', () => process.nextTick(nothing));
named('microtask', () => queueMicrotask(nothing));
named('timeout', () => setTimeout(nothing, 1));
named('immediate', () => setImmediate(nothing));
named('pending', () => setTimeout(nothing, 100_000).unref());
clearTimeout(named('cleared timeout', () => setTimeout(nothing, 1)));
clearImmediate(named('cleared immediate', () => setImmediate(nothing)));
named('resource', () => new AsyncResource('mine')).emitDestroy();
named('file', () => fs.stat('.', nothing));
let turns = 0;
const interval = named('interval', () => setInterval(() => (turns += 1) === 3 && clearInterval(interval), 1));
console.log('synchronously:', destroyed);

// A timer that is refreshed after it has fired is a new resource, in the context of the caller.
const storage = new AsyncLocalStorage();
const timer = storage.run('first', () =>
  named('refreshed', () => setTimeout(() => console.log(storage.getStore()), 1)),
);

process.once('beforeExit', () => {
  console.log(destroyed.splice(0).sort().join());
  storage.run('second', () => named('refreshed again', () => timer.refresh()));
  process.once('beforeExit', () => {
    console.log(destroyed.splice(0));
    hook.disable();
    named('unwatched', () => setTimeout(nothing, 1));
    // The ticks that these callbacks queue are destroyed too, but that doesn't keep the process running.
    process.once('beforeExit', () => createHook({ destroy: () => process.nextTick(nothing) }).enable());
    process.on('beforeExit', () => process.nextTick(() => console.log(destroyed)));
  });
});
