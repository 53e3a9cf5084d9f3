import { describe, expect, it } from "vitest";
import { filesOf } from "../../scripts/manual/blocks.mjs";
import { check, compile } from "../../src/index.js";
import { textOf } from "../support/models.js";
import { byGroup } from "../support/remarks.js";

const stages = filesOf(textOf("docs/tutorial/10-a-checkout.md"));
const stageOf = (stem: string): string => stages.find(({ name }) => name === `${stem}.steps`)?.text ?? "";

async function checkText(text: string) {
  const { model, diagnostics } = compile(text);
  expect(diagnostics).toEqual([]);
  if (model === undefined) throw new Error("it does not compile");
  return check(model);
}

async function failuresOf(text: string): Promise<string[]> {
  const { claims } = await checkText(text);
  return claims.filter(({ status }) => status === "fails").map(({ name }) => name);
}

describe("the checkout of the tutorial", () => {
  it.each([
    ["happy", "NoFreeGoods"],
    ["timeouts", "NoOvercharge"],
    ["retries", "NoOvercharge"],
    ["crash", "NoFreeGoods"],
  ])("at the stage %s breaks %s, and holds after its repair", async (stage, claim) => {
    expect(await failuresOf(stageOf(stage))).toEqual([claim]);
    const { status, findings, caveats } = byGroup(await checkText(stageOf(`${stage}_fixed`)));
    expect({ status, findings, caveats }).toEqual({ status: "holds", findings: [], caveats: [] });
  });

  it("notices a `max` that keeps `Cancel` from overtaking", async () => {
    const forgetful = stageOf("timeouts_fixed").replace("saved := declined", "");
    const { claims } = await checkText(forgetful.replace("of Request", "of Request max 1"));
    expect(claims.find(({ name }) => name === "CancelRaces")?.status).toBe("fails");
  });

  it("fails after each edit that the page suggests", async () => {
    const forgetful = stageOf("timeouts_fixed").replace("saved := declined", "");
    const lossy = stageOf("checkout").replace("of Request", "of Request, lossy");
    expect(await failuresOf(forgetful)).toEqual(["NoOvercharge"]);
    expect(await failuresOf(stageOf("try"))).toEqual(["NoFreeGoods"]);
    expect(await failuresOf(lossy)).toEqual(["NoOvercharge"]);
  });
});
