import type { Outline } from "../../../../src/core/contracts/outline.js";
import type { ClaimResult, FaultResult } from "../../../../src/core/contracts/result.js";
import { HangSearch, hangClaims } from "../../../../src/features/hunt/hangs/hang-search.js";
import { modelOf } from "../../../tla/random/compare-lowered.js";

/* Runs the search for hangs alone. A hunt would end a small spec with a complete search, which hides its mistakes. */

export async function seekHangs(model: Outline, maxRuns = 60, seed = 1) {
  const search = new HangSearch(model, hangClaims(model, undefined), { seed, maxRuns });
  const [claims, faults]: [ClaimResult[], FaultResult[]] = [[], []];
  while (!search.isOver) {
    const found = await search.advance();
    claims.push(...(found?.claims ?? []));
    faults.push(...(found?.faults ?? []));
  }
  return { claims, faults, names: claims.map(({ name }) => name), runs: search.runs.count };
}

/** The module has to define `Spec` and the property `Done`. */
export function moduleOf(body: string, config = ""): Outline {
  return modelOf({
    "M.tla": `---- MODULE M ----\nEXTENDS Integers, FiniteSetsExt, TLC\n${body}\n====`,
    "M.cfg": `SPECIFICATION Spec PROPERTY Done CHECK_DEADLOCK FALSE ${config}`,
  });
}

/** A client that may retry for ever, beside counters that give the model 100 million states. */
export const RETRY = String.raw`
VARIABLES phase, load
vars == <<phase, load>>
Init == phase = "idle" /\ load = [i \in 1..8 |-> 0]
Work(i) == phase = "idle" /\ load[i] < 9 /\ load' = [load EXCEPT ![i] = @ + 1] /\ UNCHANGED phase
Ask == phase = "idle" /\ (\A i \in 1..8 : load[i] >= 4) /\ phase' = "asked" /\ UNCHANGED load
Refuse == phase = "asked" /\ phase' = "refused" /\ UNCHANGED load
Again == phase = "refused" /\ phase' = "asked" /\ UNCHANGED load
Grant == phase = "asked" /\ load[1] # load[2] /\ phase' = "done" /\ UNCHANGED load
Next == (\E i \in 1..8 : Work(i)) \/ Ask \/ Refuse \/ Again \/ Grant
Spec == Init /\ [][Next]_vars /\ WF_vars(Next) /\ SF_vars(Grant)
Done == <>(phase = "done")`;

/** The same in `.steps`. */
export const RETRY_STEPS = `spec Retry
  type Phase = Idle | Asked | Refused | Granted
  var phase: Phase = Idle
  var load: 1..8 -> 0..9 = [_: 0]
  fair action Work(i in 1..8) { when phase == Idle and load[i] < 9  load[i] += 1 }
  fair action Ask { when phase == Idle and (forall i in 1..8: load[i] >= 4)  phase := Asked }
  fair action Refuse { when phase == Asked  phase := Refused }
  fair action Again { when phase == Refused  phase := Asked }
  strongly fair action Grant { when phase == Asked and load[1] != load[2]  phase := Granted }
  done when phase == Granted
  property Done: eventually phase == Granted`;
