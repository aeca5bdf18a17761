/** `npm run drill`: long end-to-end tests of BarkFS with real processes, on Linux. See docs/real/drills.md. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { refuse } from '../script.ts';
import { incidentDrill } from './incident-drill.ts';
import { killDrill } from './kill-drill.ts';
import { memoryDrill } from './memory-drill.ts';
import { replacementDrill } from './replacement-drill.ts';
import { speedDrill } from './speed-drill.ts';

const DRILLS: Readonly<Record<string, { readonly needs?: string; run(count?: number): Promise<void> }>> = {
  kills: { needs: 'rclone', run: (repeats = 20) => killDrill(repeats) },
  replacements: { run: replacementDrill },
  speed: { needs: 'weed', run: (rounds = 3) => speedDrill(rounds) },
  memory: { run: memoryDrill },
  incident: { run: () => incidentDrill(fs.mkdtempSync(path.join(os.tmpdir(), 'barkfs-incident-'))) },
};

const [name = '', count] = process.argv.slice(2);
const drill = DRILLS[name];
if (drill === undefined || !/^[1-9]\d*$/.test(count ?? '1'))
  refuse('usage: npm run drill -- kills [REPEATS] | replacements | speed [ROUNDS] | memory | incident');
if (drill.needs !== undefined && spawnSync(drill.needs, ['version']).error !== undefined)
  refuse(`This drill needs ${drill.needs} on the PATH. See docs/real/drills.md for where to get it.`);
await drill.run(count === undefined ? undefined : Number(count));
