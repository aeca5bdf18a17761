/** A problem that the operator can fix, such as an invalid cluster file. The message explains what to do. */
export class SetupError extends Error {
  override readonly name = 'SetupError';
}
