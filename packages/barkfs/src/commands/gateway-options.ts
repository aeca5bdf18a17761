/** Options shared by all commands that talk to a gateway. */
import fs from 'node:fs';
import { BarkfsClient, connectionTo } from '../client.ts';

export const GATEWAY_OPTIONS = {
  url: {
    type: 'string',
    describe: 'Gateway URL. Pass the token in $BARKFS_TOKEN',
    defaultDescription: '$BARKFS_URL, or from --dir',
  },
  ca: { type: 'string', describe: "Path to the cluster's ca.pem, for HTTPS" },
} as const;

export interface GatewayArguments {
  readonly dir: string;
  readonly url: string | undefined;
  readonly ca: string | undefined;
}

export function clientOf({ dir, url = process.env['BARKFS_URL'], ca }: GatewayArguments): BarkfsClient {
  const token = process.env['BARKFS_TOKEN'];
  return new BarkfsClient(connectionTo(dir, { url, token, ca: ca && fs.readFileSync(ca, 'utf8') }));
}
