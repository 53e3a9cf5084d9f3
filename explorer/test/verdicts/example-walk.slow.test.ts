import { expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { textOf } from "../../../test/support/models.js";
import { stepperOf } from "../../worker/compile.js";
import { exampleWalk } from "../../worker/example-walk.js";

async function exampleOf(name: string, index: number) {
  const spec = {
    file: `${name}.steps`,
    text: textOf(`specs/byzantine/${name}.steps`),
    model: undefined,
    constants: {},
  };
  const start = present((await stepperOf(spec)).initialStates()[index]);
  return { start, walk: present(await exampleWalk({ spec, start })) };
}

it.each(["bracha", "pbft", "echo", "dolev_strong", "phase_king"])(
  "the example of %s has a lie, although the first initial state has no traitor",
  async (name) => {
    const { walk } = await exampleOf(name, 0);
    expect(walk.steps.some(({ step }) => step.mark !== undefined)).toBe(true);
  },
);

it("the example begins in the initial state that the user has chosen", async () => {
  const { start, walk } = await exampleOf("bracha", 1);
  expect(walk.start).toEqual(start);
});
