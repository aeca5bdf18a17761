/** Reports a build's progress, with a time estimate if the same command has run before. */
import fs from 'node:fs';
import path from 'node:path';
import { digestOf, ignoringErrors } from '@barksim/processes';
import { listNames } from '../confinement/project-copy.ts';
import type { BuildJob } from './build-step.ts';

/** Returns the name of the file that stores a build's duration in seconds. */
function timingNameOf({ step }: BuildJob): string {
  return `seconds-${digestOf(step.command, step.cwd)}`;
}

export function saveDuration(job: BuildJob): void {
  fs.writeFileSync(path.join(job.target, timingNameOf(job)), String(Math.ceil(process.uptime())));
}

/** Returns the duration of the latest build in the cache with the same command and folder. */
export function findLastSeconds(job: BuildJob): number | undefined {
  const cache = path.dirname(job.target);
  const files = listNames(cache).map((name) => path.join(cache, name, timingNameOf(job)));
  const millisOf = (file: string): number => ignoringErrors(() => fs.statSync(file).mtimeMs) ?? 0;
  const [latest] = files.sort((left, right) => millisOf(right) - millisOf(left));
  if (latest === undefined) return undefined;
  return ignoringErrors(() => Number(fs.readFileSync(latest, 'utf8'))) || undefined;
}

export function describeStart(command: string, lastSeconds: number | undefined): string {
  const duration = lastSeconds === undefined ? '' : `, which took ${lastSeconds} s last time`;
  return `Running \`${command}\`${duration}. barksim caches the output until the options or your files change.`;
}

export function describeProgress(lastSeconds = 0): string {
  const seconds = Math.round(process.uptime());
  const rest = lastSeconds > seconds ? `, about ${lastSeconds - seconds} s left` : '';
  return `Still building after ${seconds} s${rest}.`;
}
