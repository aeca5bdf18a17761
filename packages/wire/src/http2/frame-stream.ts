/** Reads the frames sent in one direction and decodes their header blocks. */
import { fieldsStartOf, FLAG, FRAME, FrameReader, ProtocolViolation, unpad, type Frame } from './frames.ts';
import { FieldDecoder } from './hpack.ts';

const MAX_FRAME_BYTES = 2 ** 24;

/** Called once per frame or header block. `head` holds the headers in HTTP/1 format, after an empty start line. */
type FrameVisitor = (frame: Frame, head: string) => void;

export class FrameStream {
  readonly #frames: FrameReader;
  readonly #visit: FrameVisitor;
  readonly #decoder = new FieldDecoder();
  /** The first frame of the header block that is being read. */
  #first: Frame | undefined = undefined;
  #block = '';
  #isBroken = false;

  constructor(isFromClient: boolean, visit: FrameVisitor) {
    this.#frames = new FrameReader(isFromClient, () => MAX_FRAME_BYTES);
    this.#visit = visit;
  }

  read(bytes: string): void {
    if (this.#isBroken) return;
    try {
      this.#frames.add(bytes);
      for (let frame; (frame = this.#frames.next()) !== undefined;) this.#onFrame(frame);
    } catch (error) {
      if (!(error instanceof ProtocolViolation)) throw error;
      this.#isBroken = true;
    }
  }

  #onFrame(frame: Frame): void {
    const { type, flags } = frame;
    if (type !== FRAME.headers && type !== FRAME.pushPromise && type !== FRAME.continuation)
      return this.#visit(frame, '');
    const first = (this.#first ??= frame);
    this.#block += unpad(frame);
    if ((flags & FLAG.endHeaders) === 0) return;
    let head = '';
    for (const { name, value } of this.#decoder.decode(this.#block.slice(fieldsStartOf(first))))
      head += `\r\n${name}: ${value}`;
    this.#first = undefined;
    this.#block = '';
    this.#visit(first, head);
  }
}
