/** A problem that the operator can fix, such as a wrong cluster file. The message says how. */
export class SetupError extends Error {
  override readonly name = 'SetupError';
}
