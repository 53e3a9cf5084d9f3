import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { chromium, copyLink, expectText, openBrowser, poll, waitForVerdict } from "../open-browser.js";

const viewport = { width: 960, height: 540 };

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name, exact: true });
const expectStanding = (page: Page) => expectText(page, ".game-bar > p");
const expectWords = (page: Page) => poll(() => page.locator(".scene svg").getAttribute("aria-label"));

/** Clicks these buttons in turn, and waits for the state with this number. */
async function move(page: Page, state: number, ...names: readonly (string | RegExp)[]): Promise<void> {
  for (const name of names) await button(page, name).first().click();
  await expectWords(page).toMatch(new RegExp(`^State ${state}:`));
}

/** @param switches the listeners to whom Michael lies, if he has several */
async function playMichael(page: Page, ...switches: readonly string[]): Promise<void> {
  await waitForVerdict(page);
  await button(page, "Try to break it").click();
  await button(page, /^Choose traitor/).click();
  await button(page, "Michael").click();
  await move(page, 1, /^Steps of Romanos · loyal/);
  await button(page, "Deliver attack from Romanos to Michael").click();
  for (const name of switches) await page.getByRole("group", { name, exact: true }).getByText("retreat").click();
  await move(page, 2, /lies: “he said retreat”/);
  await move(page, 3, "Deliver attack from Romanos to Zoe");
}

describe.skipIf(chromium === undefined)("a game in the scene", () => {
  const opened = openBrowser("/");

  it("breaks the three generals by clicks, takes the move back, and becomes a run", async () => {
    const page = await opened.open("#examples/byzantine.steps?model=three&scene", { viewport });
    await expectWords(page).toContain("Obedience is violated");
    await playMichael(page);
    await move(page, 4, "Deliver retreat from Michael to Zoe");
    await expectStanding(page).toContain("You broke Obedience with move 4");
    await move(page, 3, "Take back");
    await expectStanding(page).toContain("Obedience holds so far");
    await button(page, "Deliver retreat from Michael to Zoe").press("Enter");
    await expectWords(page).toMatch(/^State 4.*Obedience is violated/);
    await button(page, "Write as run").click();
    await expectText(page, ".cm-content").toMatch(/run game1 in model three \{.*Hear\(Michael\).*fails Obedience/);
    await expectText(page, ".game-bar > p").toContain("You broke Obedience");
    await poll(() => page.locator(".cm-focused").count()).toBe(1);
  });

  it("fails to break the four, and becomes a link", async () => {
    const page = await opened.open("#examples/byzantine.steps", { viewport });
    await playMichael(page, "to Zoe", "to John");
    for (let state = 4; state <= 10; state++) await move(page, state, /^Deliver/);
    await expectStanding(page).toBe(
      "✓ Agreement and Obedience held. The run is over. Try another start: press New game.",
    );
    expect(await page.locator(".target").count()).toBe(0);
    const other = await opened.open(await copyLink(page), { viewport });
    await expectWords(other).toMatch(/^State 10/);
    await expectStanding(other).toContain("The run is over");
    await move(other, 0, "New game");
    await expectStanding(other).toContain("The start is part of the puzzle");
    await button(other, /^Choose traitor/).waitFor();
  });
});
