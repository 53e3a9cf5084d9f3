import { expect, test } from "vitest";
import { present } from "../../src/core/base/present.js";
import { check } from "../../src/features/assembly/check.js";
import type { TlaModel } from "../../src/tla/engine/model.js";
import { inexactViewOf } from "../../src/tla/engine/views/exact-view.js";
import { modelOf, statuses } from "../tla/packed/modules.js";

/** `box` is a record, `node` a function of records, and `seen` a function whose domain grows. */
function gapsOf(view: string, step: string, claim = "TRUE", units = "") {
  const changed = ["box", "node", "seen"].filter((name) => !step.includes(`${name}'`));
  const body = String.raw`VARIABLES box, node, seen
    N == {1, 2}
    Init == box = [n |-> 0, cause |-> 0] /\ node = [i \in N |-> [term |-> 0, at |-> 0]] /\ seen = <<>>
    ${units}
    Next == \E i \in N : ${step} /\ UNCHANGED <<${changed}>>
    V == ${view}
    Inv == ${claim}`;
  const { machine } = modelOf(body, "VIEW V INVARIANT Inv") as TlaModel;
  return inexactViewOf(machine, ["Inv"])?.gaps ?? [];
}

const MASKED = "[box EXCEPT !.cause = 0]";
const TERMS = String.raw`[i \in N |-> node[i].term]`;
const PAIRS = String.raw`{<<k, seen[k]>> : k \in DOMAIN seen}`;
const LEARN = "seen' = (i :> 1) @@ seen /\\ Cardinality(DOMAIN seen) < 2";

test.each([
  [MASKED, "box' = [box EXCEPT !.n = 1 - @, !.cause = @ + box.n]", "box.n < 2"],
  ["box.n", "box' = [n |-> 1 - box.n, cause |-> box.cause + i]", "box.n < 2"],
  ["<<box.n, box.cause>>", "box # [n |-> 1, cause |-> 1] /\\ box' = [box EXCEPT !.n = box.cause]"],
  [TERMS, "node[i].term < 2 /\\ node' = [node EXCEPT ![i].term = @ + 1, ![i].at = @ + i]"],
  [TERMS, "node' = [node EXCEPT ![i] = [@ EXCEPT !.term = node[3 - i].term, !.at = 1]]"],
  [TERMS, String.raw`node' = [j \in N |-> IF j = i THEN [term |-> 1, at |-> node[j].at] ELSE node[j]]`],
  [String.raw`[i \in DOMAIN node |-> [node[i] EXCEPT !.at = 0]]`, "LET own == node[i] IN own.term = 0"],
  [TERMS, "node' = [node EXCEPT ![i].at = node[i].term + 4 \\div i]"],
  [TERMS, "node' \\in {[node EXCEPT ![i].at = node[i].term], [node EXCEPT ![i] = [term |-> 0, at |-> 0]]}"],
  ["box", "node' = [node EXCEPT ![i].at = @ + 4 \\div (i + box.n)]"],
  [PAIRS, LEARN, "seen # <<1, 2>>"],
  [String.raw`[k \in DOMAIN seen |-> <<seen[k]>>]`, LEARN],
  [
    String.raw`[k \in DOMAIN seen |-> seen[k].term]`,
    "Len(seen) < 2 /\\ seen' = Append(seen, [term |-> i, at |-> box.n])",
  ],
  ["DOMAIN seen", "i \\in DOMAIN seen /\\ seen' = [seen EXCEPT ![i] = 2]"],
])("the view %s is exact for %s", (view, step, claim?: string) => {
  expect(gapsOf(view, step.startsWith("LET") ? `(${step})` : step, claim)).toEqual([]);
});

test.each([
  [MASKED, "box.cause = 0 /\\ box' = [box EXCEPT !.n = 1]", "box.cause"],
  [MASKED, "box' = [box EXCEPT !.n = box.cause]", "box.cause"],
  [MASKED, "box' = [n |-> box.cause, cause |-> 1]", "box.cause"],
  [MASKED, "box' = IF box.cause = 0 THEN box ELSE [n |-> 1, cause |-> 1]", "box.cause"],
  [MASKED, "box # [n |-> 0, cause |-> 1]", "box.cause"],
  [MASKED, "box' = [box EXCEPT !.cause = 1 \\div @]", "box.cause"],
  [MASKED, 'box\' = [box EXCEPT ![IF i = 1 THEN "n" ELSE "cause"] = box.cause]', "box.cause"],
  [MASKED, "box' = [[n |-> 0, cause |-> 0] EXCEPT !.n = box.cause]", "box.cause"],
  [TERMS, "node' = [node EXCEPT ![i].term = node[i].at]", "node[…].at"],
  [TERMS, "node' = [node EXCEPT ![1 + node[i].at].term = 1]", "node[…].at"],
  [TERMS, "node' = [node EXCEPT ![i] = [term |-> @.at, at |-> 1]]", "node[…].at"],
  ["node[1]", "node[i].term = 0", "node[…]"],
  ["node[1]", "node' = [node EXCEPT ![1] = node[2]]", "node[2]"],
  [String.raw`{node[i].term : i \in N}`, "node[i].term = 0", "node"],
  [String.raw`{seen[k] : k \in DOMAIN seen}`, LEARN, "seen"],
  [String.raw`[k \in DOMAIN seen |-> box]`, "box.n = 0", "box"],
  [String.raw`[k \in DOMAIN seen |-> node[k]]`, "node[i].at = 0", "node"],
  ["seen[1]", LEARN, "seen"],
  [String.raw`[k \in DOMAIN seen |-> seen[k].term]`, "seen' = Append(seen, [term |-> box.n, at |-> 0])", "box"],
  ["node[1]", "box' = [node EXCEPT ![2] = 1 \\div @[1].at]", "node[2]"],
  [MASKED, "box' \\in {[box EXCEPT !.cause = [b |-> 0]], [box EXCEPT !.cause.b = 1 \\div box.n]}", "box.cause"],
  ["box.n", "box' \\in {[n |-> 0], [box EXCEPT !.cause = 1 \\div box.n]}", "box"],
  ["box", "node' \\in {[node EXCEPT ![1] = [b |-> 0]], [node EXCEPT ![1].b = 1 \\div box.n]}", "node"],
  ["box", "seen' = [box EXCEPT !.n = seen, !.n.b = 1 \\div box.n]", "seen"],
  ["box", "seen' \\in {<< <<0>> >>, [seen EXCEPT ![1][1 \\div box.n] = 0]}", "seen"],
  ["box.n", "box' \\in {[box EXCEPT !.cause = <<0>>], [box EXCEPT !.cause[1][1 \\div box.n] = 0]}", "box.cause"],
  ["box.n", "box' \\in {[box EXCEPT !.cause = [b |-> 0]], [box EXCEPT !.cause.b = 2 ^ box.n]}", "box.cause"],
  ["box.n", "ENABLED (box' = [box EXCEPT !.cause = seen, !.cause.b = 1 \\div box.n]) /\\ box' = box", "box.cause"],
  ["box", "seen' = [box EXCEPT !.n = Len(seen), !.n = 1 \\div @]", "seen"],
])("the view %s is not exact for %s", (view, step, hidden) => {
  expect(gapsOf(view, step)).toMatchObject([{ reason: expect.stringContaining(`hides \`${hidden}\`,`) }]);
});

test.each([
  ["a claim", "Terms(k) == IF k = 3 THEN 0 ELSE node[k].term + Terms(k + 1)", "TRUE", "Terms(1) = 0"],
  ["a guard", "Terms(k) == IF k = 3 THEN 0 ELSE node[k].term + Terms(k + 1)", "Terms(1) = 0", "TRUE"],
])("a recursion in %s may read other entries than its first call", (_, definition, step, claim) => {
  expect(gapsOf("node[1]", step, claim, `RECURSIVE Terms(_) ${definition}`)).toHaveLength(1);
});

test("a recursion after a field that may be missing can fail in a later call", () => {
  const step = "box' \\in {[box EXCEPT !.cause = [b |-> 0]], [box EXCEPT !.cause.b = Share(2, 1)]}";
  const share = "RECURSIVE Share(_, _) Share(k, d) == IF k = 0 THEN 1 \\div d ELSE Share(k - 1, 0)";
  expect(gapsOf("box.n", step, "TRUE", share)).toHaveLength(1);
});

test("a recursion through `ENABLED` counts as a read", () => {
  const deep = "RECURSIVE Deep(_) Deep(k) == IF k = 0 THEN TRUE ELSE ENABLED (seen' = 0 /\\ Deep(k - 1))";
  expect(gapsOf("box", "TRUE", "Deep(2)", deep)).toHaveLength(1);
});

test("a key that takes much work is not evaluated", () => {
  const claim = String.raw`node[1].at = 1 => node[CHOOSE n \in 1..2000000000 : n * 0 = 1].at = 0`;
  expect(gapsOf("node[1]", "TRUE", claim)).toHaveLength(1);
});

test("a recursive action may add a key", () => {
  const put = "RECURSIVE Put(_) Put(v) == IF 3 \\in DOMAIN v THEN node' = v ELSE Put(v @@ 3 :> 0)";
  expect(gapsOf("<<node[1], node[2]>>", "Put(node) /\\ node' = node'", "DOMAIN node = N", put)).toHaveLength(1);
});

test("the advice names a part, unless it may grow for ever", () => {
  const repairOf = (step: string) => present(gapsOf(MASKED, step, "box.cause # 5")[0]).repair;
  expect(repairOf("box' = [box EXCEPT !.cause = i, !.n = @ + 1]")).toMatch(/^Add `box.cause` to the `VIEW` V\./);
  expect(repairOf("box' = [box EXCEPT !.cause = @ + 1]")).toMatch(/^Bound `box.cause` by a `CONSTRAINT`/);
});

const DIARY = String.raw`VARIABLES lamp, diary
  Init == lamp = 0 /\ diary = <<>>
  Next == lamp' = 1 - lamp /\ diary' = Append(diary, lamp)
  Shapes == diary \in Seq({0, 1})
  Known == lamp \in {0, 1}
  Seen == lamp`;

test.each([
  [["Known"], "holds", "not selected"],
  [["Known", "Shapes"], "incomplete", "undecided"],
])("a view costs only the claims that read what it hides: %s", async (claims, status, Shapes) => {
  const result = await check(modelOf(DIARY, "VIEW Seen INVARIANTS Shapes Known"), { claims, maxStates: 50 });
  expect([result.status, statuses(result)]).toMatchObject([status, { deadlock: "holds", Known: "holds", Shapes }]);
});
