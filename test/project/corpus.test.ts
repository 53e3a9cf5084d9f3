import { afterAll, expect, test } from "vitest";
import { present } from "../../src/base/present.js";
import { type CheckOptions, check } from "../../src/index.js";
import { compile } from "../../src/steps/compile.js";
import type { Model } from "../../src/steps/model.js";
import { projectFiles } from "../support/files.js";
import { compileSpec } from "../support/models.js";
import { agreementOf, agreements, storeAgreements } from "./agreements.js";

/*
 * Runs every model of every spec in the repository through both engines. Verdicts, counts, behaviours, findings and
 * errors must be equal, both with all states visited and with a stop at the first violation. These searches are
 * long, and take a quarter less time without the flags of V8 that the slow tests have. The interpreter does not
 * repeat a large search whose result is known: see agreements.ts.
 */

/**
 * Models that take the reference interpreter several seconds or more. They expect the counts of other programs, or have
 * smaller variants.
 */
const slow = [
  "specs/abd.steps no_write_back",
  "specs/abd.steps whole",
  "specs/applied_twice.steps remembered",
  "specs/bakery.steps four",
  "specs/bakery_clocks.steps three",
  "specs/bakery_clocks.steps three_served",
  "specs/bakery_deconstructed.steps three",
  "specs/bakery_distributed.steps three",
  "specs/bakery_generalised.steps three",
  "specs/bakery_safe.steps four",
  "specs/bakery_safe.steps three",
  "specs/byzantine.steps five",
  "specs/byzantine.steps five_false_commander",
  "specs/conformance/dij.steps three",
  "specs/conformance/request.steps three",
  "specs/deposed.steps confirmed",
  "specs/deposed.steps stale",
  "specs/oral_messages.steps seven_traitors_first",
  "specs/oral_messages.steps six",
  "specs/oral_messages.steps ten_false_commander",
  "specs/oral_messages.steps thirteen",
  "specs/oral_messages.steps twelve",
  "specs/paxos.steps three",
  "specs/request_queue.steps three",
  "specs/signed.steps four_collusion",
  "specs/state_machine.steps three",
  "specs/telephones.steps six",
];

const files = projectFiles().filter((path) => /^(specs|examples|test\/specs)\/.*\.steps$/.test(path));

const cases = files.flatMap((file) => {
  const { models } = compileSpec(file);
  return (models.length === 0 ? [undefined] : models).map((model) => ({ file, model }));
});

/** The interpreter always searches a model with fewer steps. */
const MIN_STORED_STEPS = 2000;

const renewed = new Map<string, string>();

/** Throws if the engine does not support the model. */
async function resultOf(model: Model, options: CheckOptions) {
  const result = await check(model, options);
  expect(result.engine.name).toBe(options.engine);
  return { ...result, seconds: 0, engine: undefined };
}

test.each(cases.filter(({ file, model }) => !slow.includes(`${file} ${model}`)))(
  "$file $model: both engines agree",
  async ({ file, model: name }) => {
    const model = present(compileSpec(file, name).model);
    const whole = await resultOf(model, { engine: "generated", continue: true, memory: 2 ** 28 });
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

test("a digest changes with the spec, a file that it reads, and the end of a long result", () => {
  const digestWith = (comment: string, imported: number, last: number): string => {
    const text = `spec S\nimport "a.steps"\ninvariant I: N > 0 // ${comment}`;
    const { model } = compile(text, { read: () => `spec A\nconst N = ${imported}` });
    return agreementOf(present(model), [{ claims: [{ trace: [...Array(200).fill(0), new Set([last])] }] }]);
  };
  const usual = digestWith("a", 1, 1);
  expect(digestWith("a", 1, 1)).toBe(usual);
  expect([digestWith("b", 1, 1), digestWith("a", 2, 1), digestWith("a", 1, 2)]).not.toContain(usual);
});

afterAll(() => {
  if (process.env.RENEW !== undefined) {
    const keys = cases.map(({ file, model }) => `${file} ${model}`);
    storeAgreements(Object.fromEntries(keys.map((key) => [key, renewed.get(key) ?? agreements[key]])));
  } else if (renewed.size > 0) {
    console.log(`${renewed.size} digests are outdated. To save time: RENEW=1 npx vitest run test/project/corpus`);
  }
});
