import { causeOf } from "../../core/base/cause.js";
import { type Diagnostic, isError } from "../../core/base/diagnostic.js";
import { tlcStatusOf } from "../modules/index.js";
import { TLC_STATUS_OF_REFUSALS } from "../temporal/tlc-status.js";

/** For the errors that are found after the modules are loaded. */
const STATUSES: Readonly<Record<string, number>> = {
  ...TLC_STATUS_OF_REFUSALS,
  E1001: 151,
  E1002: 151,
  E1003: 255,
  E1004: 10,
  E1005: 10,
  E1007: 255,
  E1201: 255,
};

/** Returns TLC's exit status for the diagnostics of a compilation without a model. */
export function statusOfRefusal(diagnostics: readonly Diagnostic[]): number {
  const first = diagnostics.find(isError);
  if (causeOf(first) === "level of invariant") return 76;
  if (causeOf(first) === "invariant in specification") return 255;
  // Data that is refused or cannot be read.
  if (/^E(07|144)/.test(first?.code ?? "")) return 255;
  return STATUSES[first?.code ?? ""] ?? tlcStatusOf(diagnostics);
}
