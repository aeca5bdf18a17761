/** The command `barkfs`, with a known bug in its servers: an incomplete copy of a chunk counts as a good replica. */
import { barkfsZoo, makeBarkfsPrograms } from '@barksim/scenarios';
import { runCommandLine } from 'barkfs';

const bug = barkfsZoo.find(({ id }) => id === 'C5')!;

process.exitCode = await runCommandLine(process.argv.slice(2), { ...makeBarkfsPrograms(bug), bug: bug.id });
