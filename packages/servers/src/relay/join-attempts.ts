/**
 * Decides whether a member exited only because its peers were still starting. In production, an operator would start
 * members in order, or systemd or Kubernetes would restart them. In a simulation, they all start together.
 */
import { isSignalCode } from '../supervised/server-error.ts';

const MAX_RETRIES = 30;

export class JoinAttempts {
  #retries = 0;
  /** The most recent outbound connection since the server booted. */
  #last: { readonly socket: number; state: 'connecting' | 'connected' | 'refused' } | undefined = undefined;
  #hasServed = false;

  /** Whether the last connection was refused. If not, the exit's timing is the only sign of a failed join. */
  get wasRefused(): boolean {
    return this.#last?.state === 'refused';
  }

  noteBoot(): void {
    this.#last = undefined;
  }

  noteConnecting(socket: number): void {
    this.#last = { socket, state: 'connecting' };
  }

  noteResult(socket: number, state: 'connected' | 'refused'): void {
    if (this.#last?.socket === socket && this.#last.state === 'connecting') this.#last.state = state;
  }

  /** Call this when the server receives bytes on its main port. */
  noteClient(): void {
    this.#hasServed = true;
  }

  /**
   * Returns whether an exit counts as a failed join rather than a crash. Only call this before any fault or during the
   * first boot. Note that some programs open their main port before they join.
   */
  excuseExit(code: number, hasListened: boolean): boolean {
    if (code === 0 || isSignalCode(code)) return false;
    const isJoining = hasListened ? this.wasRefused && !this.#hasServed : this.#last !== undefined;
    if (!isJoining || this.#retries === MAX_RETRIES) return false;
    this.#retries += 1;
    return true;
  }
}
