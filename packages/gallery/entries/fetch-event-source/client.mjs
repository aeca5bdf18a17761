// Listens for numbered events and checks that none are skipped.
import { fetchEventSource } from '@microsoft/fetch-event-source';
import { always } from 'barksim/inside';

// The package is written for browsers, so it expects `window`.
globalThis.window = globalThis;

let next = 1;
await fetchEventSource('http://server/events', {
  openWhenHidden: true,
  onmessage({ id }) {
    console.log(`receives event ${id}`);
    always(Number(id) === next, 'every event arrives', `event ${next} is missing`);
    next += 1;
  },
});
