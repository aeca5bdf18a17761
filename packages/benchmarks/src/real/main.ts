/** `npm run trial`: long trials of BarkFS with real processes, on Linux. docs/real/drills.md describes them. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { refuse } from '../script.ts';
import { incidentTrial } from './incident-drill.ts';
import { killTrial } from './kill-drill.ts';
import { memoryTrial } from './memory-drill.ts';
import { replacementTrial } from './replacement-drill.ts';
import { speedTrial } from './speed-drill.ts';

const TRIALS: Readonly<Record<string, { readonly needs?: string; run(count?: number): Promise<void> }>> = {
  kills: { needs: 'rclone', run: (repeats = 20) => killTrial(repeats) },
  replacements: { run: replacementTrial },
  speed: { needs: 'weed', run: (rounds = 3) => speedTrial(rounds) },
  memory: { run: memoryTrial },
  incident: { run: () => incidentTrial(fs.mkdtempSync(path.join(os.tmpdir(), 'barkfs-incident-'))) },
};

const [name = '', count] = process.argv.slice(2);
const trial = TRIALS[name];
if (trial === undefined || !/^[1-9]\d*$/.test(count ?? '1'))
  refuse('usage: npm run trial -- kills [REPEATS] | replacements | speed [ROUNDS] | memory | incident');
if (trial.needs !== undefined && spawnSync(trial.needs, ['version']).error !== undefined)
  refuse(`This trial needs the program ${trial.needs} on the PATH. docs/real/drills.md says where to get it.`);
await trial.run(count === undefined ? undefined : Number(count));
