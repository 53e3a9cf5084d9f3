import { describe, expect, test } from "vitest";
import type { CheckOptions } from "../../../src/check/options.js";
import { emptiedClaimOf } from "../../../src/core/contracts/finding.js";
import { listRemarks, subjectOf } from "../../../src/core/contracts/remark.js";
import type { CheckResult } from "../../../src/core/contracts/result.js";
import { check } from "../../../src/features/assembly/check.js";
import type { TlaModel } from "../../../src/tla/engine/model.js";
import { checkSwitched } from "../../check/lowered/both.js";
import { moduleOf } from "../../support/branch-notes.js";
import { byGroup } from "../../support/remarks.js";

const ORDERS = String.raw`
VARIABLES order, n, bad, log, late
vars == <<order, n, bad, log, late>>
Init == order = [i \in 1..2 |-> "open"] /\ n = 0 /\ bad = [i \in 1..2 |-> FALSE] /\ log = {} /\ late = FALSE
Ship(i) == /\ order[i] = "open" /\ order' = [order EXCEPT ![i] = "shipped"] /\ n' = n + 1
           /\ bad' = [bad EXCEPT ![i] = FALSE] /\ late' = (n > 5) /\ UNCHANGED log
Next == \E i \in 1..2 : Ship(i)
Spec == Init /\ [][Next]_vars /\ WF_vars(Next)
Off == FALSE
Ids == 1..2
Is(i, s) == order[i] = s
After(s) == order[1] = s => n > 0
Either(s) == IF late THEN s ELSE "open"
From(k) == n >= k => n < 3
`;

/** Findings start with `!`, and notes with `-`. */
function remarksIn(result: CheckResult): string[] {
  const { notes } = byGroup(result);
  return [
    ...listRemarks("finding", result).flatMap((each) => (emptiedClaimOf(each) ? `! ${each.message}` : [])),
    ...notes.flatMap(({ claims, message }) => (claims.length === 0 ? [] : `- ${message}`)),
  ];
}

async function remarksOf(body: string, config: string, options: CheckOptions = {}): Promise<string[]> {
  const reference = await check(moduleOf(body, config), { ...options, engine: "reference" });
  expect(reference).toMatchObject({ exact: true, faults: [] });
  for (const how of ["OFF", "FORCE"] as const)
    expect(remarksIn(await checkSwitched(how, moduleOf(body, config), options)), how).toEqual(remarksIn(reference));
  return remarksIn(reference);
}

const TYPO = '"Shipped" occurs in no state; did you mean "shipped"?';
const ALWAYS = "! C is always true, whatever the steps do";
const never = (text: string) => `in C, \`${text}\` is never true, so its \`=>\` holds trivially`;

const CLAIMS: readonly (readonly [claim: string, ...remarks: string[]])[] = [
  ['order[1] = "Shipped" => n > 0', `! ${never('order[1] = "Shipped"')}: ${TYPO}`],
  ['~(order[1] = "Shipped" /\\ n = 0)', `! C is always true: ${TYPO}`],
  ['Cardinality({i \\in 1..2 : order[i] = "Shipped"}) <= 1', `! C is always true: ${TYPO}`],
  ['order[1] \\in {"open", "Shipped"} => n < 2', `- in C, ${TYPO}`],
  ['\\A i \\in 1..2 : ~(order[i] = "open" /\\ order[i] = "shipped")', ALWAYS],
  ["TRUE", ALWAYS],
  ["1 = 1", ALWAYS],
  ["\\A i \\in Ids : TRUE", ALWAYS],
  ["\\A i \\in 1..2 : i < 3", ALWAYS],
  ["Cardinality(Ids) > 1", "- C reads no variable, so it tests only the constants, like an `ASSUME`"],
  ["n = n /\\ n <= n", ALWAYS],
  ["n < 2 \\/ n > 1", ALWAYS],
  ["n = 1 => TRUE", ALWAYS],
  ["(\\E i \\in 1..2 : n = i) => (\\E i \\in 1..2 : n = i)", ALWAYS],
  ["Cardinality(1..n) >= 0", ALWAYS],
  ["\\A e \\in log : e > n", "! in C, `\\A e \\in log : e > n` ranges over a set that is always empty"],
  ["~\\E e \\in log : e > n", "! in C, `\\E e \\in log : e > n` ranges over a set that is always empty"],
  ["IF n = 7 THEN late ELSE TRUE", "! in C, `n = 7` is never true, so its `THEN` never applies"],
  ["CASE n = 7 -> late [] OTHER -> n < 3", "- in C, `n = 7` is a case that never applies"],
  ["LET P(k) == n = k => late IN \\A k \\in 5..6 : P(k)", `! ${never("n = k")}`],
  ["n = 7 => (n = 8 => late)", `! ${never("n = 7")}`],
  ["n < 3 /\\ (n = 7 => late)", `- ${never("n = 7")}`],
  ["n < 3 /\\ n = n", "- in C, `n = n` cannot make the claim fail"],
  ["Off => n < 3", `! ${never("Off")}`],
  ["~bad[1]", "- C reads only `bad`, to which no step assigns another value"],
  ["[][n' < n => late']_vars", "! in C, `n' < n` is never true when `vars` changes, so its `=>` holds trivially"],
  ["[][n' > n \\/ n' <= n]_vars", ALWAYS],
  ["[][n' < n]_late", "! in C, `late` never changes, so no step is tested"],
  ["[](n = 7 => late) /\\ <>(n = 2)", `- ${never("n = 7")}`],
  ['[](order[1] = "Shipped" => <>(n = 2))', `! ${never('order[1] = "Shipped"')}: ${TYPO}`],
  ['~(Is(1, "Shipped") /\\ n = 0)', `! C is always true: ${TYPO}`],
  ['After("Shipped")', `! ${never("order[1] = s")}: ${TYPO}`],
  ['[type |-> "Shipped", id |-> n] \\notin log', `! C is always true: ${TYPO}`],
  ['{i \\in 1..2 : Is(i, "Shipped")} \\subseteq 1..n', `! C is always true: ${TYPO}`],
  ['{i \\in 1..2 : Is(i, "Shipped")} = {}', `! C is always true: ${TYPO}`],
  ['order[1] # "ship"', '! C is always true: "ship" occurs in no state; did you mean "shipped"?'],
  ["{i \\in 1..n : late} \\subseteq 1..n", ALWAYS],
  ["[][n = 7 => n' = n]_n", `! ${never("n = 7")}`],
  ["[][log \\subseteq log']_vars", "- C reads only `log`, to which no step assigns another value"],
  // These can fail.
  ["[][n = 2 => UNCHANGED order]_vars"],
  ["[][n = 2 => n' > n]_n"],
  ["[][late' = late]_<<late>>"],
  ["[][Ship(1) => UNCHANGED order[2]]_<<order[2]>>"],
  ['Either("lost") # "lost"'],
  ['<<n, "lost">> # <<7, "lost">>'],
  ['"lost" \\in STRING => n < 3'],
  ["~late"],
  ["late => FALSE"],
  ["n = 2 => ~late"],
  ["n < 3 \\/ n > 3"],
  ["n < 3 /\\ (Off => late)"],
  ["From(1) /\\ From(7)"],
  ["n > 0 => (2 \\div n = 1 => ~late)"],
  ['\\A i \\in 1..2 : order[i] \\in {"open", "shipped", "lost"}'],
  ['(IF late THEN "yes" ELSE "no") # "yes"'],
  ['\\A i, j \\in 1..2 : ~(n = 0 /\\ order[i] = "open" /\\ order[j] = "shipped")'],
  ["[][n' = 2 => n = 1]_vars"],
  ["\\A k \\in {7, 2} : [](n = k => ~late)"],
];

test("claims that cannot fail are told from those that can", async () => {
  const definitions = CLAIMS.map(([claim], at) => `C${at} == ${claim}`);
  const entries = CLAIMS.map(([claim], at) => `${/\[\][[(]/.test(claim) ? "PROPERTY" : "INVARIANT"} C${at}`);
  const remarks = await remarksOf(ORDERS + definitions.join("\n"), `SPECIFICATION Spec ${entries.join(" ")}`);
  const found = CLAIMS.map(([claim], at) => {
    const name = new RegExp(`\\bC${at}\\b`);
    return [claim, ...remarks.filter((each) => name.test(each)).map((each) => each.replace(name, "C"))];
  });
  expect(found).toEqual(CLAIMS);
});

test("stuttering steps and states without a guard tell right claims from empty ones", async () => {
  const body = String.raw`VARIABLES term, vote, box, lost, last
    vars == <<term, vote, box, lost, last>>
    Init == term = 1 /\ vote = "none" /\ box = [i \in 1..2 |-> {}] /\ lost = {} /\ last = <<>>
    Vote == vote = "none" /\ vote' \in {"a", "b"} /\ box' = [box EXCEPT ![1] = {term}] /\ UNCHANGED <<term, lost, last>>
    NewTerm == term' = (term % 3) + 1 /\ vote' = "none" /\ box' = [box EXCEPT ![1] = {}] /\ last' = <<{}>> /\ lost' = lost \ {term}
    Next == Vote \/ NewTerm
    Idle == vote = "none"
    HasNo(k) == \A m \in box[1] : m # k
  `;
  const [NEVER, EMPTY] = ["left side never true", "always over an empty set"];
  const claims: readonly (readonly [claim: string, ...kinds: string[]])[] = [
    ["[][(~Idle /\\ term' = term) => vote' = vote]_vars"],
    ["[][~Idle => (term' = term => vote' = vote)]_vars"],
    ["[][~Idle /\\ UNCHANGED term => UNCHANGED <<vote, box>>]_vars"],
    ["[][~Idle /\\ term' = term => vote' = vote /\\ box' = box]_vars"],
    ['[][vote = "a" /\\ term = 2 /\\ term\' = 2 => vote\' = "a"]_vars'],
    ['[][\\A v \\in {"a", "b"} : vote = v /\\ term\' = term => vote\' = v]_vars'],
    ["[][IF ~Idle /\\ term' = term THEN vote' = vote ELSE TRUE]_vars"],
    ["Idle => \\A m \\in box[1] : m # 1"],
    ["Idle => ~\\E m \\in box[1] : m = 1"],
    ["~Idle \\/ HasNo(1)"],
    ["IF Idle THEN HasNo(1) ELSE TRUE"],
    ["\\A i \\in 1..2 : Idle => \\A m \\in box[i] : m = 1 => i = 2"],
    ["\\A m \\in box[1] : Idle => m # 1"],
    ["[][Idle => HasNo(1)]_vars"],
    ["[][term' = term => vote' = vote]_term", NEVER],
    ["[][term' = term => term' > 0]_term", NEVER],
    ["[][UNCHANGED vars => term' > 0]_vars", NEVER],
    ["[][~Idle /\\ term' = term => term' < 4]_vars", NEVER],
    ["[][term = term' => (~Idle => term' \\in 1..3)]_vars", NEVER],
    ["[][UNCHANGED <<term, vote>> => term' < 4]_vars", NEVER],
    ["[][~Idle /\\ term' = term => term < 4]_vars", NEVER],
    ["[][~Idle /\\ term' = term => vote' # vote]_vars", NEVER],
    ["[][term > 3 /\\ term' = term => vote' = vote]_vars", NEVER],
    ["[][term' > term + 1 => vote' = vote]_vars", NEVER],
    ["[][term' # term => (term' % 3 = term % 3 => vote' = vote)]_vars", NEVER],
    ["Idle => (box[1] # {} => term = 1)", NEVER],
    ["\\A m \\in box[1] : m = 4 => Idle", NEVER],
    ["Idle => \\A k \\in lost : k = 1", EMPTY],
    ["Idle => \\A m \\in box[1] : m \\in lost", EMPTY],
    ["Idle => ~\\E m \\in box[2] : m = 1", EMPTY],
    ["Idle => \\A m \\in {k \\in box[1] : k > 3} : m = 1", EMPTY],
    ["Idle => \\A m \\in box[1] : m = 4 => term = 1", EMPTY],
    ["Idle => \\A m \\in box[1] : \\A k \\in lost : k = m", EMPTY],
    ["last # <<>> => \\A k \\in last[1] : k = 1", EMPTY],
  ];
  const text = body + claims.map(([claim], at) => `C${at} == ${claim}`).join("\n");
  const config = claims.map(([claim], at) => `${claim.startsWith("[]") ? "PROPERTY" : "INVARIANT"} C${at}`).join(" ");
  const remarks = await remarksOf(text, config);
  expect(remarks.filter((each) => each.startsWith("-"))).toEqual([]);
  const { status, findings } = byGroup(await check(moduleOf(text, config)));
  const kindsOf = (name: string) => findings.flatMap((each) => (emptiedClaimOf(each) === name ? each.code : []));
  expect([status, claims.map(([claim], at) => [claim, ...kindsOf(`C${at}`)])]).toEqual(["holds", claims]);
});

describe("no finding", () => {
  test("for a claim that fails, or after a search that is cut off", async () => {
    const body = `${ORDERS}C == n < 1 /\\ (n = 2 => late)\nD == n = 2 => ~late`;
    expect(await remarksOf(body, "INVARIANT C", { continue: true })).toEqual([]);
    expect(remarksIn(await check(moduleOf(body, "INVARIANT D"), { maxStates: 2 }))).toEqual([]);
  });

  test("if only a permuted state meets the premise", async () => {
    const body = String.raw`CONSTANTS a, b, none VARIABLES x, n
      Init == x = none /\ n = 0
      Next == x' \in {a, b} /\ n' = 1
      A == x = a => n = 1
      B == x = b => n = 1
      Both == Permutations({a, b})`;
    expect(await remarksOf(body, "CONSTANTS a = a b = b none = none SYMMETRY Both INVARIANT A B")).toEqual([]);
  });

  test.each(["[<<1, 2>> EXCEPT ![x] = 0][1] = 7 => x' = 1", "\\A s \\in SUBSET (1..x) : 0 \\in s => x' = 1"])(
    "from a last state, in which `%s` is not evaluated",
    async (action) => {
      const body = `VARIABLE x Init == x = 1 Next == x = 1 /\\ x' = 28 C == [][${action}]_x`;
      for (const engine of ["reference", "generated"] as const)
        expect(byGroup(await check(moduleOf(body, "PROPERTY C"), { engine }))).toMatchObject({
          status: "holds",
          findings: [],
        });
    },
  );

  test("for a string that a step can build", async () => {
    const body = `VARIABLE s Init == s = "0" Next == s' = ToString(1) C == s # "2"`;
    expect(await remarksOf(body, "INVARIANT C")).toEqual([]);
  });

  test("for a variable that is assigned through a parameter", async () => {
    const body = "VARIABLES x, y Set(v) == v = 1 Init == x = 0 /\\ y = 0 Next == Set(x') /\\ y' = 1 C == x < 2";
    expect(await remarksOf(body, "INVARIANT C")).toEqual([]);
  });
});

test("a finding says so if it is true only within the constraints", async () => {
  const body = `${ORDERS}C == n = 2 => ~late\nSmall == n < 1`;
  expect(await remarksOf(body, "INVARIANT C CONSTRAINT Small")).toEqual([
    "! in C, `n = 2` is never true within the constraints, so its `=>` holds trivially",
  ]);
});

test("a misspelt label of PlusCal is named", async () => {
  const body = String.raw`
(* --algorithm M { variable x = 0; process (P \in 1..2) { enter: x := 1; cs: x := 0 } } *)
\* BEGIN TRANSLATION
\* END TRANSLATION
C == \A i, j \in 1..2 : i # j => ~(pc[i] = "CS" /\ pc[j] = "CS")`;
  expect(await remarksOf(body, "INVARIANT C")).toEqual([
    '! C is always true: "CS" occurs in no state; did you mean "cs"?',
  ]);
});

test("a premise of a claim about steps is met in a model without invariants", async () => {
  const body = `${ORDERS}\nC == [][n = 1 => n' = 2]_vars`;
  expect(await remarksOf(body, "PROPERTY C")).toEqual([]);
});

test.each([
  ["~lost", []],
  ["n < 3 /\\ lost = FALSE", []],
  ["lost \\in BOOLEAN", ["Lose", "Count"]],
  ["lost => FALSE \\/ n = 7", ["Lose", "Count"]],
])("with the invariant `%s`, the untaken steps that set its flag give %j", async (claim, names) => {
  const body = String.raw`VARIABLES n, lost
    Init == n = 0 /\ lost = FALSE
    Count == n' = 1 - n /\ IF n = 5 THEN lost' = TRUE ELSE UNCHANGED lost
    Lose == n = 7 /\ lost' = TRUE /\ UNCHANGED n
    Next == Count \/ Lose
    C == ${claim}`;
  const { findings, notes } = byGroup(await check(moduleOf(body, "INVARIANT C"), { engine: "reference" }));
  expect([...findings, ...notes].flatMap((each) => (emptiedClaimOf(each) ? [] : subjectOf(each)))).toEqual(names);
});

test("the analysis of an untaken step does not build the large set in its guard", async () => {
  const body = String.raw`VARIABLE m
    Init == m = [from |-> 0]
    Next == UNCHANGED m \/ (m.from > 0 /\ m \in [from : 1..300, to : 1..300] \cup {[from |-> 1]} /\ m' = [from |-> 2])`;
  const model = moduleOf(body, "") as TlaModel;
  const before = model.machine.heap.bytes;
  expect((await check(model, { engine: "reference" })).status).toBe("holds");
  // The set would take 15 MB.
  expect(model.machine.heap.bytes - before).toBeLessThan(4_000_000);
});
