export { all, and, assuming, balanced, iff, implies, not, or, some } from "./conditions.js";
export {
  arithmetic,
  atMost,
  count,
  equals,
  firstOf,
  grouped,
  ifElse,
  isBit,
  less,
  plus,
  select,
  sum,
} from "./integers.js";
export { ALWAYS, Graph, type Guarded, isLiteral, literal, NEVER, type Node } from "./nodes.js";
export { type Let, type Names, typeOf, Writer } from "./writer.js";
