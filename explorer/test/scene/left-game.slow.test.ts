import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { axeViolations, chromium, expectText, openBrowser, poll } from "../open-browser.js";

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name, exact: true });
const expectFrame = (page: Page) => poll(() => page.locator(".scene svg").getAttribute("aria-label"));

describe.skipIf(chromium === undefined)("a game that is left", () => {
  const opened = openBrowser("/");

  /** Returns the page, and a function that waits until it has this game again. */
  async function playTwoMoves(): Promise<readonly [Page, () => Promise<void>]> {
    const page = await opened.open("#examples/byzantine.steps?model=three&play");
    await expectText(page, ".game-bar").toContain("traitor: Michael");
    await button(page, /^Steps of Romanos · loyal/).click();
    await button(page, "Deliver attack from Romanos to Zoe").click();
    const expectGame = async (): Promise<void> => {
      await expectText(page, ".game-bar").toContain("Take back");
      await expectFrame(page).toMatch(/State 2: .*Zoe/);
      await poll(() => page.locator("#model").inputValue()).toBe("three");
      await poll(() => page.locator(".resume-offer").count()).toBe(0);
    };
    await expectGame();
    return [page, expectGame];
  }

  it.each<[string, (page: Page) => Promise<unknown>]>([
    ["the answer", (page) => button(page, "Show the answer").click()],
    ["a new game", (page) => button(page, "New game").click()],
    ["its end", (page) => button(page, "End game").click()],
    ["a check", (page) => button(page, "Check").click()],
    ["another model", (page) => page.locator("#model").selectOption("paper")],
  ])("for %s returns with Back, and with a button", async (_, leave) => {
    const [page, expectGame] = await playTwoMoves();
    await leave(page);
    await expectText(page, ".resume-offer p").toBe("You have left a game of 2 moves.");
    await page.goBack();
    await expectGame();
    await leave(page);
    await button(page, "Back to your game").click();
    await expectGame();
  });

  it("for the check of an edit is replayed on the new text", async () => {
    const [page, expectGame] = await playTwoMoves();
    await page.locator(".cm-content .token-keyword").first().waitFor();
    await page.locator(".cm-content").click();
    await page.keyboard.press("Control+End");
    await page.keyboard.insertText("// mine");
    await button(page, "Check").click();
    await button(page, "Back to your game").waitFor();
    expect(await axeViolations(page)).toEqual([]);
    await button(page, "Back to your game").click();
    await expectGame();
    await expectText(page, ".unsaved").toContain("byzantine.steps");
  });

  it("is not one whose moves are taken back", async () => {
    const [page] = await playTwoMoves();
    const entries = await page.evaluate("history.length");
    for (const state of [1, 0]) {
      await button(page, "Take back").click();
      await expectFrame(page).toContain(`State ${state}`);
    }
    expect([await page.locator(".resume-offer").count(), await page.evaluate("history.length")]).toEqual([0, entries]);
  });
});
