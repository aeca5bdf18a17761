/** Tests the rewriting on functions in Go's shape. `go-guest.long.test.ts` compares real Go with and without it. */
import { expect, it } from 'vitest';
import createWabt from 'wabt';
import { threadJumps } from '../src/wasm/jump-threading.ts';

const wabt = await createWabt();

/** Assembles a function with three basic blocks, of which the second one starts with `instructions`. */
function assemble(instructions: string, padding = 0): Buffer<ArrayBuffer> {
  const text = `(module
    (global (mut i32) (i32.const 0))
    (func $runtime.sigpanic (result i32) i32.const 1)
    (func $other (result i32) i32.const 0)
    (func (param i32) (local i32)
      block $unwind loop $dispatch block $third block $second block $first
        local.get 0 br_table $first $second $third $third
      end end
        ${'block '.repeat(padding)} ${instructions} ${'end '.repeat(padding)}
      end end end))`;
  const options = { write_debug_names: true };
  return Buffer.from(wabt.parseWat('module.wat', text).toBinary(options).buffer);
}

function disassemble(bytes: Buffer): string {
  return wabt.readWasm(new Uint8Array(bytes), {}).toText({});
}

function rewrite(instructions: string, padding = 0): string {
  const bytes = assemble(instructions, padding);
  threadJumps(bytes, new WebAssembly.Module(bytes));
  return disassemble(bytes);
}

const JUMP = 'i32.const 2 local.set 0 br';
const AFTER_CALL = 'global.get 0 local.set 1';

it.for([0, 1, 127])('branches straight to a later block from inside %i others', (padding) => {
  expect(rewrite(`${JUMP} $dispatch`, padding)).toBe(disassemble(assemble(`${JUMP} $third`, padding)));
});

it('always unwinds after a nil check has failed', () => {
  const call = `call $runtime.sigpanic ${AFTER_CALL}`;
  expect(rewrite(`${call} br_if $unwind`)).toBe(disassemble(assemble(`${call} br $unwind`)));
});

it.for([
  ['a jump to an earlier block', 'i32.const 0 local.set 0 br $dispatch'],
  ['a jump to its own block, from inside a new one', 'block i32.const 1 local.set 0 br $dispatch end'],
  ['a jump beyond the table', 'i32.const 9 local.set 0 br $dispatch'],
  ['a branch to another label', `${JUMP} $unwind`],
  ['a branch after setting another local', 'i32.const 2 local.set 1 br $dispatch'],
  ['a constant with the bytes of a jump', 'f64.const 0x0.0010c00210241p-1022 drop'],
  ['a jump after an unknown instruction', `v128.const i64x2 0 0 drop ${JUMP} $dispatch`],
  ['a call that may return', `call $other ${AFTER_CALL} br_if $unwind`],
] as const)('keeps %s', ([, instructions]) => {
  expect(rewrite(instructions)).toBe(disassemble(assemble(instructions)));
});
