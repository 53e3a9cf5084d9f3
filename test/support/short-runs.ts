/** Flags of V8 for a script that runs for seconds. V8 optimises later, also Z3, and collects garbage less often. */
export const SHORT_RUN_FLAGS = [
  "--min-semi-space-size=32",
  "--max-semi-space-size=32",
  "--initial-old-space-size=512",
  "--single-threaded-gc",
  "--no-turbo-inlining",
  "--no-flush-bytecode",
  "--wasm-tiering-budget=100000000",
];
