const domain = require('node:domain');
const { EventEmitter } = require('node:events');
const fs = require('node:fs');
const net = require('node:net');

function fail(message) {
  throw new Error(message);
}

/** Each case raises one error in the domain that it gets. */
const CASES = {
  timer: () => setTimeout(fail, 1, 'in a timer'),
  tick: () => process.nextTick(fail, 'in a tick'),
  file: () => fs.stat('.', () => fail('in a callback of fs')),
  promise: () => Promise.resolve().then(() => fail('in a reaction')),
  emitter: () => new EventEmitter().emit('error', new Error('of an emitter')),
  socket: () => net.connect(1, '127.0.0.1'),
  intercepted: (active) => active.intercept(() => {})(new Error('as an argument')),
  nested() {
    const inner = domain.create().on('error', ({ message }) => fail(`${message}, and in its listener`));
    inner.run(() => fail('in an inner domain'));
  },
};

function runCases([name, ...rest]) {
  if (name === undefined) return setImmediate(fail, 'outside of all domains');
  const active = domain.create().on('error', (error) => {
    console.log(name, error.message, error.domainThrown, error.domain === active, Boolean(process.domain));
    setImmediate(runCases, rest);
  });
  return active.run(CASES[name], active);
}

process.on('uncaughtException', (error) => console.log('uncaught', error.message, error.domain));
setImmediate(runCases, Object.keys(CASES));
