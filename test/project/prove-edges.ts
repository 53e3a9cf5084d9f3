import type { Row } from "./edges.js";
import { bothLanguages, check, contract, frontEnd, outline, semantics, symbolic, translated } from "./folder-groups.js";

/** What the folders of the prover may import. */
export const proveRows: Readonly<Record<string, Row>> = {
  "prove/work": { also: ["prove/deadline"], folders: semantics },
  "prove/problem": {
    also: [
      "prove/errors",
      "prove/options",
      "prove/result",
      "prove/table/result",
      "prove/table/every-choices",
      "prove/table/group-calls",
    ],
    folders: [...frontEnd, ...semantics, "prove/terms", "prove/solver"],
  },
  "prove/terms": { folders: ["base", "prove/work"] },
  "prove/order": { folders: contract },
  "prove/encode": { folders: [...semantics, "prove/order", "prove/terms"], packages: ["immutable"] },
  "prove/solver": { folders: ["base", "prove/work", "prove/terms"] },
  "prove/check": { folders: [...symbolic, "steps", "check/outcome", "prove/guard"] },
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
  "prove/finite": { folders: [...symbolic, "check", "engine/abi", "prove/check", "prove/concrete", "prove/refute"] },
  prove: {
    folders: [
      ...symbolic,
      "prove/finite",
      "steps",
      "check",
      "prove/check",
      "prove/concrete",
      "prove/find",
      "prove/refute",
    ],
  },
  "prove/table": {
    folders: [...symbolic, "steps", "prove", "prove/check", "prove/concrete", "prove/find", "prove/refute"],
  },
  "prove/tla/translate": { folders: [...bothLanguages, "prove/problem"] },
  "prove/tla/guard": {
    folders: [...translated, ...check, "search", "prove/concrete", "prove/guard"],
    packages: ["immutable"],
  },
  "prove/tla/lemmas": { folders: [...translated, "prove/find"] },
  "prove/tla": {
    folders: [
      ...translated,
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
