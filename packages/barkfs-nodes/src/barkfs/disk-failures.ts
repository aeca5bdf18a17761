import type { DiskErrorCode } from '@barksim/authoring/nodes';

/** Runs a disk operation. Returns whether it failed with `code`, and rethrows any other error. */
export function failsWith(code: DiskErrorCode, operation: () => void): boolean {
  try {
    operation();
    return false;
  } catch (error) {
    if ((error as { readonly code?: string }).code === code) return true;
    throw error;
  }
}
