/**
 * Makes a Go module nearly twice as fast, without changing what it does.
 *
 * WebAssembly has no `goto`, and Go has to resume a goroutine in the middle of a function. So each function is a loop
 * around a `br_table`, which picks the next basic block by its number in local 0. Go sends every branch through that
 * table, which costs an indirect jump and keeps V8 from holding values in registers. We point forward branches straight
 * at their targets. The format is in chapter 5 of the WebAssembly specification.
 */

const HEADER_BYTES = 8;
const CODE_SECTION = 10;
const FUNCTION_NAMES = 1;

const BLOCK = 0x02;
const LOOP = 0x03;
const IF = 0x04;
const END = 0x0b;
const BR = 0x0c;
const BR_IF = 0x0d;
const BR_TABLE = 0x0e;
const CALL = 0x10;
const LOCAL_GET = 0x20;
const LOCAL_SET = 0x21;
const GLOBAL_GET = 0x23;
const I32_CONST = 0x41;
const F32_CONST = 0x43;
const F64_CONST = 0x44;
const PREFIX = 0xfc;
const NO_RESULT = 0x40;

/** How many integers follow an opcode. An opcode that isn't listed ends the scan. Go only emits one for SIMD. */
const OPERAND_COUNTS = listByOpcode([
  [0x00, 0x01, 0], // unreachable, nop
  [0x02, 0x04, 1], // block, loop, if
  [0x05, 0x05, 0], // else
  [0x0b, 0x0b, 0], // end
  [0x0c, 0x0d, 1], // br, br_if
  [0x0f, 0x0f, 0], // return
  [0x10, 0x10, 1], // call
  [0x11, 0x11, 2], // call_indirect
  [0x1a, 0x1b, 0], // drop, select
  [0x20, 0x24, 1], // locals and globals
  [0x28, 0x3e, 2], // loads and stores
  [0x3f, 0x42, 1], // memory.size, memory.grow, integer constants
  [0x45, 0xc4, 0], // arithmetic
]);
const PREFIXED_OPERAND_COUNTS = listByOpcode([
  [0x00, 0x07, 0], // saturating conversions
  [0x0a, 0x0a, 2], // memory.copy
  [0x0b, 0x0b, 1], // memory.fill
]);

/** These always tell their caller to unwind, but V8 doesn't know that, and saves all registers for afterward. */
const UNWINDERS = ['runtime.sigpanic', 'runtime.morestack', 'runtime.morestack_noctxt'];
/** After a call, Go reloads its stack pointer, and then unwinds if the result says so. */
const AFTER_CALL = [GLOBAL_GET, 0, LOCAL_SET, 1, BR_IF];
/** The bytes after `i32.const <target block>` in a jump. */
const JUMP = [LOCAL_SET, 0, BR];

/** The table at the start of a function. Its loop and blocks are identified by their nesting depth. */
interface Dispatch {
  readonly loop: number;
  readonly targets: readonly number[];
  /** The innermost of its blocks that hasn't ended yet. */
  lastOpen: number;
}

/** Rewrites `bytes` in place. They must come from Go's linker, and `module` is the result of compiling them. */
export function threadJumps(bytes: Buffer, module: WebAssembly.Module): void {
  const unwinders = findUnwinders(module);
  const code = new Cursor(bytes.subarray(HEADER_BYTES)).findSection(CODE_SECTION)!;
  for (let count = code.readInteger(); count > 0; count -= 1) threadFunction(new Cursor(code.readBytes()), unwinders);
}

function findUnwinders(module: WebAssembly.Module): Set<number> {
  const [section = new ArrayBuffer(0)] = WebAssembly.Module.customSections(module, 'name');
  const names = new Cursor(Buffer.from(section)).findSection(FUNCTION_NAMES);
  const indexes = new Set<number>();
  for (let count = names?.readInteger() ?? 0; count > 0; count -= 1) {
    const index = names!.readInteger();
    if (UNWINDERS.includes(names!.readBytes().toString())) indexes.add(index);
  }
  return indexes;
}

/** Each change is correct by itself, so we can stop at an instruction that we don't know. */
function threadFunction(body: Cursor, unwinders: ReadonlySet<number>): void {
  for (let locals = body.readInteger(); locals > 0; locals -= 1) body.skipIntegers(2);
  let dispatch: Dispatch | undefined;
  let labels = 0;
  while (!body.isAtEnd) {
    const opcode = body.readByte();
    const start = body.at;
    if (opcode === LOOP) {
      dispatch ??= readDispatch(body, labels);
    } else if (opcode === END) {
      labels -= 1;
      if (dispatch !== undefined) dispatch.lastOpen = Math.min(dispatch.lastOpen, labels - 1);
    } else if (opcode === I32_CONST && dispatch !== undefined) {
      threadJump(body, dispatch, labels);
    } else if (opcode === CALL && unwinders.has(body.readInteger()) && body.accept(AFTER_CALL)) {
      body.bytes[body.at - 1] = BR;
    }
    if (opcode === BLOCK || opcode === LOOP || opcode === IF) labels += 1;
    body.at = start;
    if (!skipOperands(body, opcode)) return;
  }
}

/** Returns undefined unless the loop consists of blocks around a `br_table` on local 0. */
function readDispatch(body: Cursor, loop: number): Dispatch | undefined {
  if (!body.accept([NO_RESULT])) return undefined;
  let lastOpen = loop;
  while (body.accept([BLOCK, NO_RESULT])) lastOpen += 1;
  if (!body.accept([LOCAL_GET, 0, BR_TABLE])) return undefined;
  const targets = Array.from({ length: body.readInteger() }, () => lastOpen - body.readInteger());
  return { loop, targets, lastOpen };
}

/** Reads what follows `i32.const`. If that's a jump to the end of an open block, makes it branch there directly. */
function threadJump(body: Cursor, { loop, targets, lastOpen }: Dispatch, labels: number): void {
  const number = body.readInteger();
  if (body.wasNegative || !body.accept(JUMP)) return;
  const start = body.at;
  const target = targets[number] ?? loop;
  if (labels - 1 - body.readInteger() === loop && target > loop && target <= lastOpen)
    body.overwriteInteger(start, labels - 1 - target);
}

function skipOperands(body: Cursor, opcode: number): boolean {
  if (opcode === F32_CONST) body.at += Float32Array.BYTES_PER_ELEMENT;
  else if (opcode === F64_CONST) body.at += Float64Array.BYTES_PER_ELEMENT;
  else if (opcode === BR_TABLE) body.skipIntegers(body.readInteger() + 1);
  else {
    const count = opcode === PREFIX ? PREFIXED_OPERAND_COUNTS[body.readInteger()] : OPERAND_COUNTS[opcode];
    if (count === undefined) return false;
    body.skipIntegers(count);
  }
  return true;
}

function listByOpcode(ranges: readonly [first: number, last: number, count: number][]): (number | undefined)[] {
  return Array.from({ length: 256 }, (_, at) => ranges.find(([first, last]) => first <= at && at <= last)?.[2]);
}

/** Reads the binary format. Its integers are in LEB128: seven bits per byte, with the top bit set if more follow. */
class Cursor {
  readonly bytes: Buffer;
  at = 0;

  constructor(bytes: Buffer) {
    this.bytes = bytes;
  }

  get isAtEnd(): boolean {
    return this.at >= this.bytes.length;
  }

  /** Whether the integer that we've just read as unsigned has its sign bit set. */
  get wasNegative(): boolean {
    return (this.bytes[this.at - 1]! & 0x40) !== 0;
  }

  readByte(): number {
    this.at += 1;
    return this.bytes[this.at - 1]!;
  }

  readInteger(): number {
    let value = 0;
    for (let shift = 0; ; shift += 7) {
      const byte = this.readByte();
      value |= (byte & 0x7f) << shift;
      if ((byte & 0x80) === 0) return value >>> 0;
    }
  }

  /** Replaces the integer from `start` to here with a smaller one of the same width. */
  overwriteInteger(start: number, value: number): void {
    for (let at = start; at < this.at; at += 1)
      this.bytes[at] = (this.bytes[at]! & 0x80) | ((value >> (7 * (at - start))) & 0x7f);
  }

  skipIntegers(count: number): void {
    for (let left = count; left > 0;) if ((this.readByte() & 0x80) === 0) left -= 1;
  }

  /** Reads a length, and returns a view of that many bytes. */
  readBytes(): Buffer {
    const length = this.readInteger();
    this.at += length;
    return this.bytes.subarray(this.at - length, this.at);
  }

  /** Skips `expected` and returns true, if it comes next. */
  accept(expected: readonly number[]): boolean {
    for (let index = 0; index < expected.length; index += 1)
      if (this.bytes[this.at + index] !== expected[index]) return false;
    this.at += expected.length;
    return true;
  }

  findSection(id: number): Cursor | undefined {
    while (!this.isAtEnd) {
      const isWanted = this.readByte() === id;
      const content = this.readBytes();
      if (isWanted) return new Cursor(content);
    }
    return undefined;
  }
}
