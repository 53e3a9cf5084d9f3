import type * as ir from "../../../typed/ir/ir.js";
import { isAssignable, type ResolvedSpec } from "../../names/symbols.js";

/** See `Model.standIns`. */
export function findStandIns({ symbolOf, members }: ResolvedSpec): Pick<ir.Model, "standIns"> {
  const standIns = [...members.keys()].map(({ span }) => span);
  for (const [{ span }, symbol] of symbolOf)
    if (symbol.kind === "binding" && symbol.isLasting && !isAssignable(symbol)) standIns.push(span);
  return standIns.length === 0 ? {} : { standIns };
}
