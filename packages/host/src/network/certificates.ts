/** Creates the certificate authority of a cluster, and the certificates of its nodes. */
import { KeyObject, webcrypto } from 'node:crypto';
import net from 'node:net';
import type { Credentials } from './transport.ts';

const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
const DAY_MILLIS = 24 * 60 * 60 * 1_000;
const VALID_DAYS = 3_650;

/** Returns the credentials of a node. HTTPS clients accept them for `hosts`. `role` is the one in the cluster file. */
export type Authority = (name: string, hosts?: readonly string[], role?: string) => Promise<Credentials>;

/**
 * Creates an authority for the TLS certificates of a cluster. Its key stays in memory, so nobody can create further
 * certificates later.
 *
 * @example
 * import { createAuthority } from 'barksim/host';
 *
 * const certify = await createAuthority();
 * const credentials = await certify('server');
 */
export async function createAuthority(): Promise<Authority> {
  // Running nodes do not need this large library.
  const x509 = await import('@peculiar/x509');
  const newKeys = (): Promise<webcrypto.CryptoKeyPair> =>
    webcrypto.subtle.generateKey(ALGORITHM, true, ['sign', 'verify']);
  const shared = {
    signingAlgorithm: ALGORITHM,
    // The clocks of other machines may be behind.
    notBefore: new Date(Date.now() - DAY_MILLIS),
    notAfter: new Date(Date.now() + VALID_DAYS * DAY_MILLIS),
  };
  const keys = await newKeys();
  const authority = await x509.X509CertificateGenerator.createSelfSigned({
    ...shared,
    name: 'CN=barksim cluster authority',
    keys,
    extensions: [
      new x509.BasicConstraintsExtension(true, 0, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign, true),
    ],
  });
  return async (name, hosts = [], role) => {
    const { publicKey, privateKey } = await newKeys();
    const names = [name, ...hosts].map((value) => ({ type: net.isIP(value) === 0 ? 'dns' : 'ip', value }) as const);
    const certificate = await x509.X509CertificateGenerator.create({
      ...shared,
      subject: [{ CN: [name] }, ...(role === undefined ? [] : [{ OU: [role] }])],
      issuer: authority.subject,
      publicKey,
      signingKey: keys.privateKey,
      extensions: [
        new x509.BasicConstraintsExtension(false, undefined, true),
        new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth, x509.ExtendedKeyUsage.clientAuth]),
        new x509.SubjectAlternativeNameExtension(names),
      ],
    });
    const key = KeyObject.from(privateKey).export({ type: 'pkcs8', format: 'pem' }).toString();
    return { ca: authority.toString('pem'), cert: certificate.toString('pem'), key };
  };
}
