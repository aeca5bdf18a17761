/** Thrown when a process calls into the runtime after it has exited, which its queued promise reactions can do. */
export class ProcessEnded extends Error {
  constructor() {
    super('this process has ended');
    this.name = 'ProcessEnded';
  }
}
