import type { Outline } from "../../../src/core/contracts/outline.js";
import { formatRun, type RunOfSteps } from "../../../src/tools/stepping/run-text.js";
import type { SpecInput, Walk } from "../../types.js";
import { stepperOf } from "../compile.js";
import { standingOf, type Win } from "./standing.js";

/* Writes a game as a test. */

/** Returns a `run` that repeats a game, after the model that it needs. The spec has no word like their names. */
export async function runOfGame({ spec, walk }: { readonly spec: SpecInput; readonly walk: Walk }): Promise<string> {
  const texts = [spec.text, ...Object.values(spec.files ?? {})].join("\n");
  let number = 1;
  while (new RegExp(`\\bgame${number}(\\b|_)`).test(texts)) number += 1;
  const name = `game${number}`;
  const stepper = await stepperOf(spec);
  const { win } = await standingOf({ spec, walk });
  const steps = typeof walk.end === "object" ? [...walk.steps, walk.end] : walk.steps;
  const run = { name, start: walk.start, steps, checks: win && listChecks(win, walk) };
  if (Object.keys(spec.constants).length === 0) return formatRun(stepper, run);
  return `${formatModel(name, spec, stepper.model, win)}\n${formatRun(stepper, { ...run, model: `${name}_model` })}`;
}

/** Returns the lines of a win that `formatRun` does not find in the steps. */
function listChecks(win: Win, { steps: { length } }: Walk): RunOfSteps["checks"] {
  const lines = (at: number, ...texts: readonly string[]) => texts.map((line) => ({ at, line }));
  const fails = win.claims.map((claim) => `fails ${claim}`);
  switch (win.kind) {
    case "error":
      return lines(win.at, "// This ends in an error, so the test fails until the spec is repaired.", ...fails);
    case "stop":
      return lines(length, "// This state lasts for ever.", ...fails);
    case "loop":
      return [...lines(win.at, "// The steps from here on repeat for ever."), ...lines(length, ...fails)];
    case "broken":
      return lines(win.at, ...fails);
  }
}

/** A run has the constants of its model. So those that were typed in need a further model, which expects the win. */
function formatModel(run: string, { constants }: SpecInput, { chosen }: Outline, win: Win | undefined): string {
  const values = Object.entries(constants).map(([name, value]) => `${name} = ${value.trim()}`);
  const found = win === undefined || win.kind === "error" || win.isBeyondConstraint ? [] : win.claims;
  // `like` does not take over a deadlock.
  const inherited = chosen?.expectations.some(({ kind }) => kind === "deadlock") ? ["deadlock"] : [];
  const lines = (found.length > 0 ? found : inherited).map((each) => (each === "deadlock" ? each : `fails ${each}`));
  // The model of a spec that declares none has an empty name.
  const base = chosen?.name;
  const head = `model ${run}_model${base ? ` like ${base}` : ""} with ${values.join(", ")}`;
  const first = `// The first model is the default. This one expects every claim to hold.\nmodel ${run}_defaults { }\n`;
  return `${base ? "" : first}${head} ${["{", ...lines, "}"].join(" ")}\n`;
}
