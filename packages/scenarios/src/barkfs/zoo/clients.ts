/** Known bugs in how clients match replies, number their requests and follow renames. */
import { afterBoot, changesReceived } from '../../wrappers.ts';
import {
  APPLIED_ONCE,
  ERRORS_HAVE_CAUSE,
  NAMESPACE_LINEARIZABLE,
  READ_CONTENTS,
  READ_FRESHNESS,
  USABLE_AGAIN,
  WRITE_WHOLE,
} from '../properties/property-names.ts';
import { barkfsBug, type PlantedBarkfsBug } from './planted-barkfs-bug.ts';

export const clientBugs: readonly PlantedBarkfsBug[] = [
  barkfsBug({
    id: 'C1',
    summary: 'a client mistakes a late reply to an earlier read for the current reply',
    source: 'NODE-6412 (MongoDB driver)',
    expectedProperties: [READ_CONTENTS, READ_FRESHNESS],
    needs: ['delay or duplication'],
    // Ignores the request number in read replies.
    wrapFileClient: changesReceived((message, state) => {
      const reading = [...state.files.caller.open.values()].find(({ request }) => request.type === 'read');
      return message.type === 'read-reply' && reading !== undefined ? { ...message, request: reading.number } : message;
    }),
  }),
  barkfsBug({
    id: 'C2',
    summary: 'a restarted client reuses request numbers and gets replies meant for earlier requests',
    source: 'RadioHead #19',
    expectedProperties: [USABLE_AGAIN, NAMESPACE_LINEARIZABLE, APPLIED_ONCE, ERRORS_HAVE_CAUSE],
    needs: ['crash'],
    wrapFileClient: afterBoot((state) => {
      state.files.caller.nextNumber = 1;
    }),
  }),
  barkfsBug({
    id: 'C4',
    summary: 'after a rename, a client reads or writes chunks from two files as if they were one',
    source: 'found in BarkFS itself',
    // A client that uses the chunks of a file that is gone may never finish its operation.
    expectedProperties: [READ_CONTENTS, WRITE_WHOLE, USABLE_AGAIN],
    needs: [],
    // Gives every file the same id, so the client can't tell that the path now refers to a different file.
    wrapFileClient: changesReceived((message) => ('fileId' in message ? { ...message, fileId: 1 } : message)),
  }),
];
