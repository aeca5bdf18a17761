/** Creates a cluster's certificate authority and issues node certificates. */
import { KeyObject, webcrypto } from 'node:crypto';
import fs from 'node:fs';
import net from 'node:net';
import type * as X509 from '@peculiar/x509';
import { replaceFile } from '../disk/system-calls.ts';
import { SetupError } from '../setup-error.ts';
import type { Credentials } from './transport.ts';

const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
const DAY_MILLIS = 24 * 60 * 60 * 1_000;
const VALID_DAYS = 3_650;

/** Issues a node's credentials, which are also valid for HTTPS on `hosts`. `role` must match the cluster file. */
export type Authority = (name: string, hosts?: readonly string[], role?: string) => Promise<Credentials>;

/**
 * Creates a certificate authority for a cluster's TLS certificates. If you pass `file`, the authority is loaded from
 * that file, or saved there if the file doesn't exist. Otherwise its key exists only in memory, so no more certificates
 * can be issued once the process exits.
 *
 * @example
 * import { createAuthority } from 'barksim/host';
 *
 * const certify = await createAuthority();
 * const credentials = await certify('server');
 */
export async function createAuthority(file?: string): Promise<Authority> {
  // Import lazily, because this library is large and running nodes don't need it.
  // It uses dependency injection, which needs this polyfill.
  await import('reflect-metadata');
  const x509 = await import('@peculiar/x509');
  const isStored = file !== undefined && fs.existsSync(file);
  const pem = isStored ? fs.readFileSync(file, 'utf8') : await newAuthority(x509);
  if (!isStored && file !== undefined) replaceFile(file, pem);
  const { authority, signingKey } = await parseAuthority(x509, pem).catch(() => {
    throw new SetupError(`cannot read ${file}: expected a CA certificate and its private key`);
  });
  return async (name, hosts = [], role) => {
    const { publicKey, privateKey } = await newKeys();
    const names = [name, ...hosts].map((value) => ({ type: net.isIP(value) === 0 ? 'dns' : 'ip', value }) as const);
    const certificate = await x509.X509CertificateGenerator.create({
      ...termsFromNow(),
      subject: [{ CN: [name] }, ...(role === undefined ? [] : [{ OU: [role] }])],
      issuer: authority.subject,
      publicKey,
      signingKey,
      extensions: [
        new x509.BasicConstraintsExtension(false, undefined, true),
        new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth, x509.ExtendedKeyUsage.clientAuth]),
        new x509.SubjectAlternativeNameExtension(names),
      ],
    });
    return { ca: authority.toString('pem'), cert: certificate.toString('pem'), key: pemOf(privateKey) };
  };
}

/** Creates a self-signed CA certificate. Returns it together with its private key, in PEM format. */
async function newAuthority(x509: typeof X509): Promise<string> {
  const keys = await newKeys();
  const authority = await x509.X509CertificateGenerator.createSelfSigned({
    ...termsFromNow(),
    name: 'CN=barksim cluster authority',
    keys,
    extensions: [
      new x509.BasicConstraintsExtension(true, 0, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign, true),
    ],
  });
  return `${authority.toString('pem')}\n${pemOf(keys.privateKey)}`;
}

async function parseAuthority(
  x509: typeof X509,
  pem: string,
): Promise<{ authority: X509.X509Certificate; signingKey: webcrypto.CryptoKey }> {
  const [certificate, key] = x509.PemConverter.decode(pem);
  const signingKey = await webcrypto.subtle.importKey('pkcs8', key!, ALGORITHM, false, ['sign']);
  return { authority: new x509.X509Certificate(certificate!), signingKey };
}

function termsFromNow(): { signingAlgorithm: typeof ALGORITHM; notBefore: Date; notAfter: Date } {
  return {
    signingAlgorithm: ALGORITHM,
    // Backdate the certificate in case other machines' clocks are behind.
    notBefore: new Date(Date.now() - DAY_MILLIS),
    notAfter: new Date(Date.now() + VALID_DAYS * DAY_MILLIS),
  };
}

function newKeys(): Promise<webcrypto.CryptoKeyPair> {
  return webcrypto.subtle.generateKey(ALGORITHM, true, ['sign', 'verify']);
}

function pemOf(privateKey: webcrypto.CryptoKey): string {
  return KeyObject.from(privateKey).export({ type: 'pkcs8', format: 'pem' }).toString();
}
