import { expect, test } from "vitest";
import { checkBoth, modelOf } from "./modules.js";

test.each([
  ["reads a variable that changes alone", "open[m]", "holds"],
  ["has several witnesses", "(open[m] \\/ open[1])", "holds"],
  ["uses a parameter", "open[m] /\\ open[s]", "holds"],
  ["fails for an element that no instance takes", "open[m + 1]", "fails"],
  ["fails in a later branch, for an element that it drops", "(m = 3 \\/ open[m + 1]) /\\ m < 3", "fails"],
])("instances share a first guard that %s", async (_, guard, status) => {
  const body = `VARIABLES box, open
    Init == box = {} /\\ open = [i \\in 1..3 |-> FALSE]
    Take(s) == \\E m \\in box : ${guard} /\\ s = m /\\ box' = box \\ {m} /\\ UNCHANGED open
    Put(s) == box' = box \\cup {s} /\\ UNCHANGED open
    Flip(s) == open' = [open EXCEPT ![s] = ~@] /\\ UNCHANGED box
    Next == (\\E s \\in 1..2 : Take(s)) \\/ \\E s \\in 1..3 : Put(s) \\/ Flip(s)`;
  expect((await checkBoth(modelOf(body, "", { countsWitnesses: true }))).status).toBe(status);
});
