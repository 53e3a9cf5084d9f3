import { describe, expect, it } from "vitest";
import { chromium, expectState, expectText, openBrowser, poll } from "../open-browser.js";

describe.skipIf(chromium === undefined)("on a projector", () => {
  const opened = openBrowser("/", "picture");
  const viewport = { width: 960, height: 540 };

  it.each([
    ["examples/seven_generals.steps?run=two_traitors&scene", 43, [7, 8, 14]],
    ["specs/rounds_as_told.steps?model=seven_false_commander&scene", 13, [1, 7, 13]],
  ])("one key takes a round of %s", async (link, length, ends) => {
    const page = await opened.open(`#${link}`, { viewport });
    await expectText(page, ".scene svg").toContain("general 6");
    await expectState(page).toBe(`State ${length} of ${length}`);
    for (const [key, state] of [["Home", 0], ...ends.map((end) => [".", end]), [",", ends[1]]]) {
      await page.keyboard.press(String(key));
      await expectState(page).toBe(`State ${state} of ${length}`);
    }
  });

  it("the graph of the counter has large letters", async () => {
    const page = await opened.open("#examples/01-counter.steps?graph", { viewport });
    await poll(() => page.locator(".state-graph .node").count()).toBe(13);
    const sizes = () =>
      page
        .locator(".state-graph svg text")
        .evaluateAll((texts: SVGTextElement[]) =>
          texts.map((text) => Number.parseFloat(getComputedStyle(text).fontSize) * (text.getScreenCTM()?.a ?? 0)),
        );
    await poll(async () => Math.min(...(await sizes()))).toBeGreaterThan(13.5);
    expect(await page.locator(".state-graph .edge rect").count()).toBe(14);
  });
});
