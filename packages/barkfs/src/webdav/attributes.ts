/**
 * The attributes that gateways store with an entry: the time and the hashes of a file, and the properties that clients
 * define. Times and hashes use the headers of ownCloud, because WebDAV has none and rclone knows these.
 */
import { createHash } from 'node:crypto';
import type { Element } from '@xmldom/xmldom';
import type { Attributes } from 'barkfs/nodes';
import type { Entry } from '../files/file-system.ts';
import { HttpError } from '../http-error.ts';

/** The attribute with the time that a client has set, in seconds since 1970. */
export const MODIFIED = 'modified';
/** Also the names of their attributes. */
const HASHES = ['MD5', 'SHA1'];

/** Returns the name of the attribute for a property. Its text is the whole element, as XML. */
export function attributeNameOf({ namespaceURI, localName }: Element): string {
  return `{${namespaceURI ?? ''}}${localName}`;
}

/** Returns the attributes that are properties of clients. */
export function storedPropertiesOf(entry: Pick<Entry, 'attributes'> | undefined): Attributes {
  return Object.fromEntries(Object.entries(entry?.attributes ?? {}).filter(([name]) => name.startsWith('{')));
}

export function modifiedSecondsOf({ attributes, changedAtWall }: Extract<Entry, { kind: 'file' }>): number {
  return Number(attributes?.[MODIFIED] ?? Math.floor(changedAtWall / 1e6));
}

/** Returns a time without its fraction, or undefined if the text is not a number of seconds. */
export function parseSeconds(text: string): string | undefined {
  return /^\s*(-?\d{1,10})(\.\d+)?\s*$/.exec(text)?.[1];
}

/** Returns texts such as `MD5:d41d…`. */
export function checksumsOf({ attributes = {} }: Entry): string[] {
  return HASHES.filter((name) => name in attributes).map((name) => `${name}:${attributes[name]}`);
}

export interface HashedBody {
  readonly parts: AsyncIterable<Buffer>;
  /** Returns the hashes after the last part. Throws HttpError if the client has sent another one. */
  finish(): Attributes;
}

/** Computes MD5, and SHA-1 too if the header `OC-Checksum` has it. */
export function hashBody(body: AsyncIterable<Buffer>, checksumHeader = ''): HashedBody {
  const [given = '', expected] = checksumHeader.toUpperCase().split(':');
  const hashes = HASHES.filter((name) => name === 'MD5' || name === given).map(
    (name) => [name, createHash(name)] as const,
  );
  async function* parts(): AsyncGenerator<Buffer> {
    for await (const part of body) {
      for (const [, hash] of hashes) hash.update(part);
      yield part;
    }
  }
  function finish(): Attributes {
    const digests = new Map(hashes.map(([name, hash]) => [name, hash.digest('hex')]));
    const digest = digests.get(given);
    if (digest === undefined || digest.toUpperCase() === expected) return Object.fromEntries(digests);
    throw new HttpError(400, `the upload has the checksum ${given}:${digest}: expected ${checksumHeader}`);
  }
  return { parts: parts(), finish };
}
