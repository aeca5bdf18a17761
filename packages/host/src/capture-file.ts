/**
 * Records a node's inputs for replay. Each boot gets its own file, `<name>.<boot>.jsonl`, which starts with a header.
 */
import fs from 'node:fs';
import path from 'node:path';
import { CAPTURE_FORMAT, captureProgram, type AnyProgram, type CaptureHeader, type Typed } from '@barksim/sim-core';
import type { RealDisk } from './disk/real-disk.ts';
import { makeDirectory } from './disk/system-calls.ts';
import type { NodeOptions, CaptureOptions } from './node-options.ts';

export class CaptureFile {
  /** The node's program, wrapped so that it records its inputs. Run this instead of the original. */
  readonly program: AnyProgram;
  readonly #descriptor: number;

  constructor({ directory, ...scenario }: CaptureOptions, { name, cluster, program }: NodeOptions, disk: RealDisk) {
    makeDirectory(directory);
    const fileOf = (boot: number): string => path.join(directory, `${name}.${boot}.jsonl`);
    let boot = 1;
    while (fs.existsSync(fileOf(boot))) boot += 1;
    this.#descriptor = fs.openSync(fileOf(boot), 'ax', 0o600);
    const write = (line: unknown): void => fs.appendFileSync(this.#descriptor, `${JSON.stringify(line)}\n`);
    const nodes = cluster.nodes.map((node) => node.name);
    const diskPosition = disk.position;
    write({ format: CAPTURE_FORMAT, ...scenario, nodes, node: name, boot, diskPosition } satisfies CaptureHeader);
    this.program = captureProgram(program, {
      boot,
      write,
      diskPosition: () => disk.position,
      nowMicros: () => Math.round((performance.timeOrigin + performance.now()) * 1_000),
    });
  }

  /** Extracts the program's message from the envelope that a sender adds when `capture` is enabled. */
  unwrap(received: Typed & { readonly value?: Typed }): Typed {
    return 'captureTag' in received ? (received.value ?? { type: '' }) : received;
  }

  close(): void {
    fs.closeSync(this.#descriptor);
  }
}
