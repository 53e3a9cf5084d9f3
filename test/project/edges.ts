/*
 * What each folder of the source may import, from the lowest to the highest:
 * text → model → interpreter | compiler → search → liveness → check → report.
 * A folder that has no row belongs to the one around it.
 */

export interface Row {
  readonly folders: readonly string[];
  readonly packages?: readonly string[];
}

/** What the check and the reports may know of a spec, whatever its language. */
const outline = ["texts", "types", "values", "engine"];
const contract = [...outline, "model", "program"];
const compiled = ["compiler/abi", "compiler/wasm"];

export const rows: Readonly<Record<string, Row>> = {
  /** Files in src/ itself and in sources/: texts, their paths, spans in them, and diagnostics. */
  texts: { folders: [] },
  syntax: { folders: ["texts"], packages: ["ohm-js"] },
  /** model/ir/types.ts: the types of variables, which saved traces have. */
  types: { folders: [] },
  model: { folders: ["texts", "syntax", "types"] },
  "tla/syntax": { folders: ["texts"] },
  "tla/modules": { folders: ["texts", "tla/core", "tla/syntax", "tla/library"] },
  values: { folders: ["texts", "types", "model"], packages: ["immutable"] },
  /** The interface between engines, searches and the check. */
  engine: { folders: ["texts", "types", "values", "compiler/abi"] },
  /** What the interpreter and the compiler share. */
  program: { folders: [...outline, "model"] },
  symmetry: { folders: contract, packages: ["immutable"] },
  /** The interpreter and the compiler never import each other. */
  "interpreter/semantics": { folders: [...contract, "symmetry"], packages: ["immutable"] },
  "interpreter/explain": { folders: [...contract, "interpreter/semantics"] },
  "interpreter/induction": { folders: [...contract, "interpreter/semantics"], packages: ["immutable"] },
  "interpreter/temporal": {
    folders: [...contract, "interpreter/semantics", "interpreter/explain", "interpreter/induction"],
    packages: ["immutable"],
  },
  interpreter: {
    folders: [...contract, "symmetry", "interpreter/semantics", "interpreter/explain", "interpreter/temporal"],
  },
  "compiler/wasm": { folders: ["texts"] },
  /** The interface between compiled code and the searches that run it. */
  "compiler/abi": { folders: ["texts", "values", "compiler/wasm"] },
  "compiler/layout": { folders: [...contract, "compiler/abi"], packages: ["immutable"] },
  "compiler/context": { folders: [...contract, "symmetry", ...compiled, "compiler/layout"] },
  "compiler/values": { folders: [...contract, ...compiled, "compiler/layout", "compiler/context"] },
  "compiler/expressions": {
    folders: [...contract, ...compiled, "compiler/layout", "compiler/context", "compiler/values"],
  },
  "compiler/symmetry": {
    folders: [...contract, "symmetry", ...compiled, "compiler/layout", "compiler/context", "compiler/values"],
  },
  "compiler/steps": {
    folders: [
      ...contract,
      ...compiled,
      "compiler/layout",
      "compiler/context",
      "compiler/values",
      "compiler/expressions",
      "compiler/symmetry",
    ],
  },
  compiler: {
    folders: [
      ...contract,
      "symmetry",
      ...compiled,
      "compiler/layout",
      "compiler/context",
      "compiler/values",
      "compiler/expressions",
      "compiler/symmetry",
      "compiler/steps",
    ],
  },
  /** `.steps` as a `Language`, and its static findings. */
  steps: {
    folders: [
      ...contract,
      "interpreter",
      "interpreter/semantics",
      "compiler",
      "compiler/abi",
      "compiler/layout",
      "search/runtime",
    ],
  },
  /** Searches know no language. */
  "search/storage": { folders: [] },
  /** Instances of compiled code, and their threads. */
  "search/runtime": { folders: compiled },
  "search/visited": { folders: ["compiler/wasm", "search/runtime", "search/storage"] },
  "search/caches": { folders: [...compiled, "search/visited"] },
  "search/packed/worker": { folders: [...compiled, "search/runtime", "search/visited", "search/caches"] },
  "search/packed": {
    folders: [
      "texts",
      "values",
      "engine",
      ...compiled,
      "search/runtime",
      "search/storage",
      "search/visited",
      "search/packed/worker",
    ],
  },
  "search/graph": {
    folders: [
      "values",
      "engine",
      ...compiled,
      "search/storage",
      "search/visited",
      "search/caches",
      "search/runtime",
      "search/packed",
    ],
  },
  /** The jobs of a search on several machines, and their files. */
  "search/cluster": { folders: ["texts", ...compiled, "search", "search/runtime", "search/storage", "search/visited"] },
  "search/induction": { folders: ["engine", ...compiled, "search/runtime"] },
  search: {
    folders: [
      "search/induction",
      "engine",
      ...compiled,
      "search/runtime",
      "search/visited",
      "search/packed/worker",
      "search/graph",
    ],
  },
  liveness: { folders: ["engine", "search", "search/storage"] },
  "check/outcome": { folders: [...outline, "steps", "search", "liveness"] },
  "check/temporal": {
    folders: [
      ...outline,
      "steps",
      ...compiled,
      "search",
      "search/storage",
      "search/packed",
      "search/graph",
      "liveness",
      "check/outcome",
    ],
  },
  check: {
    folders: [
      ...outline,
      "steps",
      "compiler/abi",
      "search",
      "search/storage",
      "search/packed",
      "search/graph",
      "search/induction",
      "search/runtime",
      "search/cluster",
      "liveness",
      "check/outcome",
      "check/temporal",
    ],
  },
  report: { folders: [...outline, "steps", "check", "check/outcome"], packages: ["get-east-asian-width"] },
  /** The stepper and the state graph. */
  explore: {
    folders: [
      ...outline,
      "steps",
      "compiler/abi",
      "search",
      "search/runtime",
      "search/packed",
      "check",
      "check/outcome",
      "report",
    ],
  },
  /** Small changes of a spec, and whether its claims notice them. */
  mutate: { folders: ["texts", "syntax", "model", "engine", "check", "check/outcome", "report", "compile", "lab"] },
  /** The language service. */
  service: { folders: ["texts", "syntax", "model", "values", "interpreter/semantics", "compile"] },
  /** Labs: their marks, handouts, grades and hints. */
  lab: {
    folders: [
      "syntax",
      ...contract,
      "interpreter",
      "interpreter/semantics",
      "search",
      "check",
      "check/outcome",
      "report",
      "explore",
      "service",
      "compile",
    ],
  },
  "tla/values": { folders: ["values", "engine", "compiler/abi"] },
  "tla/library": { folders: ["engine", "tla/values"] },
  "tla/memo": { folders: ["engine", "tla/values", "tla/library"] },
  "tla/evaluate": { folders: ["texts", "engine", "tla/core", "tla/values", "tla/library", "tla/memo"] },
  "tla/engine": {
    folders: [
      "texts",
      "values",
      "engine",
      "tla/core",
      "tla/modules",
      "tla/values",
      "tla/library",
      "tla/memo",
      "tla/evaluate",
    ],
  },
  "tla/temporal": { folders: ["texts", "values", "engine", "tla/core", "tla/values", "tla/evaluate", "tla/engine"] },
  "tla/packed": {
    folders: [
      "values",
      "engine",
      ...compiled,
      "search/storage",
      "tla/core",
      "tla/modules",
      "tla/values",
      "tla/engine",
      "tla/temporal",
    ],
  },
  /** What `everystep tlc` needs to know of a model. */
  "tla/tlc": {
    folders: [
      "texts",
      "values",
      "engine",
      "search",
      "tla/core",
      "tla/modules",
      "tla/values",
      "tla/engine",
      "tla/temporal",
    ],
  },
  /** tla/core.ts */
  "tla/core": { folders: ["texts"] },
  /** The entry point `everystep/tla`, and TLA+ as a `Language`. */
  tla: {
    folders: [
      "texts",
      "values",
      "engine",
      "compiler/abi",
      "tla/modules",
      "tla/values",
      "tla/engine",
      "tla/packed",
      "tla/tlc",
      "tla/temporal",
    ],
  },
  /** languages.ts */
  languages: { folders: ["engine", "tla"] },
  /** compile.ts */
  compile: { folders: ["texts", "syntax", "model", "interpreter/semantics"] },
  /** index.ts, library.ts and threads.ts: what the package exports. */
  api: {
    folders: [
      "languages",
      "steps",
      "syntax",
      ...contract,
      "interpreter/semantics",
      "compiler/abi",
      "search",
      "search/runtime",
      "search/storage",
      "search/packed",
      "check",
      "check/outcome",
      "explore",
      "lab",
      "report",
      "compile",
      "service",
    ],
  },
  /** Files, threads and the disk, for the command and for `everystep/node`. */
  node: {
    folders: [
      "languages",
      "steps",
      "tla/core",
      "texts",
      "values",
      "engine",
      "compiler/abi",
      "search/storage",
      "search/packed",
      "check",
      "report",
      "compile",
      "api",
    ],
    packages: ["msgpackr", "node:"],
  },
  /** `everystep/testing`: tests of programs, and their logs. */
  conformance: {
    folders: [...outline, "steps", "search", "report", "node"],
    packages: ["node:"],
  },
  /** The command. Only the folder cluster/ uses BullMQ, and it loads that when it connects. */
  cli: {
    folders: [
      "compiler/abi",
      "search/storage",
      "search/cluster",
      "tla/core",
      "languages",
      "node",
      "texts",
      "syntax",
      "values",
      "engine",
      "search/packed",
      "check",
      "check/outcome",
      "report",
      "explore",
      "lab",
      "mutate",
      "conformance",
      "service",
      "compile",
      "api",
    ],
    packages: ["commander", "node:", "vscode-languageserver/node", "aws4fetch", "bullmq", "ioredis"],
  },
};
