import type { Expr, Model } from "../ir.js";
import { hasPart } from "../visit.js";

/** The levels of TLA+: a value depends on constants and names, on a state, on a step, or on a behaviour. */
export type Level = "constant" | "state" | "step" | "temporal";

const CONSTANT = new Set<Expr["kind"]>([
  ...(["literal", "constant", "binding", "variant", "record", "tuple", "set", "seq", "call", "builtin"] as const),
  ...(["not", "negate", "arithmetic", "compare", "equal", "and", "or", "implies", "iff", "check", "require"] as const),
  ...(["member", "subset", "union", "difference", "intersect", "concat", "interval", "domain"] as const),
  ...(["apply", "element", "field", "withField", "withKey", "withElement"] as const),
  ...([
    "if",
    "let",
    "match",
    "quantifier",
    "the",
    "filter",
    "map",
    "function",
    "entries",
    "fold",
    "recursiveCall",
  ] as const),
]);

const TEMPORAL = new Set<Expr["kind"]>(["always", "eventually", "until", "leadsTo"]);

/** Returns the level of a node without its parts. A kind that is not listed depends on the state. */
export function ownLevelOf({ kind }: Expr): Level {
  if (CONSTANT.has(kind)) return "constant";
  if (TEMPORAL.has(kind)) return "temporal";
  return kind === "prime" || kind === "taken" ? "step" : "state";
}

export function readsState(expr: Expr, { definitions }: Pick<Model, "definitions">): boolean {
  return hasPart(expr, definitions, (part) => ownLevelOf(part) === "state");
}
