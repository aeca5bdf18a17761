/** TCP segments. Payloads are strings with one character per byte, so that HTTP is readable in traces. */
import type { Typed } from '@barksim/sim-core';

export const SEGMENT_TYPES = ['syn', 'syn-ack', 'rst', 'data', 'fin', 'ack'] as const;

/** The end of a connection that a segment is for: the one that called `connect`, or the one that accepted. */
export type Side = 'client' | 'server';

export function otherSide(side: Side): Side {
  return side === 'client' ? 'server' : 'client';
}

interface SegmentOf<Type extends (typeof SEGMENT_TYPES)[number]> extends Typed {
  readonly type: Type;
  /** The connection's id, chosen at random by the client. */
  readonly connection: number;
  readonly to: Side;
  /**
   * Which of the client's `syn` segments has opened the connection, counting from 0. Absent if 0. A server that has
   * forgotten a connection accepts a retransmitted `syn` as a new one, and this keeps the two apart, as the server's
   * initial sequence number does in real TCP (RFC 9293, section 3.4.1).
   */
  readonly attempt?: number;
}

/** A port number or a Unix socket path. Only processes on the same machine can connect to a Unix socket. */
export type Port = number | string;

export interface Syn extends SegmentOf<'syn'> {
  readonly port: Port;
  readonly clientPort: number;
  /** Set if the client connected to a `localhost` port declared in the scenario. */
  readonly isToLocalhost?: true;
}

export interface Reset extends SegmentOf<'rst'> {
  /** Whether the connection was refused because nothing is listening on the port. */
  readonly isRefused: boolean;
  /** The number after the sender's last segment. Only set if some of its segments may still be on their way. */
  readonly sequence?: number;
}

/** Acknowledges all segments numbered below `ack`. */
export interface Ack extends SegmentOf<'ack' | 'syn-ack'> {
  readonly ack: number;
  /** Set for a keepalive probe or a challenge, which the receiver must acknowledge. */
  readonly isProbe?: true;
}

/** Carries data or ends the stream. These segments are numbered from 0 in each direction. */
export interface Data extends SegmentOf<'data' | 'fin'> {
  readonly sequence: number;
  readonly ack: number;
  readonly bytes: string;
}

export type Segment = Syn | Reset | Ack | Data;

export type Address = Pick<Segment, 'connection' | 'to' | 'attempt'>;

/**
 * Returns the reset to send for a segment on an unknown connection, if any. A plain acknowledgement gets none, because
 * a real kernel remembers a closed connection for a while. After a reboot, that amounts to a lost reset.
 */
export function replyWithoutConnection(segment: Segment): Reset | undefined {
  const { type } = segment;
  if (type === 'rst' || (segment.type === 'ack' && segment.isProbe !== true)) return undefined;
  return { type: 'rst', ...replyAddressOf(segment), isRefused: type === 'syn' };
}

export function replyAddressOf({ connection, to, attempt }: Segment): Address {
  return { connection, to: otherSide(to), ...(attempt !== undefined && { attempt }) };
}

/** The typical payload size of a TCP segment on Ethernet. */
export const USUAL_SEGMENT_BYTES = 1_400;
