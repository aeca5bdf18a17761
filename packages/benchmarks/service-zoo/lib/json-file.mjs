// JSON files in the working directory that survive a power loss.
import fs from 'node:fs';

/** Returns the content of a file, or `initial` if it does not exist. */
export function load(file, initial) {
  if (!fs.existsSync(file)) return initial;
  // A process that was killed may have left a rename that is not durable yet.
  orExit(syncDirectory);
  return JSON.parse(fs.readFileSync(file, 'utf8'));
}

/** Replaces a file atomically and durably. Exits on failure, because memory would no longer match the disk. */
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

/** Syncs the working directory, so that renames are durable. */
export function syncDirectory() {
  const descriptor = fs.openSync('.', 'r');
  try {
    fs.fsyncSync(descriptor);
  } finally {
    fs.closeSync(descriptor);
  }
}
