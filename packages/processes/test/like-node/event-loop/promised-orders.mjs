// The orders that hold in every run of Node.js.
import fs from 'node:fs';
import { show } from '../show.mjs';

const inTimer = (run) => setTimeout(run, 1);
const inPoll = (run) => fs.stat('.', run);

function spin(millis) {
  for (const start = performance.now(); performance.now() - start < millis;);
}

/** Prints the orders in which the steps have happened in many attempts. */
async function printOrders(name, count, start) {
  const orders = new Set();
  for (let attempt = 0; attempt < 60; attempt += 1) {
    const order = [];
    await new Promise((resolve) => start((step) => () => order.push(step) === count && resolve()));
    orders.add(order.join(' '));
  }
  show(name, [...orders]);
}

await printOrders('from the poll phase', 3, (step) =>
  inPoll(() => {
    setTimeout(step('later'), 0);
    fs.stat('.', step('later'));
    setImmediate(step('immediate'));
  }),
);
await printOrders('from a busy poll phase', 2, (step) =>
  inPoll(() => {
    setTimeout(step('timer'), 0);
    setImmediate(step('immediate'));
    spin(2);
  }),
);
await printOrders('from a busy check phase', 2, (step) =>
  setImmediate(() => {
    setImmediate(step('immediate'));
    setTimeout(step('timer'), 0);
    spin(2);
  }),
);
await printOrders('timers of one duration, and their ticks', 4, (step) =>
  inTimer(() => {
    setTimeout(() => process.nextTick(step('first')), 2);
    setTimeout(step('second'), 2);
    setTimeout(() => queueMicrotask(step('third')), 2);
    setTimeout(step('fourth'), 2);
  }),
);

const start = performance.now();
for (let count = 0; count < 50; count += 1) await new Promise(inTimer);
show('all timers together are less than a millisecond early', performance.now() - start > 49);
