import type { DiskError } from '@barksim/authoring/protocols';

/** Runs a disk operation. Returns whether it failed with `code`, and rethrows any other error. */
export function failsWith(code: DiskError['code'], operation: () => void): boolean {
  try {
    operation();
    return false;
  } catch (error) {
    if ((error as { readonly code?: string }).code === code) return true;
    throw error;
  }
}
