/**
 * Transcripts: requests, which start with `> `, and the replies of a server, with spaces instead of line breaks.
 * They are recorded from the original servers. For Redis, a test compares the transcript with the installed server.
 */
import { readFile } from 'node:fs/promises';
import net from 'node:net';

interface Dialect {
  /** Returns the bytes of a request. */
  readonly encode: (request: string) => string;
  /** Whether the text is a complete reply. */
  readonly isComplete: (reply: string) => boolean;
}

/** Sends the requests of a recorded transcript to a port or a Unix socket. Returns the new transcript. */
export async function repeatTranscript(
  file: URL,
  address: number | string,
  { encode, isComplete }: Dialect,
): Promise<string> {
  const socket = (typeof address === 'string' ? net.connect(address) : net.connect(address, '127.0.0.1')).setEncoding(
    'latin1',
  );
  const replies = socket[Symbol.asyncIterator]();
  let transcript = '';
  for (const line of (await readFile(file, 'utf8')).split('\n')) {
    if (line === '' || line.startsWith('#')) transcript += `${line}\n`;
    if (!line.startsWith('> ')) continue;
    socket.write(Buffer.from(encode(line.slice(2)), 'latin1'));
    let reply = '';
    while (!isComplete(reply)) reply += (await replies.next()).value;
    transcript += `${line}\n${reply.trimEnd().replaceAll('\r\n', ' ')}\n`;
  }
  socket.destroy();
  return transcript.replace(/\n+$/, '\n');
}
