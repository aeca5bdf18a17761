/**
 * Strips the password from every login on a connection, so that a passwordless account accepts any password. MySQL has
 * no setting that does this for network clients.
 */
import { Framer } from '../framer.ts';
import { asksForCompression, USER_START } from './login.ts';
import { COMMAND, encodePacket, FieldReader, findPacketEnd, HEADER_BYTES, readPacket } from './packets.ts';

const LAST_SEQUENCE = 255;
const SWITCH_TO_RSA = '\xfesha256_password\0';
const SWITCH_TO_HASH = '\xfecaching_sha2_password\0';

export class PasswordRemover {
  readonly #framer = new Framer((bytes) => this.#findEnd(bytes));
  /** The sequence number of the client's last packet, or undefined before the login. */
  #lastSequence: number | undefined = undefined;
  #isLoggingIn = true;
  #isCompressed = false;

  /** Returns the bytes to forward to the server. Incomplete packets are buffered. */
  filter(bytes: string): string {
    let filtered = '';
    this.#framer.add(bytes);
    for (let packet; (packet = this.#framer.next()) !== undefined;)
      filtered += this.#hasBegunCompression ? packet : this.#filterPacket(packet);
    return filtered;
  }

  /**
   * Returns the bytes to forward to the client. MySQL asks some unknown users for an RSA-encrypted password. Clients
   * refuse to send one without TLS and never see the real error, so we ask for a hash instead, which `filter` strips.
   */
  filterReply(bytes: string): string {
    if (!this.#isLoggingIn || !bytes.startsWith(SWITCH_TO_RSA, HEADER_BYTES)) return bytes;
    const { sequence, body } = readPacket(bytes);
    return encodePacket(sequence, body.replace(SWITCH_TO_RSA, SWITCH_TO_HASH));
  }

  get #hasBegunCompression(): boolean {
    return this.#isCompressed && !this.#isLoggingIn;
  }

  #findEnd(bytes: string): number | undefined {
    // The first command ends the login.
    if (bytes[HEADER_BYTES - 1] === '\0') this.#isLoggingIn = false;
    // Compressed packets use a different header, so pass them through unchanged.
    return this.#hasBegunCompression ? bytes.length : findPacketEnd(bytes);
  }

  #filterPacket(bytes: string): string {
    const { sequence, body } = readPacket(bytes);
    const filtered = this.#filterBody(sequence, body);
    this.#lastSequence = sequence;
    return encodePacket(sequence, filtered);
  }

  #filterBody(sequence: number, body: string): string {
    if (this.#lastSequence === undefined) {
      this.#isCompressed = asksForCompression(body);
      return withoutHash(body, USER_START);
    }
    // The server asked for the password again, using a different authentication method.
    if (this.#isLoggingIn) return '';
    // Sequence numbers wrap around during a large file upload, so 0 doesn't always start a command.
    this.#isLoggingIn = sequence === 0 && this.#lastSequence !== LAST_SEQUENCE && body.startsWith(COMMAND.changeUser);
    return this.#isLoggingIn ? withoutHash(body, 1) : body;
  }
}

/** Removes the password hash that follows the user name. */
function withoutHash(body: string, userStart: number): string {
  const start = body.indexOf('\0', userStart) + 1;
  if (start === 0) return body;
  const fields = new FieldReader(body, start);
  fields.lengthEncodedBytes();
  return `${body.slice(0, start)}\0${fields.rest()}`;
}
