/**
 * The attributes that gateways store with an entry: a file's modification time and hashes, and any client-defined
 * properties. Times and hashes use ownCloud's headers, because WebDAV doesn't define any and rclone supports these.
 */
import { createHash } from 'node:crypto';
import type { Element } from '@xmldom/xmldom';
import type { Attributes } from 'barkfs/nodes';
import type { Entry } from '../files/file-system.ts';
import { HttpError } from '../http-error.ts';

/** The attribute that holds a modification time set by a client, as a Unix timestamp in seconds. */
export const MODIFIED = 'modified';
/** The supported hash algorithms. Each hash is stored in an attribute named after its algorithm. */
const HASHES = ['MD5', 'SHA1'];

/** Returns the name of the BarkFS attribute that stores a WebDAV property, in the form `{namespace}name`. */
export function attributeNameOf({ namespaceURI, localName }: Element): string {
  return `{${namespaceURI ?? ''}}${localName}`;
}

/** Returns the attributes that hold client-defined properties. */
export function storedPropertiesOf(entry: Pick<Entry, 'attributes'> | undefined): Attributes {
  return Object.fromEntries(Object.entries(entry?.attributes ?? {}).filter(([name]) => name.startsWith('{')));
}

export function modifiedSecondsOf({ attributes, changedAtWall }: Extract<Entry, { kind: 'file' }>): number {
  return Number(attributes?.[MODIFIED] ?? Math.floor(changedAtWall / 1e6));
}

/** Truncates a Unix timestamp to whole seconds. Returns undefined if it is invalid. */
export function parseSeconds(text: string): string | undefined {
  return /^\s*(-?\d{1,10})(\.\d+)?\s*$/.exec(text)?.[1];
}

/** Returns the entry's checksums in the form `MD5:d41d…`. */
export function checksumsOf({ attributes = {} }: Entry): string[] {
  return HASHES.filter((name) => name in attributes).map((name) => `${name}:${attributes[name]}`);
}

export interface HashedBody {
  readonly parts: AsyncIterable<Buffer>;
  /** Returns the hashes once all parts have been read. Throws HttpError if the client's checksum doesn't match. */
  finish(): Attributes;
}

/** Hashes a body as it streams. Always computes MD5, and also SHA-1 if the `OC-Checksum` header uses it. */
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
    throw new HttpError(400, `the upload's checksum is ${given}:${digest}: expected ${checksumHeader}`);
  }
  return { parts: parts(), finish };
}
