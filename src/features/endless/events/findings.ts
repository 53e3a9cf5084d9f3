import type { Remark } from "../../../core/contracts/remark.js";
import type { Searched } from "../../../core/contracts/remarks/doubt.js";
import type { CheckResult, Rung } from "../../../core/contracts/result.js";
import { languageOf } from "../../../speed/language.js";
import { asCutByBounds } from "../ladder/findings.js";
import type { EventCode } from "./levels/event-code.js";
import type { PreparedEvents } from "./prepare.js";

/** The findings for which a search by events counts enough. */
const COUNTED = ["step never taken", "left side never true", "always over an empty set"];

/** Returns the remarks on the steps and the parts of claims that a complete search by events has left idle. */
export function listIdle(result: CheckResult, rung: Rung, prepared: PreparedEvents, code: EventCode): Remark[] {
  const { engine, reduction, module } = prepared;
  const { model, system } = engine;
  const taken = system.transitions.map(({ name, copyOf = name }) => Number(!rung.untaken.includes(copyOf)));
  const tried = taken.map(() => 1);
  const searched: Searched = {
    ...{ model, original: model, engine, hasNamedClaims: true, hasErrors: false, ofGraph: [], unforced: undefined },
    ...{ taken, changed: taken, orderDependentSites: reduction.engine.reducedBy?.orderDependentSites },
    counters: { tried, evaluated: code.counters("evaluated"), witnessed: code.counters("witnessed") },
    undecided: new Set(module.split.claims.filter((claim) => !engine.reachables.includes(claim))),
  };
  const found = languageOf(model)
    .doubts.flatMap((doubt) => doubt.find?.({ ...result, exact: true }, searched) ?? [])
    .filter((each) => COUNTED.includes(each.code));
  // Without any step, all claims are empty.
  return rung.counts.states > rung.counts.initial ? asCutByBounds(found, model) : found;
}
