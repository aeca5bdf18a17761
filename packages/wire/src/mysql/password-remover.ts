/**
 * Removes the password from the logins on one connection, so that an account without a password accepts any. MySQL itself
 * has no such setting for clients on the network.
 */
import { Framer } from '../framer.ts';
import { asksForCompression, USER_START } from './login.ts';
import { COMMAND, encodePacket, FieldReader, findPacketEnd, HEADER_BYTES, readPacket } from './packets.ts';

const LAST_SEQUENCE = 255;
const SWITCH_TO_RSA = '\xfesha256_password\0';
const SWITCH_TO_HASH = '\xfecaching_sha2_password\0';

export class PasswordRemover {
  readonly #framer = new Framer((bytes) => this.#findEnd(bytes));
  /** Undefined before the login. */
  #lastSequence: number | undefined = undefined;
  #isLoggingIn = true;
  #isCompressed = false;

  /** Returns the bytes for the server. Holds back an incomplete packet. */
  filter(bytes: string): string {
    let filtered = '';
    this.#framer.add(bytes);
    for (let packet; (packet = this.#framer.next()) !== undefined;)
      filtered += this.#hasBegunCompression ? packet : this.#filterPacket(packet);
    return filtered;
  }

  /**
   * Returns the bytes for the client. MySQL asks some unknown users for a password that is encrypted with RSA. Clients
   * refuse that without TLS, and would never get the error. They are asked for a hash instead, which `filter` removes.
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
    // Compressed packets have another header, and pass as they are.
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
    // The server has asked for the password again, by another method.
    if (this.#isLoggingIn) return '';
    // The numbers of a long file's packets wrap around.
    this.#isLoggingIn = sequence === 0 && this.#lastSequence !== LAST_SEQUENCE && body.startsWith(COMMAND.changeUser);
    return this.#isLoggingIn ? withoutHash(body, 1) : body;
  }
}

/** The hash follows the name of the user. */
function withoutHash(body: string, userStart: number): string {
  const start = body.indexOf('\0', userStart) + 1;
  if (start === 0) return body;
  const fields = new FieldReader(body, start);
  fields.packedBytes();
  return `${body.slice(0, start)}\0${fields.rest()}`;
}
