import { deflateRawSync } from "node:zlib";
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

  it("the table of six generals has the colours of the cards and the verdict, and fills the page", async () => {
    const page = await opened.open("#examples/seven_generals.steps?model=six&scene=table", { viewport });
    await expectText(page, ".scene .violation").toContain("✗ Obedience is violated");
    expect(await page.locator(".scene .faulty th").allTextContents()).toEqual(["✗ general 3 · loyal"]);
    expect(await page.locator(".scene .traitor").count()).toBe(2);
    expect(await page.locator(".scene .faulty .dark").count()).toBe(3);
    expect((await page.locator(".scene table").boundingBox())?.height).toBeGreaterThan(viewport.height / 2);
    await page.keyboard.press("ArrowLeft");
    await poll(() => page.locator(".scene :is(.violation, .faulty)").count()).toBe(0);
  });

  it("a link opens the trace of a failure in the state that it names", async () => {
    const page = await opened.open("#examples/bakery.steps?model=hasty&state=8", { viewport });
    await expectState(page).toBe("State 8 of 13");
    await expectText(page, ".scene svg").toContain("P(2) thinks that P(1) is away");
  });

  it("split votes are named, and their loop is described once", async () => {
    const page = await opened.open("#examples/partial_cut.steps?model=collisions&scene", { viewport });
    await expectText(page, ".verdict .comment").toMatch(/a leader needs two/);
    await expectText(page, ".scene svg").toMatch(/raises term and numbers in inbox by 1/);
    expect(await page.locator(".scene .tools .bad").count()).toBe(0);
  });

  it("code gets the room of the refused steps", async () => {
    const page = await opened.open("#examples/bakery.steps?run=tie", { viewport });
    await expectText(page, ".scene svg").toContain("in critical section");
    expect(await page.locator(".scene svg").textContent()).not.toContain("⊘");
  });

  it("code gets the room of a line that the scene marks", async () => {
    const spec = { file: "s.steps", text: "spec S\nvar x: 0..2 = 0\nprocess P(i in 1..2) { a: x += 1  assert x < 2 }" };
    const packed = deflateRawSync(JSON.stringify({ spec, tab: "Scene", isCalm: true })).toString("base64url");
    const page = await opened.open(`#1.${packed}`, { viewport });
    await expectText(page, ".scene svg").toContain("an assertion fails");
    expect(await page.locator(".fault .diagnostic-source").isVisible()).toBe(false);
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
