// Sends the confirmations of the outbox. Several workers share it: each skips the rows that another one has locked.
import { setTimeout as sleep } from 'node:timers/promises';
import { eq } from 'drizzle-orm';
import { outbox, transaction } from './database.ts';

/** The mail service sends one mail for each cart, however often it is asked. */
async function confirm(cart: string): Promise<void> {
  const response = await fetch(`http://mail/confirmations/${cart}`, {
    method: 'PUT',
    signal: AbortSignal.timeout(2000),
  });
  if (!response.ok) throw new Error(`the mail service answers ${response.status}`);
}

/** Returns whether there was a job. */
async function runJob(): Promise<boolean> {
  const job = await transaction(async (tx) => {
    const [next] = await tx.select().from(outbox).orderBy(outbox.id).limit(1).for('update', { skipLocked: true });
    if (next === undefined) return undefined;
    await tx.delete(outbox).where(eq(outbox.id, next.id));
    return next;
  });
  if (job !== undefined) await confirm(job.cart);
  return job !== undefined;
}

for (;;) {
  const hasWorked = await runJob().catch((error) => console.error(String(error)));
  if (!hasWorked) await sleep(2000);
}
