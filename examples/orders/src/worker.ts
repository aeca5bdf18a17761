// Sends confirmations from the outbox. Several workers can share it, because each one skips locked rows.
import { setTimeout as sleep } from 'node:timers/promises';
import { eq } from 'drizzle-orm';
import { outbox, transaction } from './database.ts';

/** Sends a confirmation. This is safe to repeat, because the mail service sends only one email per cart. */
async function confirm(cart: string): Promise<void> {
  const response = await fetch(`http://mail/confirmations/${cart}`, {
    method: 'PUT',
    signal: AbortSignal.timeout(2000),
  });
  if (!response.ok) throw new Error(`the mail service answers ${response.status}`);
}

/** Runs the next job. Returns false if there was none. */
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
