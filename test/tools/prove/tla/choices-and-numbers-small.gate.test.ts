import { expect, test } from "vitest";
import { compileInput, TranslatedProof } from "../../../../src/tools/prove/tla/translated-proof.js";
import { smallInput } from "./traps.js";

const raw = String.raw;

function forEverySet(inv: string, value = "= {1, 2}", more = "") {
  const small = { declarations: `CONSTANT S ${more}`, config: `CONSTANT S ${value}`, init: raw`x \in S`, inv };
  return new TranslatedProof(compileInput(smallInput(small)), { every: ["S"] });
}

test.each(
  raw`x # 0; x > 0; x \in Nat \ {0}; x \in S \cup {-1}; [p \in S |-> 1][x] = 1; Cardinality(S) > 1`.split("; "),
)("numbers are names in %s", (inv) => expect(forEverySet(inv).translation.sorts).toHaveLength(1));

test.each(
  raw`x # 7; x > 1; x + 1 > 0; \A p \in S : p <= x; x \notin 5..6; <<x, 0>> # <<7, 0>>; {x} # {7}; x # Cardinality(S)
  <<1, 2>>[x] = 1; [p \in S |-> 1][1] = 1; [p \in S |-> 1] # <<1, 1>>; [p \in S |-> 1] \in Seq(Nat); 2 \in 1..x
  [<<1, 1>> EXCEPT ![x] = 2][1] = 1; Cardinality(S \cup {7}) > 1; S \cap {7} = {}; [a |-> x] \notin [a : {7}]`.split(
    /; |\n +/,
  ),
)("numbers are more than names in %s", (inv) => {
  expect(forEverySet(inv).translation).toMatchObject({ sorts: [], refusedClaims: [] });
});

test.each([
  ["= {10, 20}", "", raw`Nat \ {0}`],
  ["= {0, 1}", "", "Nat"],
  ["<- Few", "Few == -2..2", raw`{n \in Int : n >= -2}`],
  ["= {1}", raw`ASSUME S \subseteq Nat`, "Nat"],
  ["= {1}", raw`ASSUME S \subseteq Nat /\ 0 \notin S`, raw`Nat \ {0}`],
  ["= {1}", raw`ASSUME S \in SUBSET Int`, "Int"],
])("the verdict names the sets for S %s %s", (value, more, numbers) => {
  const { scope, basis } = forEverySet(raw`x \in S`, value, more).scope({ every: undefined });
  expect(scope?.conditions[0]).toBe(raw`S \subseteq ${numbers}`);
  expect(basis?.assumptions).toEqual(["S is finite and nonempty"]);
});

test.each(
  raw`{"zz", "aa", "mm"}; M \cup {Nil}; {2, 1, Nil}; SUBSET {"zz", "mm"}; [zz : 1..2, aa : BOOLEAN]
  [1..2 -> BOOLEAN]; (1..2) \X {"zz", "aa"}; {[zz |-> 2], [aa |-> 1], [aa |-> 0, zz |-> 0]}`.split(/; |\n +/),
)("searches choose from %s like a check", (set) => {
  const input = smallInput({
    declarations: "CONSTANTS M, Nil",
    config: "CONSTANTS M = {m2, m1} Nil = Nil",
    init: `x = ${set}`,
    next: raw`x # {} /\ x' = x \ {CHOOSE e \in x : TRUE}`,
    inv: "Cardinality(x) < 5",
  });
  const { guard, problem } = new TranslatedProof(compileInput(input), { choices: "any" });
  expect(problem.input.freeChoice).toBeDefined();
  expect(guard.confirm(problem)).toEqual({ difference: undefined, unconfirmed: [] });
});

test("the sample of a large set satisfies its assumption", () => {
  const { translation } = forEverySet(raw`x \in S`, "<- All", "All == 1..40 ASSUME Cardinality(S) > 39");
  expect(translation.constants).toMatchObject([{ kind: "size", sample: 40 }]);
});
