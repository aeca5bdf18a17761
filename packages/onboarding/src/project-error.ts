/** The user's project does not allow the command. The message is one line that says what is wrong and what to do. */
export class ProjectError extends Error {
  override readonly name = 'ProjectError';
}
