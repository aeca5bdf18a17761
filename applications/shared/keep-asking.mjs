import { setTimeout as sleep } from 'node:timers/promises';
import { sometimes } from 'barksim/inside';

/** How long a client waits for a response. Real processes get more time. */
const PATIENCE_MILLIS = Number(process.env.PATIENCE_MILLIS ?? 2000);

/** Calls `ask(signal)` about once a second, and reports whether its result contains "fine". Never returns. */
export async function keepAsking(ask) {
  for (;;) {
    const patience = new AbortController();
    const timer = setTimeout(() => patience.abort(), PATIENCE_MILLIS);
    try {
      const answer = await ask(patience.signal);
      const verdict = answer.includes('fine') ? 'right answer' : 'wrong answer';
      sometimes(verdict);
      console.log(`${verdict}: ${answer.slice(0, 300)}`);
    } catch (error) {
      console.log(`no answer: ${error.cause?.code ?? error.message}`);
    }
    clearTimeout(timer);
    await sleep(1000);
  }
}
