import { expect } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { compile, createStepper, type Stepper, type StepperState } from "../../../../src/index.js";
import { oneOf, seeded } from "../../../support/mutations.js";
import { BRANCHES, type Cells, LABELS, type Outcome, randomSpec } from "./specs.js";

const MEMORIES = ["", "memory sequential", "memory tso", "memory safe"];
const STATES = 4;
const LINES = 5;

function flushed(stepper: Stepper, state: StepperState): StepperState {
  const flush = stepper.steps(state).find(({ step }) => step.name === "flush P");
  return flush === undefined ? state : flushed(stepper, present(flush.state));
}

function cellsOf({ variables }: Stepper, { values }: StepperState): Cells {
  const read = (name: string) => Number(values[variables.findIndex((each) => each.name === name)]);
  return { x: read("x"), y: read("y") };
}

/**
 * Walks through a random spec. For a step of the spec, exactly one of `STEP` and `refused STEP` has to fit, and the
 * interpreter says which. For any other form, neither may.
 */
export async function expectLinesOfSeed(seed: number): Promise<void> {
  const random = seeded(seed);
  const { text, outcomes } = randomSpec(random, present(MEMORIES[seed % MEMORIES.length]));
  const { model, diagnostics } = compile(text, { model: "m" });
  expect(model ? [] : diagnostics, text).toEqual([]);
  const stepper = createStepper(present(model));
  let from = present(stepper.initialStates()[0]);
  const labels = ["a", "a"];
  for (let round = 0; round < STATES; round++) {
    const cells = cellsOf(stepper, from);
    let move = (): void => {};
    for (let count = 0; count < LINES; count++) {
      const [member, isCrash] = [random(2), random(5) === 0];
      const label = random(6) === 0 ? oneOf(random, LABELS) : present(labels[member]);
      const like = oneOf(random, outcomes(label, isCrash, cells, true));
      const to = random(5) === 0 ? oneOf(random, LABELS) : present(like.to);
      const branch = [undefined, like.branches[0], like.branches[0], oneOf(random, BRANCHES)][random(4)];
      const j = [undefined, like.j, like.j, like.j, random(3)][random(5)];
      const isMeant = (each: Outcome): boolean =>
        each.to === to && (branch === undefined || each.branches.includes(branch)) && (j ?? each.j) === each.j;
      const exists = outcomes(label, isCrash, cells, true).some(isMeant);
      const enabled = label === labels[member] ? outcomes(label, isCrash, cells, false).filter(isMeant) : [];
      const names = [...(isCrash ? ["crash"] : []), ...(branch ? [branch] : [])].join(", ");
      const line = `P(${member}): ${label} -> ${to}${names && ` (${names})`}${j === undefined ? "" : ` with j = ${j}`}`;
      const taken = await stepper.follow({ lines: line, from });
      const refused = await stepper.follow({ lines: `refused ${line}`, from });
      const context = `seed ${seed}, ${JSON.stringify([cells, labels])}, ${line}\n${text}`;
      expect([taken.kind === "fits", refused.kind === "fits"], context).toEqual([
        enabled.length > 0,
        exists && enabled.length === 0,
      ]);
      if (enabled.length > 0) {
        const short = line.replace(` -> ${to}`, "");
        const kinds = [short, `refused ${short}`].map(async (lines) => (await stepper.follow({ lines, from })).kind);
        expect(await Promise.all(kinds), `${short} of ${context}`).toEqual(["fits", "fails"]);
      }
      if (taken.kind !== "fits") continue;
      const after = flushed(stepper, present(taken.steps.at(-1)?.state));
      expect(
        enabled.map((each) => each.cells),
        context,
      ).toContainEqual(cellsOf(stepper, after));
      move = () => {
        from = after;
        labels[member] = to;
      };
    }
    move();
  }
}
