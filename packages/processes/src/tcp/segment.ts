/** The messages between processes. Bytes travel as text, one character per byte, so that traces show HTTP as text. */
import type { Typed } from '@barksim/sim-core';

export const SEGMENT_TYPES = ['syn', 'syn-ack', 'rst', 'data', 'fin', 'ack'] as const;

/** The end of a connection that a segment is for: the one that called `connect`, or the one that accepted. */
export type Side = 'client' | 'server';

export function otherSide(side: Side): Side {
  return side === 'client' ? 'server' : 'client';
}

interface SegmentOf<Type extends (typeof SEGMENT_TYPES)[number]> extends Typed {
  readonly type: Type;
  /** Chosen at random by the client. */
  readonly connection: number;
  readonly to: Side;
}

/** The path of a Unix socket takes the place of a port number. Only processes of the same machine can connect to it. */
export type Port = number | string;

export interface Syn extends SegmentOf<'syn'> {
  readonly port: Port;
  readonly clientPort: number;
  /** Set if the client has connected to a port of `localhost` that the scenario declares. */
  readonly isToLocalhost?: true;
}

export interface Reset extends SegmentOf<'rst'> {
  /** Whether nothing listens on the port. */
  readonly isRefused: boolean;
}

/** The receiver has all segments below `ack`. */
export interface Ack extends SegmentOf<'ack' | 'syn-ack'> {
  readonly ack: number;
  /** A keepalive probe, which the receiver answers. */
  readonly isProbe?: true;
}

/** Segments are numbered from 0 in each direction. */
export interface Data extends SegmentOf<'data' | 'fin'> {
  readonly sequence: number;
  readonly ack: number;
  readonly bytes: string;
}

export type Segment = Syn | Reset | Ack | Data;

/** Returns the reply to a segment that belongs to no connection, or undefined if there is none. */
export function replyWithoutConnection(segment: Segment): Reset | undefined {
  const { type, connection, to } = segment;
  if (type === 'rst') return undefined;
  return { type: 'rst', connection, to: otherSide(to), isRefused: type === 'syn' };
}

/** The payload of a TCP segment on Ethernet. */
export const USUAL_SEGMENT_BYTES = 1_400;
