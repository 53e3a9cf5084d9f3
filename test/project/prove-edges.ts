import type { Row } from "./edges.js";
import { bothLanguages, check, contract, frontEnd, outline, semantics, symbolic, translated } from "./folder-groups.js";

/** What the folders of the prover may import. */
export const proveRows: Readonly<Record<string, Row>> = {
  "prove/work": { also: ["prove/deadline"], folders: semantics },
  /** What a proof is asked, and what it answers. */
  "prove/problem": {
    also: [
      "prove/errors",
      "prove/options",
      "prove/result",
      "prove/table/result",
      "prove/table/every-choices",
      "prove/table/group-calls",
    ],
    folders: [...frontEnd, ...semantics, "prove/terms", "prove/encode", "prove/solver", "prove/progress/rule"],
  },
  /* A proof trusts the next six rows. They import nothing that finds lemmas or violations. */
  "prove/progress/rule": { folders: [...frontEnd, ...semantics, "steps", "prove/order"] },
  "prove/terms": { folders: ["base", "prove/work"] },
  "prove/order": { folders: contract },
  "prove/encode": { folders: [...semantics, "prove/order", "prove/terms"], packages: ["immutable"] },
  "prove/solver": { folders: ["base", "wasm", "prove/work", "prove/terms"] },
  "prove/check": {
    folders: [...symbolic, "steps", "check/outcome", "prove/concrete", "prove/guard", "prove/progress/rule"],
  },
  /** Runs the interpreter at large numbers, for the guard and for the search for violations. */
  "prove/concrete": { folders: [...symbolic, "steps"] },
  "prove/guard": { folders: [...symbolic, "search", "prove/concrete"], packages: ["immutable"] },
  "prove/refute": {
    packages: ["immutable"],
    folders: [
      ...symbolic,
      ...check,
      "check/temporal",
      "engine/abi",
      "steps",
      "search",
      "typed/compiler",
      "prove/concrete",
    ],
  },
  /** What the samples know of a vocabulary. */
  "prove/vocabulary/atom": { folders: [] },
  "prove/samples": {
    folders: [
      ...semantics,
      "engine/abi",
      "steps/model",
      "steps",
      "search",
      "search/runtime",
      "typed/compiler",
      "typed/compiler/layout",
      "prove/work",
      "prove/order",
      "prove/problem",
      "prove/vocabulary/atom",
    ],
    packages: ["immutable"],
  },
  "prove/vocabulary": {
    folders: [
      ...frontEnd,
      ...semantics,
      "search",
      "prove/problem",
      "prove/order",
      "prove/vocabulary/atom",
      "prove/samples",
    ],
  },
  "prove/find": {
    folders: [...frontEnd, ...symbolic, "prove/check", "prove/samples", "prove/vocabulary/atom", "prove/vocabulary"],
  },
  "prove/report": { folders: [...outline, "report", "prove/problem"] },
  "prove/finite": {
    folders: [...symbolic, "check", "engine/abi", "report", "prove/check", "prove/concrete", "prove/refute"],
  },
  "prove/sizes": { folders: [...symbolic, "prove/check"] },
  /** The strategy of a proof. */
  prove: {
    also: ["prove/progress"],
    folders: [
      ...frontEnd,
      "prove/progress/rule",
      "wasm",
      ...symbolic,
      "prove/finite",
      "steps",
      "check",
      "check/outcome",
      "check/temporal",
      "liveness",
      "search",
      "prove/check",
      "prove/concrete",
      "prove/find",
      "prove/refute",
      "prove/sizes",
      "doubts/of-steps",
      "doubts/of-proofs",
    ],
  },
  "prove/table": {
    folders: [
      ...symbolic,
      "steps",
      "steps/syntax",
      "prove",
      "prove/check",
      "prove/concrete",
      "prove/find",
      "prove/finite",
      "prove/progress/rule",
      "prove/refute",
      "doubts/of-proofs",
    ],
  },
  /** From TLA+ to the text of a `.steps` spec. A proof of TLA+ trusts it. */
  "prove/tla/translate": { folders: [...bothLanguages, "prove/problem"] },
  /** Compares a translation with the evaluator of TLA+, and replays traces. */
  "prove/tla/guard": {
    folders: [...translated, ...check, "languages/tla", "search", "prove/concrete", "prove/guard"],
    packages: ["immutable"],
  },
  /** Prints found lemmas as TLA+. */
  "prove/tla/lemmas": { folders: [...translated, "prove/find"] },
  "prove/tla": {
    folders: [
      "wasm",
      ...translated,
      "languages/tla",
      "check",
      "search",
      "engine/abi",
      "prove/finite",
      "prove/refute",
      "prove/solver",
      "prove",
      "prove/table",
      "prove/tla/guard",
      "prove/tla/lemmas",
    ],
  },
};
