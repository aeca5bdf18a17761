// @ts-check
/**
 * A lock between processes. Each contender adds a file named after its process id to a folder, and backs off if it then
 * sees another live contender. A process that gets killed therefore doesn't block the others.
 */
import fs from 'node:fs';
import path from 'node:path';

const MAX_BACKOFF_MILLIS = 200;

/**
 * Waits for the lock, and holds it while `work` runs.
 *
 * @param {string} folder
 * @param {() => Promise<void>} work
 */
export async function withLock(folder, work) {
  const claim = path.join(folder, String(process.pid));
  const release = () => fs.rmSync(claim, { force: true });
  process.once('exit', release);
  for (let attempt = 0; ; attempt += 1) {
    fs.mkdirSync(folder, { recursive: true });
    fs.writeFileSync(claim, '');
    if (!fs.readdirSync(folder).some((pid) => isRival(folder, pid))) return work().finally(release);
    release();
    if (attempt === 0)
      console.error(`Waiting for another npm script in this clone. If none is running, delete ${folder}`);
    await new Promise((resolve) => setTimeout(resolve, Math.random() * MAX_BACKOFF_MILLIS));
  }
}

/**
 * Returns whether a claim belongs to another live process. Removes a dead one's claim, since its id may be reused.
 *
 * @param {string} folder
 * @param {string} pid
 */
function isRival(folder, pid) {
  try {
    return Number(pid) !== process.pid && process.kill(Number(pid), 0);
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code === 'EPERM') return true;
    fs.rmSync(path.join(folder, pid), { force: true });
    return false;
  }
}
