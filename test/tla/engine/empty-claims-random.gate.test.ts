import { expect, test } from "vitest";
import { emptiedClaimOf } from "../../../src/core/contracts/finding.js";
import { check } from "../../../src/features/assembly/check.js";
import { checkSwitched } from "../../check/lowered/both.js";
import { moduleOf } from "../../support/branch-notes.js";
import { oneOf, type Random, seeded } from "../../support/mutations.js";
import { byGroup } from "../../support/remarks.js";

/* Compares the verdicts and findings of random claims with what the same formulas give in JavaScript. */

/** `i` is the innermost bound name. */
type State = { readonly n: number; readonly s: string; readonly i: number };
type Formula = readonly [text: string, holds: (state: State) => boolean];

/** Many premises are first met after their probes were merged into the claim. */
const LAST = 90;
const COUNTER = String.raw`VARIABLES n, s
Init == n = 0 /\ s = "a"
Next == n < ${LAST} /\ n' = n + 1 /\ s' = IF n < 80 THEN "a" ELSE "b"
Is(t) == s = t
If(p, q) == p => q
`;
const REACHABLE = Array.from({ length: LAST + 1 }, (_, n) => ({ n, s: n <= 80 ? "a" : "b", i: 0 }));

function assignmentsWith(strings: readonly string[]): readonly State[] {
  return strings.flatMap((s) => Array.from({ length: LAST + 10 }, (_, n) => ({ n, s, i: 0 })));
}

function atomOf(random: Random, name: string): Formula {
  const number = oneOf(random, [75, 76, LAST, LAST + 5]);
  const text = oneOf(random, ["a", "b", "c"]);
  return oneOf<Formula>(random, [
    [`n = ${number}`, ({ n }) => n === number],
    [`n < ${number}`, ({ n }) => n < number],
    [`${number} <= n`, ({ n }) => number <= n],
    [`n # ${name}`, ({ n, i }) => n !== i],
    [`Is("${text}")`, ({ s }) => s === text],
    [`s \\notin {"${text}", "c"}`, ({ s }) => s !== text && s !== "c"],
    [`<<n, s>> = <<${number}, "${text}">>`, ({ n, s }) => n === number && s === text],
  ]);
}

function formulaOf(random: Random, depth: number, name = "0"): Formula {
  if (depth === 0) return atomOf(random, name);
  const bound = `i${depth}`;
  const operand = (inScope = name) => formulaOf(random, random(depth), inScope);
  const [[A, a], [B, b], [C, c], [Body, body]] = [operand(), operand(), operand(), operand(bound)];
  const set = `${bound} \\in {k \\in {75, ${LAST}} : k <= n}`;
  const elements = (state: State) => [75, LAST].filter((i) => i <= state.n).map((i) => ({ ...state, i }));
  return oneOf<Formula>(random, [
    [`~(${A})`, (state) => !a(state)],
    [`(${A}) /\\ (${B})`, (state) => a(state) && b(state)],
    [`(${A}) \\/ (${B})`, (state) => a(state) || b(state)],
    [`(${A}) => (${B})`, (state) => !a(state) || b(state)],
    [`(${A}) <=> (${B})`, (state) => a(state) === b(state)],
    [`If(${A}, ${B})`, (state) => !a(state) || b(state)],
    [`IF ${A} THEN ${B} ELSE ${C}`, (state) => (a(state) ? b(state) : c(state))],
    [`CASE (${A}) -> (${B}) [] OTHER -> (${C})`, (state) => (a(state) ? b(state) : c(state))],
    [`LET L${depth}(${bound}) == ${Body} IN L${depth}(76)`, (state) => body({ ...state, i: 76 })],
    [`\\A ${set} : ${Body}`, (state) => elements(state).every(body)],
    [`\\E ${set} : ${Body}`, (state) => elements(state).some(body)],
    [`{${set} : ${Body}} = {}`, (state) => !elements(state).some(body)],
  ]);
}

test.each([1])("verdicts and findings of random claims are true, with seed %i", async (seed) => {
  const random = seeded(seed);
  const claims = Array.from({ length: 80 }, (_, at) => {
    const [[premise, isMet], [rest, isKept]] = [formulaOf(random, random(2)), formulaOf(random, 3)];
    const isOfStep = at % 3 === 0;
    const text = isOfStep ? `[][(${premise}) => (${rest})]_n` : `(${premise}) => (${rest})`;
    return { name: `C${at}`, text, isOfStep, premise, isMet, holds: (state: State) => !isMet(state) || isKept(state) };
  });
  const body = COUNTER + claims.map(({ name, text }) => `${name} == ${text}`).join("\n");
  const config = claims.map(({ name, isOfStep }) => `${isOfStep ? "PROPERTY" : "INVARIANT"} ${name}`).join(" ");
  const model = moduleOf(body, config);
  const reference = await check(model, { continue: true, engine: "reference" });
  const results = [reference];
  for (const how of ["OFF", "FORCE"] as const)
    results.push(await checkSwitched(how, moduleOf(body, config), { continue: true }));
  for (const result of results) expect(byGroup(result).findings).toEqual(byGroup(reference).findings);
  expect(byGroup(reference).findings.length).toBeGreaterThan(10);

  for (const { name, text, isOfStep, premise, isMet, holds } of claims) {
    const isTrue = (isOfStep ? REACHABLE.slice(0, -1) : REACHABLE).every(holds);
    for (const result of results)
      expect(result.claims.find((each) => each.name === name)?.status === "holds", text).toBe(isTrue);
    const findings = byGroup(reference).findings.flatMap((each) => (emptiedClaimOf(each) === name ? each : []));
    if (!REACHABLE.some(isMet)) expect(findings, text).toHaveLength(1);
    for (const finding of findings) {
      expect(REACHABLE.every(holds), text).toBe(true);
      const isAboutPremise = model.source.slice({ start: 0, end: finding.span.start }).match(/C\d+ == (\[\]\[)?\($/);
      if (finding.code === "true of every behaviour") {
        const strings = finding.message?.includes("occurs in no state") ? ["a", "b"] : ["a", "b", "c", "d"];
        expect(assignmentsWith(strings).every(holds), text).toBe(true);
      } else if (isAboutPremise) expect(REACHABLE.some(isMet), premise).toBe(false);
    }
  }
});
