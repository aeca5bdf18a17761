;; Rolls a die every millisecond, and traps once it has rolled a zero.
(module
  (import "barksim" "emit" (func $emit (param i32 i32)))
  (import "wasi_snapshot_preview1" "random_get" (func $random (param i32 i32) (result i32)))
  (memory (export "memory") 1)
  (data (i32.const 100) "{\"effect\":\"timer\",\"name\":\"roll\",\"afterMicros\":1000}")
  (func (export "inbox") (param i32) (result i32) (i32.const 1000))
  (func (export "step")
    (drop (call $random (i32.const 0) (i32.const 1)))
    (if (i32.eqz (i32.load8_u (i32.const 0))) (then unreachable))
    (call $emit (i32.const 100) (i32.const 51))))
