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

  /** Whether the server's last outbound connection was refused, which suggests that a peer wasn't up yet. */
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

  /** Records that the server has received data from a client. */
  noteClient(): void {
    this.#hasServed = true;
  }

  /**
   * Returns whether the server exited because it couldn't join its cluster yet, as opposed to crashing. This can be
   * true even with `hasListened`, because some programs open their client port before they join. Only call this while
   * the cluster is starting up.
   */
  excuseExit(code: number, hasListened: boolean): boolean {
    if (code === 0 || isSignalCode(code)) return false;
    const isJoining = hasListened ? this.wasRefused && !this.#hasServed : this.#last !== undefined;
    if (!isJoining || this.#retries === MAX_RETRIES) return false;
    this.#retries += 1;
    return true;
  }
}
