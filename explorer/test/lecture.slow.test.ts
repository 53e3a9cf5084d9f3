import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import {
  chromium,
  expectState,
  expectText,
  expectVerdict,
  linkTo,
  openBrowser,
  poll,
  recordTexts,
  resize,
  showDetails,
  showTab,
} from "./open-browser.js";

const race = `spec Race
const Most = 1
var inside: 0..2 = 0
process P(i in 1..2) {
  enter: inside := inside + 1
  leave: inside := inside - 1
}
invariant Alone: inside <= Most
/// Neither process looks.
model narrow { fails Alone }
/// The room is too wide.
model wide with Most = 2 { fails Alone }
model hopeful { holds Alone }
`;

describe.skipIf(chromium === undefined)("a lecture with the explorer", () => {
  const opened = openBrowser("/");

  async function open(width = 1440, height = 900): Promise<Page> {
    const page = await opened.open(linkTo(race), { viewport: { width, height } });
    await expectState(page).toBe("State 2 of 2");
    await showTab(page, "Steps");
    return page;
  }

  it("says whether the result is the expected one", async () => {
    const page = await open();
    await expectText(page, ".verdict.expected").toBe("Fails: Alone. As expected.Neither process looks.");
    await page.getByLabel("Model").selectOption("wide");
    await expectText(page, ".verdict.warn").toMatch(/^Holds.* Unexpected!.*expects Alone to fail.*too wide\.$/);
    await page.getByLabel("Model").selectOption("hopeful");
    await expectText(page, ".verdict.bad .headline").toBe("Fails: Alone. Unexpected!");
    const later = await opened.open(
      linkTo(race.replace("{ fails Alone }", "{ fails Alone  holds Ends }\nproperty Ends: eventually false")),
    );
    await showDetails(later);
    await expectText(later, ".verdict.expected .surprise").toBe("Not decided: Ends.");
  });

  it.each([
    ["dijkstra.steps?model=hasty", "22222 111 222", "P(2) enters without checking flags"],
    ["dijkstra.steps", "22222 111 222 2", "P(2) sees a flag, and turns back"],
    ["bakery.steps?model=hasty", "11 222222 11111", "P(1) wins the tie"],
    ["bakery.steps", "11 2222", "P(2) has chosen"],
  ])("follows the keys of the course in %s", async (link, keys, sentence) => {
    const page = await opened.open(`#examples/${link}`);
    await expectVerdict(page).toMatch(/^(Holds|Fails)/);
    await showTab(page, "Steps");
    await page.keyboard.press("v");
    await expectState(page).toBe("State 0");
    await page.keyboard.type(keys.replaceAll(" ", ""));
    await expectText(page, ".trace li >> nth=-1").toContain(sentence);
  });

  it("gives nothing away until the verdict is revealed", async () => {
    const page = await open();
    const shownText = async () => (await page.locator(".view-pane, .side").allInnerTexts()).join();
    for (const title of ["State 0", "State 2 of 2", "State 0"]) {
      await page.keyboard.press("v");
      await expectState(page).toBe(title);
    }
    for (const key of ["2", "1"]) {
      await page.keyboard.press(key);
      await expectState(page).toBe(key === "2" ? "State 1 of 1" : "State 2 of 2");
      expect(await shownText()).not.toMatch(/Alone|fail|✗|Neither/i);
    }
    const readable = `(function sharpText(node) {
      if (node.nodeType !== 1) return node.textContent;
      return getComputedStyle(node).filter === "none" ? [...node.childNodes].map(sharpText).join("") : "";
    })(document.querySelector(".editor").shadowRoot.querySelector(".cm-content"))`;
    await poll(() => page.evaluate(readable)).toMatch(/inside <= Mostmodel narrowmodel widemodel hopeful$/);
    await page.getByRole("button", { name: "Reveal" }).click();
    await poll(() => page.locator(".trace li").last().textContent()).toMatch(/P\(1\).*✗ Alone/);
    const titles = await recordTexts(page.locator("#state-title"));
    await page.getByLabel("Model").selectOption("hopeful");
    await expectVerdict(page).toBe("The verdict is hidden");
    // The page replays the user's own walk in the other model.
    await poll(titles).toEqual(["State 2 of 2", "State 0", "State 2 of 2"]);
    expect(await shownText()).not.toMatch(/Alone|fail|✗/i);
    await page.keyboard.press("v");
    await expectText(page, ".trace li >> nth=-1").toMatch(/P\(1\).*✗ Alone/);
    await expectState(page).toBe("State 2 of 2");
  });

  it("takes steps by playing, by a key that stays, by a marker and at random", async () => {
    const page = await open();
    const labels = await recordTexts(page.getByRole("button", { name: "Play" }));
    await page.keyboard.press("p");
    await poll(labels).toEqual(["Play", "Pause", "Play"]);
    await expectState(page).toBe("State 2 of 2");
    await page.keyboard.press("Home");
    await page.keyboard.type("11");
    await poll(() => page.locator(".step .number").allTextContents()).toEqual(["2"]);
    await page.locator('.process[data-process="P(2)"]').click();
    await expectState(page).toBe("State 3 of 3");
    await page.keyboard.press("r");
    await expectText(page, ".ending").toBe("The run may stop here.");
  });

  it("has panels that resize and hide, also after a reload", async () => {
    const page = await open(960, 540);
    const widthOfSide = async () => Math.round((await page.locator(".side").boundingBox())?.width ?? 0);
    await page.keyboard.type("tbd");
    await page.locator(".tab-panel .diagram").waitFor();
    expect([await page.locator(".source").isVisible(), await page.locator(".trace").isVisible()]).toEqual([
      false,
      false,
    ]);
    const splitter = page.getByRole("separator", { name: "Width of the state" });
    await splitter.hover();
    await page.mouse.down();
    await page.mouse.move(480, 300);
    await page.mouse.up();
    await poll(widthOfSide).toBe(480);
    await splitter.press("ArrowLeft");
    await poll(widthOfSide).toBeGreaterThan(500);
    await page.getByRole("button", { name: "Menu" }).click();
    await page.getByRole("checkbox", { name: "State" }).uncheck();
    await page.reload();
    await showDetails(page);
    await expectState(page).toBe("State 2 of 2");
    expect(await page.locator(".current").isVisible()).toBe(false);
    await page.getByRole("button", { name: "State 2 of 2" }).click();
    await poll(widthOfSide).toBeGreaterThan(500);
  });

  it("has a next step in the window beside a diagram", async () => {
    const page = await open();
    await page.keyboard.type("t1");
    await expectState(page).toBe("State 3 of 3");
    await page.locator(".space-time").waitFor();
    for (const [width, height] of [
      [1440, 900],
      [960, 540],
      [390, 844],
    ] as const) {
      await resize(page, width, height);
      const bottom = `document.querySelector(".step").getBoundingClientRect().bottom || Infinity`;
      await poll(() => page.evaluate(bottom)).toBeLessThan(height);
    }
  });
});
