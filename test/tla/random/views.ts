import { oneOf, seeded } from "../../support/mutations.js";
import type { RandomModel } from "../temporal/random-temporal.js";

/*
 * Random modules with a `VIEW`, a `SYMMETRY`, or both. Most views hide what a guard reads, as in `<<f, <<x % 2>>>>`. So
 * the counts depend on which state stands for each key.
 */

const GUARDS = ["TRUE", "TRUE", "x < 2", "h # 1", "f[p] < 2", "p \\notin s", "f[p] # x", "\\E q \\in s : f[q] > f[p]"];
const UPDATES = {
  f: ["[f EXCEPT ![p] = (@ + 1) % 3]", "[f EXCEPT ![p] = h]", "[q \\in P |-> IF q \\in s THEN f[p] ELSE f[q]]"],
  s: ["s \\cup {p}", "s \\ {p}", "{q \\in P : f[q] = f[p]}"],
  x: ["(x + 1) % 3", "f[p]", "Cardinality(s) % 3"],
  h: ["(h + 1) % 3", "x"],
};
const OF_NUMBERS = ["x", "x", "h", "x % 2", "x + h", "<<x, <<h > 0>>>>", "[a |-> x]", "Cardinality(s)", "Pair"];
const OF_MEMBERS = ["f", "f", "s", "s", "{f[p] : p \\in s}", "[p \\in s |-> f[p]]", "CHOOSE p \\in P : f[p] >= f[a]"];
const TESTS = ["x + h < 4", "s # P", "\\E p \\in P : f[p] < 2", "\\A p \\in s : f[p] + x < 4"];
const STEP_TESTS = ["x' >= x \\/ h = 0", "s' # {} \\/ h < 2", "\\A p \\in P : f'[p] <= f[p] + 1"];

export function randomViews(seed: number): RandomModel {
  const random = seeded(Math.imul(seed + 1, 0x9e3779b1) >>> 0);
  const some = (items: readonly string[], least: number) =>
    Array.from({ length: least + random(3) }, () => oneOf(random, items));
  const action = (): string => {
    const updates = Object.entries(UPDATES).map(([name, all]) => `${name}' = ${random(2) ? oneOf(random, all) : name}`);
    return `(${[`(${oneOf(random, GUARDS)})`, ...updates].join(" /\\ ")})`;
  };
  const isSymmetric = random(2) === 0;
  // TLC takes the view of the least image of a state. That has more keys if the view hides a permuted value.
  const leaves = isSymmetric ? ["f", ...some(OF_NUMBERS, 0), "s"] : some([...OF_NUMBERS, ...OF_MEMBERS], 1);
  const text = String.raw`---- MODULE M ----
EXTENDS Integers, FiniteSets, TLC
CONSTANTS P, a
VARIABLES f, s, x, h
Init == f \in [P -> 0..${random(2)}] /\ s = {} /\ x = 0 /\ h \in 0..${random(2)}
Next == \E p \in P : ${Array.from({ length: 4 }, action).join("\n          \\/ ")}
Pair == <<x, h % 2>>
Seen == ${leaves.length === 1 ? leaves[0] : `<<${leaves.map((leaf) => `(${leaf})`).join(", ")}>>`}
Perms == Permutations(P)
Safe == ${some(TESTS, 1)
    .map((test) => `(${test})`)
    .join(" \\/ ")}
Inside == ${oneOf(random, TESTS)}
Allowed == ${oneOf(random, STEP_TESTS)}
====`;
  const config = [
    "CONSTANTS P = {a, b, c} a = a INIT Init NEXT Next CHECK_DEADLOCK FALSE",
    "INVARIANT Safe",
    ...(isSymmetric ? ["SYMMETRY Perms"] : []),
    ...(isSymmetric && random(3) === 0 ? [] : ["VIEW Seen"]),
    ...["CONSTRAINT Inside", "ACTION_CONSTRAINT Allowed"].filter(() => random(3) === 0),
  ];
  return { "M.tla": text, "M.cfg": config.join("\n") };
}
