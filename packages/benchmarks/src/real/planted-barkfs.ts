/** The `barkfs` command, with a known bug in its servers: an incomplete copy of a chunk counts as a good replica. */
import { DiskError } from '@barksim/authoring/protocols';
import { barkfsZoo, makeBarkfsPrograms } from '@barksim/scenarios';
import { runCommandLine } from 'barkfs';
import * as bundled from 'barksim/protocols';

// The host throws the bundled copy of `DiskError`, but the buggy programs check `instanceof` with the unbundled one.
Object.setPrototypeOf(bundled.DiskError.prototype, DiskError.prototype);

const bug = barkfsZoo.find(({ id }) => id === 'C5')!;

process.exitCode = await runCommandLine(process.argv.slice(2), { ...makeBarkfsPrograms(bug), bug: bug.id });
