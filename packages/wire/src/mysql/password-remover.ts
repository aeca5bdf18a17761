/**
 * Removes the password from the logins on one connection, so that an account without a password accepts any. MySQL itself
 * has no such setting for clients on the network.
 */
import { asksForCompression, USER_START } from './login.ts';
import { COMMAND, encodePacket, FieldReader, HEADER_BYTES } from './packets.ts';

const LAST_SEQUENCE = 255;
const SWITCH_TO_RSA = '\xfesha256_password\0';
const SWITCH_TO_HASH = '\xfecaching_sha2_password\0';

export class PasswordRemover {
  #rest = '';
  /** Undefined before the login. */
  #lastSequence: number | undefined = undefined;
  #isLoggingIn = true;
  #isCompressed = false;

  /** Returns the bytes for the server. Holds back an incomplete packet. */
  filter(bytes: string): string {
    let filtered = '';
    for (this.#rest += bytes; this.#rest.length >= HEADER_BYTES;) {
      const fields = new FieldReader(this.#rest);
      const [length, sequence] = [fields.integer(3), fields.integer(1)];
      if (sequence === 0) this.#isLoggingIn = false;
      if ((this.#isCompressed && !this.#isLoggingIn) || this.#rest.length < HEADER_BYTES + length) break;
      filtered += encodePacket(sequence, this.#filterBody(sequence, fields.bytes(length)));
      this.#lastSequence = sequence;
      this.#rest = fields.rest();
    }
    if (!this.#isCompressed || this.#isLoggingIn) return filtered;
    // Compressed packets have another header.
    filtered += this.#rest;
    this.#rest = '';
    return filtered;
  }

  /**
   * Returns the bytes for the client. MySQL asks some unknown users for a password that is encrypted with RSA. Clients
   * refuse that without TLS, and would never get the error. They are asked for a hash instead, which `filter` removes.
   */
  filterReply(bytes: string): string {
    if (!this.#isLoggingIn || !bytes.startsWith(SWITCH_TO_RSA, HEADER_BYTES)) return bytes;
    const sequence = bytes.charCodeAt(HEADER_BYTES - 1);
    return encodePacket(sequence, bytes.slice(HEADER_BYTES).replace(SWITCH_TO_RSA, SWITCH_TO_HASH));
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
