import { createStepper, type Stepper } from "../../../src/index.js";
import { modelOf } from "../../support/spec.js";

const text = `spec Peterson
const Swapped = false
type Proc = 0..1
var flag: Proc -> bool = [i in Proc: false]
var turn: Proc = 0
process P(i in Proc) {
  ncs:  skip
  ask:  if Swapped { turn := 1 - i } else { flag[i] := true }
  give: if Swapped { flag[i] := true } else { turn := 1 - i }
  wait: when not flag[1 - i] or turn == i
  cs:   skip
  exit: flag[i] := false
        goto ncs
}
invariant MutualExclusion: not (P(0) at cs and P(1) at cs)
reachable BothWait: P(0) at wait and P(1) at wait
model right { holds MutualExclusion, BothWait }
model swapped with Swapped = true { fails MutualExclusion }
`;

/** Peterson's algorithm. In the model `swapped`, a process yields the turn first and raises its flag second. */
export function peterson(model: "right" | "swapped"): Stepper {
  return createStepper(modelOf(text, model));
}
