/** Passes on what a real server prints, and what its supervisor reports about it. */
import { reportLostFiles } from '../supervised/lost-files.ts';
import type { ServerExit, ServerReply } from '../supervised/supervisor-messages.ts';
import type { RelayedServer } from './relayed-server.ts';

export class ServerLog {
  readonly #server: RelayedServer;
  #hasPrinted = false;

  constructor(server: RelayedServer) {
    this.#server = server;
  }

  onReply(reply: ServerReply): void {
    if (reply.printed !== undefined) this.#print(reply.printed);
    for (const lines of [reply.printed, reply.reported])
      lines?.match(/.+/g)?.forEach((line) => this.#server.protocol.onLine?.(line));
    for (const name of reply.refusedCalls ?? []) this.#warnOfRefusal(name);
    if (reply.lostFiles !== undefined) reportLostFiles(this.#server.host, reply.lostFiles);
  }

  /** Prints the log of a server that failed without printing anything. */
  onExit({ code, log }: ServerExit): void {
    if (code !== 0 && !this.#hasPrinted) this.#print(log);
  }

  /** Prints each line separately, because reports only keep the beginning of each write. */
  #print(lines: string): void {
    this.#hasPrinted = true;
    for (const line of lines.match(/.+/g) ?? []) {
      if (this.#server.protocol.takesLine?.(line) === true) continue;
      const text = line.replaceAll('\t', '  ');
      this.#server.moments.noteLine(text);
      this.#server.actions.push({ type: 'print', text });
    }
  }

  #warnOfRefusal(call: string): void {
    const subject = `makes a system call that barksim refuses: ${call}`;
    this.#server.host.probe.note(subject);
    this.#server.host.report({
      rule: 'process/no-refused-call',
      subject,
      expected: 'a real server needs only the system calls that barksim supports',
      seen:
        `the call fails, so ${this.#server.host.name} may not behave as it would on a real machine. ` +
        'Look for a setting that avoids it',
      isWarning: true,
    });
  }
}
