/** Elliptic curve keys and signatures whose secrets come from the seed. OpenSSL does the point arithmetic. */
import crypto, { type KeyObject } from 'node:crypto';
import { memoize } from '../../memoize.ts';
import { BIT_STRING, contentOf, encode, encodeInteger, OCTET_STRING, partAt, SEQUENCE } from './der.ts';
import { bitLength, drawBelow, fromBytes, invert, leadingBits, toBytes } from './integers.ts';
import { toPkcs8 } from './key-objects.ts';

/** Returns the order of the base point, read from a key with explicit parameters (SEC 1, section C.2). */
const orderOf = memoize((curve: string): bigint => {
  const { privateKey } = crypto.generateKeyPairSync('ec', { namedCurve: curve, paramEncoding: 'explicit' });
  return fromBytes(contentOf(partAt(toPkcs8(privateKey), 1, 1, 4)));
});

/** Generates a private key from the seed. */
export function drawScalar(curve: string): Buffer {
  const order = orderOf(curve);
  return toBytes(drawBelow(order), toBytes(order).length);
}

/** Returns the public key as an uncompressed point: 0x04 followed by both coordinates. */
function pointOf(curve: string, scalar: Buffer): Buffer {
  const pair = crypto.createECDH(curve);
  pair.setPrivateKey(scalar);
  return pair.getPublicKey();
}

/** The tag of the public key in an `ECPrivateKey`. */
const PUBLIC_KEY = 0xa1;

/** Generates an `ECPrivateKey` (RFC 5915) from the seed. */
export function drawCurveKey(curve: string): Buffer {
  const scalar = drawScalar(curve);
  const point = encode(PUBLIC_KEY, encode(BIT_STRING, Buffer.of(0), pointOf(curve, scalar)));
  return encode(SEQUENCE, encodeInteger(1n), encode(OCTET_STRING, scalar), point);
}

/** Signs a hash with ECDSA (SEC 1, section 4.1.3). */
export function signOnCurve(key: KeyObject, digest: Buffer, encoding: crypto.DSAEncoding = 'der'): Buffer {
  const curve = key.asymmetricKeyDetails!.namedCurve!;
  const order = orderOf(curve);
  const secret = fromBytes(contentOf(partAt(toPkcs8(key), 2, 0, 1)));
  const nonce = drawScalar(curve);
  const point = pointOf(curve, nonce);
  const r = fromBytes(point.subarray(1, (point.length + 1) / 2)) % order;
  const s = (invert(fromBytes(nonce), order)! * (leadingBits(digest, bitLength(order)) + r * secret)) % order;
  if (encoding === 'der') return encode(SEQUENCE, encodeInteger(r), encodeInteger(s));
  return Buffer.concat([toBytes(r, nonce.length), toBytes(s, nonce.length)]);
}
