import { expect, test } from "vitest";
import { listUnmet, unreducedOptions } from "../../src/check/expectations.js";
import { applyStrict, listTestRemarks, listUnaccepted } from "../../src/check/report/remarks/of-tests.js";
import { shownCountsOf } from "../../src/check/report/remarks/renumbering.js";
import { present } from "../../src/core/base/present.js";
import type { Model } from "../../src/core/language/model.js";
import { type CheckOptions, type CheckResult, check } from "../../src/index.js";
import { projectFiles } from "../support/files.js";
import { compileSpec, textOf, WITH_DEEP_BUGS } from "../support/models.js";
import { byGroup } from "../support/remarks.js";

/*
 * Runs every model of every spec in the repository through both engines. Verdicts, counts, behaviours, findings and
 * errors must be equal, both with all states visited and with a stop at the first violation. A model of specs/ must
 * also meet its expectations, and keep its row of spec-results.tsv even if it states no counts. `-u` adds a new model.
 */

/**
 * Models that take the reference interpreter several seconds or more. They expect the counts of other programs, or have
 * smaller variants. large-specs.slow.test.ts has their files, and specs/proofs/.
 */
const slow = textOf("test/project/large-models.txt").trim().split("\n");

const files = projectFiles()
  .filter((path) => /^(specs|examples|test\/specs)\/.*\.steps$/.test(path))
  .filter((path) => !/^part of "/m.test(textOf(path)));

const cases = files.flatMap((file) => {
  const { models } = compileSpec(file);
  return (models.length === 0 ? [undefined] : models).map((model) => ({ file, model }));
});

/** The counts of each model that has been searched, so that the table needs no second search. */
const searched = new Map<string, ReturnType<typeof shownCountsOf>>();

/** Returns a result with a fixed time and engine. Throws if the engine does not support the model. */
async function resultOf(model: Model, options: CheckOptions): Promise<CheckResult> {
  const result = await check(model, options);
  expect(result.engine.name).toBe(options.engine);
  return { ...result, seconds: 0, engine: { name: "reference", refused: undefined } };
}

/** The budget for races buys the interpreter far fewer states. That is too few for these files. */
const BEYOND_BUDGET = ["specs/treiber.steps", "specs/proofs/account.steps", "specs/proofs/ticket_progress.steps"];

/** Omits the note that such a budget has ended, and how a race is shown. Its claim and its cause stay. */
function withinBudget(result: CheckResult): CheckResult {
  const remarks = result.remarks
    .filter(({ code }) => code !== "atomicity undecided")
    .map((each) => (each.code === "depends on atomicity" ? { ...each, repair: undefined, evidence: undefined } : each));
  return { ...result, remarks };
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
    searched.set(`${file} ${name}`, shownCountsOf(whole));
    if (name !== undefined && /^specs\/(?!proofs\/)/.test(file)) await expectAsWritten(model, whole);
    const first = await resultOf(model, { engine: "generated", continue: false, memory: 2 ** 28 });
    const reference = await resultOf(model, { engine: "reference", continue: true });
    const compared = BEYOND_BUDGET.includes(file) ? withinBudget : (result: CheckResult) => result;
    expect(compared(whole)).toEqual(compared(reference));
    // Without a violation, both results of the reference interpreter are the same.
    const hasViolation = reference.status === "fails";
    const stopped = hasViolation ? await resultOf(model, { engine: "reference", continue: false }) : reference;
    if (file === "specs/replicas.steps" && stopped.countsAfterDeadlock !== undefined) {
      // Past the deadlock, only the compiled engine has the budget for all states.
      expect([first.counts, first.claims[0]]).toEqual([stopped.counts, stopped.claims[0]]);
      expect([first.countsAfterDeadlock, first.claims, byGroup(first).findings]).toEqual([
        reference.counts,
        reference.claims,
        byGroup(reference).findings,
      ]);
    } else expect(compared(first)).toEqual(compared(stopped));
  },
);

test("the specs have many models", () => {
  expect(cases.length).toBeGreaterThan(150);
});

/** Counts that a model states are taken as they are: `expectAsWritten` or large-specs.slow.test.ts has tested them. */
async function countsOf(file: string, name: string): Promise<number[]> {
  const model = present(compileSpec(file, name).model);
  const { expectations } = present(model.chosen);
  const kinds = ["states", "steps", "depth"] as const;
  const stated = kinds.map((kind) => expectations.flatMap((each) => (each.kind === kind ? [each.count] : []))[0]);
  if (stated.every((count) => count !== undefined)) return stated;
  const counts = searched.get(`${file} ${name}`) ?? shownCountsOf(await check(model, { continue: true }));
  return kinds.map((kind) => counts[kind]);
}

function outcomeOf(file: string, name: string): string {
  const { expectations } = present(compileSpec(file, name).model?.chosen);
  const failing = expectations.flatMap((each) => (each.kind === "fails" ? [each.claim] : []));
  const within = expectations.flatMap((each) => (each.kind === "holds" ? each.within : []));
  const holds = within.length === 0 ? "holds" : `holds within \`${within[0]}\``;
  const stuck = expectations.some((each) => each.kind === "deadlock") ? ["deadlock"] : [];
  const isGoal = (claim: string): boolean => new RegExp(`^reachable ${claim}\\b`, "m").test(textOf(file));
  const fails = failing.map((claim) => `${isGoal(claim) ? "does not reach" : "fails"} \`${claim}\``);
  return [...stuck, ...fails].join(", ") || holds;
}

test("each model of specs/ keeps its result", async () => {
  const folders = (path: string): number => path.split("/").length;
  const specs = files
    .filter((path) => path.startsWith("specs/") && !WITH_DEEP_BUGS.includes(path))
    .sort((a, b) => folders(a) - folders(b) || (a < b ? -1 : 1));
  const rows = ["spec\tmodel\tstates\tsteps\tdepth\toutcome"];
  for (const file of specs)
    for (const name of compileSpec(file).models) {
      const counts = (await countsOf(file, name)).map((count) => count.toLocaleString("en"));
      rows.push([file.slice("specs/".length), name, ...counts, outcomeOf(file, name)].join("\t"));
    }
  await expect(`${rows.join("\n")}\n`).toMatchFileSnapshot("spec-results.tsv");
});
