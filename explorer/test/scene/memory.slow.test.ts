import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { chromium, expectText, openBrowser, poll, waitForVerdict } from "../open-browser.js";

const viewport = { width: 960, height: 540 };
const expectWords = (page: Page) => poll(() => page.locator(".scene svg").getAttribute("aria-label"));
const card = (page: Page, process: string) => page.getByRole("button", { name: `Steps of P(${process})` });

/** Clicks the cards of these processes, once each. */
async function schedule(page: Page, processes: string, from = 0): Promise<void> {
  for (const [at, process] of [...processes].entries()) {
    await card(page, process).click();
    await expectWords(page).toMatch(new RegExp(`^State ${from + at + 1}:`));
  }
}

describe.skipIf(chromium === undefined)("a game with shared memory", () => {
  const opened = openBrowser("/", "picture");

  async function start(link: string): Promise<Page> {
    const page = await opened.open(link, { viewport });
    await waitForVerdict(page);
    await expectWords(page).toMatch(/^State [1-9]/);
    await page.getByRole("button", { name: "Try to break it" }).click();
    await expectWords(page).toMatch(/^State 0:/);
    return page;
  }

  it("breaks the hasty bakery, whose code has 16 pixels", async () => {
    const page = await start("#examples/bakery.steps?model=hasty");
    await expectText(page, ".game-bar .goal").toContain("MutualExclusion");
    const line = page.locator(".scene .changed-line text", { hasText: "when true" }).first();
    const sizeOf = (text: SVGTextElement) => Number(text.getAttribute("font-size")) * (text.getScreenCTM()?.a ?? 0);
    expect(await line.evaluate(sizeOf)).toBeGreaterThan(15.95);
    await schedule(page, "1122222211111");
    await expectText(page, ".game-bar > p").toContain("You broke MutualExclusion");
  });

  it("says why a process of the right bakery waits, and offers it no step", async () => {
    const page = await start("#examples/bakery.steps");
    await schedule(page, "112222");
    await expectText(page, ".scene .wait").toBe("waits because choosing[1] is true");
    await card(page, "1").waitFor();
    expect(await card(page, "2").count()).toBe(0);
  });

  it("lets a write out of a store buffer, and breaks the bakery on x86", async () => {
    const page = await start("#examples/bakery.steps?model=x86");
    await schedule(page, "111111");
    await page.getByRole("button", { name: "Let a write of P(1) out" }).click();
    await expectWords(page).toMatch(/^State 7:.*buffer: number\[1\] := 1, .*choosing\[1\] = true \(last write\)/);
    await page.getByRole("button", { name: "Take back" }).click();
    await expectWords(page).toMatch(/^State 6:/);
    await schedule(page, "222222", 6);
    await expectText(page, ".game-bar > p").toContain("You broke MutualExclusion");
  });

  it("starves a process of Dijkstra's mutex by a fair loop", async () => {
    const page = await start("#examples/dijkstra.steps?model=starves");
    await schedule(page, "1111211222222");
    await expectText(page, ".game-bar > p").toContain("You broke NoStarvation");
  });

  it("leaves the picture of a run more room on a phone than its long verdict", async () => {
    const phone = { viewport: { width: 360, height: 640 } };
    const page = await opened.open("#examples/dijkstra.steps?run=one_turns_back", phone);
    await expectText(page, ".verdict strong").toContain("Holds");
    await expectWords(page).toMatch(/^State 15:/);
    await poll(async () => (await page.locator(".picture").boundingBox())?.height).toBeGreaterThan(256);
  });

  it("shows the code while the verdict is hidden", async () => {
    const page = await opened.open("#examples/bakery.steps?model=hasty", { viewport });
    await expectWords(page).toContain("is violated");
    await page.keyboard.press("v");
    await expectWords(page).toMatch(/^State 0:.*at L1: choosing\[i\] := true/);
    await page.getByRole("button", { name: "Try to break it" }).waitFor();
  });
});
