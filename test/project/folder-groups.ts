/* The lists that several rows of edges.ts share. */

export const outline = ["base", "engine/data", "engine"];
export const compiled = ["engine/abi", "wasm"];
export const model = ["base", "engine/data", "typed/ir"];
/** What the interpreter and the compiler start from. */
export const contract = [...model, "engine", "typed/values", "typed/program"];
export const compiler = [...contract, ...compiled, "typed/compiler/layout", "typed/compiler/context"];
export const interpreter = ["typed/interpreter", "typed/interpreter/semantics", "typed/interpreter/explain"];
export const frontEnd = ["base", "steps/syntax", "steps/model", "steps/compile"];
export const tla = [...outline, "tla/core", "tla/modules", "tla/values"];
export const check = [...outline, "check", "check/outcome"];
export const semantics = [...contract, "typed/interpreter/semantics"];
/** What the parts of the prover that ask the solver start from. */
export const symbolic = [
  ...semantics,
  "steps/model",
  "prove/work",
  "prove/problem",
  "prove/order",
  "prove/terms",
  "prove/encode",
  "prove/solver",
];
/** What the proofs of TLA+ may know of both languages. */
export const bothLanguages = [
  ...tla,
  "tla/syntax",
  "tla/library",
  "tla/evaluate",
  "tla/engine",
  ...frontEnd,
  ...semantics,
];
export const translated = [...bothLanguages, "tla", "steps", "prove/work", "prove/problem", "prove/tla/translate"];
export const preact = ["preact", "preact/hooks", "@preact/signals"];
