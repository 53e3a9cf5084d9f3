import type * as ast from "../syntax/ast.js";
import { deadlinesIn } from "../syntax/visit.js";
import { NOW, TIME } from "./builtin-names.js";
import type { NameResolver } from "./scope.js";
import type { ResolvedSpec } from "./symbols.js";

/* Whether a spec has time, and whether a model counts it in ticks. */

/** True if the spec uses `now`, `time`, `within` or `delay`. */
export function isTimed({ spec, symbolOf }: Pick<ResolvedSpec, "spec" | "symbolOf">): boolean {
  const hasWord = [...symbolOf.values()].some((symbol) => symbol === NOW || symbol === TIME);
  return hasWord || spec.declarations.some((each) => deadlinesIn(each).length > 0);
}

export const TICKS = "ticks";

/** True for the `ticks` of `holds I within ticks`. */
export function isTicks(r: NameResolver, { text }: ast.Name): boolean {
  return text === TICKS && r.globals.get(text)?.kind !== "constraint" && isTimed(r);
}
