import { afterAll, expect, test } from "vitest";
import { present } from "../../src/base/present.js";
import { listUnmet, unreducedOptions } from "../../src/check/expectations.js";
import { type CheckOptions, type CheckResult, check } from "../../src/index.js";
import { applyStrict, listTestRemarks, listUnaccepted } from "../../src/report/remarks/of-tests.js";
import { compile } from "../../src/steps/compile.js";
import type { Model } from "../../src/steps/model.js";
import { projectFiles } from "../support/files.js";
import { compileSpec, textOf } from "../support/models.js";
import { agreementOf, agreements, interpreterFiles, storeAgreements } from "./agreements.js";

/*
 * Runs every model of every spec in the repository through both engines. Verdicts, counts, behaviours, findings and
 * errors must be equal, both with all states visited and with a stop at the first violation. A model of specs/ must
 * also meet its expectations. The interpreter does not repeat a large search whose result is known: see
 * agreements.ts.
 */

/**
 * Models that take the reference interpreter several seconds or more. They expect the counts of other programs, or have
 * smaller variants. CI runs `everystep test` on their files and on specs/proofs/.
 */
const slow = textOf("test/project/large-models.txt").trim().split("\n");

const files = projectFiles().filter((path) => /^(specs|examples|test\/specs)\/.*\.steps$/.test(path));

const cases = files.flatMap((file) => {
  const { models } = compileSpec(file);
  return (models.length === 0 ? [undefined] : models).map((model) => ({ file, model }));
});

/** The interpreter always searches a model with fewer steps. */
const MIN_STORED_STEPS = 2000;

const renewed = new Map<string, string>();

/** Returns a result with a fixed time and engine. Throws if the engine does not support the model. */
async function resultOf(model: Model, options: CheckOptions): Promise<CheckResult> {
  const result = await check(model, options);
  expect(result.engine.name).toBe(options.engine);
  return { ...result, seconds: 0, engine: { name: "reference", refused: undefined } };
}

/** Does what `everystep test --strict` does after its search. */
async function expectAsWritten(model: Model, whole: CheckResult): Promise<void> {
  const chosen = present(model.chosen);
  expect(chosen.proofs, "CI runs only the proofs of specs/proofs/").toBeUndefined();
  const options = unreducedOptions(whole, chosen);
  const unreduced = options && (await check(model, { continue: true, ...options }));
  expect(listUnmet(whole, chosen, unreduced)).toEqual([]);
  const remarks = listUnaccepted(listTestRemarks(whole, model.source), model.source.slice(chosen.span));
  expect(applyStrict(remarks).failures).toEqual([]);
}

test.each(cases.filter(({ file, model }) => !slow.includes(`${file} ${model}`)))(
  "$file $model: both engines agree",
  async ({ file, model: name }) => {
    const model = present(compileSpec(file, name).model);
    const whole = await resultOf(model, { engine: "generated", continue: true, memory: 2 ** 28 });
    if (name !== undefined && /^specs\/(?!proofs\/)/.test(file)) await expectAsWritten(model, whole);
    const first = await resultOf(model, { engine: "generated", continue: false, memory: 2 ** 28 });
    const digest = whole.counts.steps < MIN_STORED_STEPS ? undefined : agreementOf(model, [whole, first]);
    if (digest !== undefined && digest === agreements[`${file} ${name}`]) return;
    const reference = await resultOf(model, { engine: "reference", continue: true });
    expect(whole).toEqual(reference);
    // Without a violation, both results of the reference interpreter are the same.
    const hasViolation = reference.status === "fails";
    expect(first).toEqual(hasViolation ? await resultOf(model, { engine: "reference", continue: false }) : reference);
    if (digest !== undefined) renewed.set(`${file} ${name}`, digest);
  },
);

test("the specs have many models", () => {
  expect(cases.length).toBeGreaterThan(150);
});

test("a digest changes with the spec, a file that it reads, its lowering, and the end of a long result", () => {
  const digestWith = (comment: string, imported: number, last: number, lowered: Partial<Model> = {}): string => {
    const text = `spec S\nimport "a.steps"\ninvariant I: N > 0 // ${comment}`;
    const { model } = compile(text, { read: () => `spec A\nconst N = ${imported}` });
    const result = { claims: [{ trace: [...Array(200).fill(0), new Set([last])] }] };
    return agreementOf({ ...present(model), ...lowered }, [result]);
  };
  const usual = digestWith("a", 1, 1);
  expect(digestWith("a", 1, 1)).toBe(usual);
  expect([digestWith("b", 1, 1), digestWith("a", 2, 1), digestWith("a", 1, 2)]).not.toContain(usual);
  expect(digestWith("a", 1, 1, { claims: [] })).not.toBe(usual);
});

test("a digest covers what the interpreter loads, but neither the compiler nor the reports", () => {
  for (const file of ["typed/interpreter/semantics/sets", "typed/values/value", "search/visited-set"])
    expect(interpreterFiles).toContain(`src/${file}.ts`);
  expect(interpreterFiles.filter((file) => /^src\/(typed\/compiler|report|steps\/syntax)\//.test(file))).toEqual([]);
});

afterAll(() => {
  if (process.env.RENEW !== undefined) {
    const keys = cases.map(({ file, model }) => `${file} ${model}`);
    storeAgreements(Object.fromEntries(keys.map((key) => [key, renewed.get(key) ?? agreements[key]])));
  } else if (renewed.size > 0) {
    console.log(`${renewed.size} digests are outdated. To save time: RENEW=1 npx vitest run test/project/corpus`);
  }
});
