import { defineScenario } from '@barksim/authoring';
import { nodeProcess, stub } from '@barksim/services';

const headers = { authorization: '' };
const send = async (method: string, path: string) => (await fetch(`http://bank${path}`, { method, headers })).text();
const read = () => send('GET', '/account');

function bank(name: string, env: Record<string, string>, options: object = {}) {
  return defineScenario({
    name,
    nodes: {
      bank: nodeProcess('./test/services/serial-runs/bank.mjs', { env }),
      ledger: stub('./test/services/serial-runs/ledger.mjs'),
    },
    faults: [],
    test: { steps: 2 },
    setup: async () => (headers.authorization = await send('GET', '/token')),
    workload: { deposit: () => send('POST', '/deposits'), read },
    serialRuns: true,
    // A single seed may only read.
    rules: { disable: ['process/takes-part', 'checks/run'] },
    ...options,
  });
}

const LOST_UPDATE = { BUG: 'lost update', API_KEY: 'k3y-0f-the-b4nk-7781' };
const ONLY_FAULTS = { faults: ['call-fault'], test: { steps: 2, clients: 1 } };

export const RACE = 'data/serializable: POST /deposits twice at once (replies.GET /account)';
export const racy = bank('racy-bank', LOST_UPDATE);
export const racyWithField = bank('racy-with-field', { ...LOST_UPDATE, EXTRA_FIELD: 'new' });
export const fixed = bank('fixed', { EXTRA_FIELD: 'new' });
export const renamed = bank('renamed', { ...LOST_UPDATE, LEDGER_PATH: '/bookings' });
export const refusing = bank('refusing', { CLOSES_ON: '2000-01-01' });
export const closing = bank(
  'closing',
  { ...LOST_UPDATE, CLOSES_ON: '2030-01-02' },
  { startDate: '2030-01-01T00:00:00Z' },
);
export const slow = bank('slow', { ...LOST_UPDATE, IS_SLOW: '1' });
export const turnedOff = bank('turned-off', LOST_UPDATE, { serialRuns: false });
export const ignoring = bank('ignoring', LOST_UPDATE, { serialRuns: { ignore: ['*.balance'] } });
export const accepting = bank('accepting', LOST_UPDATE, { rules: { accept: { [RACE]: 'rare' } } });
export const withoutKey = bank('without-key', { BUG: 'no key' }, ONLY_FAULTS);
export const renamedWithoutKey = bank('renamed-without-key', { BUG: 'no key', LEDGER_PATH: '/bookings' }, ONLY_FAULTS);
export const withKey = bank('with-key', {}, ONLY_FAULTS);
export const shifted = bank('shifted', {}, { workload: { deposit: () => send('POST', '/gifts'), read } });
export const staleReply = bank('stale-reply', { BUG: 'stale reply' });
export const unsynced = bank('unsynced', { FILE: 'balance' }, { ...ONLY_FAULTS, faults: ['crash'] });
export const checked = bank('checked', { ...LOST_UPDATE, CHECKS: 'yes' }, { serialRuns: { ignore: ['*.balance'] } });
export const onlyReading = bank('only-reading', {}, { workload: { read } });
export const short = bank('short', {}, { rules: { disable: ['process/takes-part', 'checks/run', 'trials/run'] } });
export const unseen = bank('unseen', {}, { serialRuns: { ignore: ['ledger', 'replies'] } });

let [steps, hasReceipt] = [0, false];
/** The first step deposits. The second one reads, if the deposit has got its reply. */
async function depositThenRead() {
  steps += 1;
  if (steps === 1) hasReceipt = (await send('POST', '/deposits')) !== '';
  else if (hasReceipt) await read();
}
export const dependent = bank('dependent', {}, { workload: { depositThenRead } });
