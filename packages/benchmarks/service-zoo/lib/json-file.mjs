// JSON files in the working directory that survive a power loss.
import fs from 'node:fs';

/** Returns the content of a file, or `initial` if it does not exist. */
export function load(file, initial) {
  if (!fs.existsSync(file)) return initial;
  // A process that was killed may have left a rename that is not durable yet.
  orExit(syncDirectory);
  return JSON.parse(fs.readFileSync(file, 'utf8'));
}

/** Replaces a file, atomically and durably. A failure ends the process, whose memory is then ahead of the disk. */
export function save(file, value) {
  orExit(() => {
    fs.writeFileSync(`${file}.tmp`, JSON.stringify(value), { flush: true });
    fs.renameSync(`${file}.tmp`, file);
    syncDirectory();
  });
}

function orExit(useDisk) {
  try {
    useDisk();
  } catch (error) {
    console.error(error);
    process.exit(1);
  }
}

/** Makes the names in the working directory durable. */
export function syncDirectory() {
  const descriptor = fs.openSync('.', 'r');
  try {
    fs.fsyncSync(descriptor);
  } finally {
    fs.closeSync(descriptor);
  }
}
