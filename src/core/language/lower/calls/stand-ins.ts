import type * as ir from "../../../model/ir.js";
import { isAssignable, isVarParameter, type ResolvedSpec } from "../../names/symbols.js";

/** See `Model.standIns` and `Model.varParameters`. */
export function findStandIns({ symbolOf, members }: ResolvedSpec): Pick<ir.Model, "standIns" | "varParameters"> {
  const standIns = [...members.keys()].map(({ span }) => span);
  for (const [{ span }, symbol] of symbolOf)
    if (symbol.kind === "binding" && symbol.isLasting && !isAssignable(symbol)) standIns.push(span);
  const varParameters = [...symbolOf].flatMap(([{ span }, symbol]) => (isVarParameter(symbol) ? span : []));
  return { ...(standIns.length > 0 && { standIns }), ...(varParameters.length > 0 && { varParameters }) };
}
