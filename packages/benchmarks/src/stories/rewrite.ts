/** The protocol zoo's step in `npm run rewrite`. Prints each bug that it couldn't renew to standard error. */
import { withTemporaryFolder } from '../project-copy.ts';
import { fail } from '../script.ts';
import { renewRuns, STORED_BUGS } from './protocol-runs.ts';

await withTemporaryFolder(async (folder) => {
  for (const bug of STORED_BUGS)
    await renewRuns(bug, folder).catch((error: Error) => fail(`${bug.name}: ${error.message}`));
});
