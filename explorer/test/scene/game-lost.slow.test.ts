import { describe, expect, it } from "vitest";
import { chromium, copyLink, openBrowser } from "../open-browser.js";
import { button, expectStanding, expectWords, move, playMichael, viewport } from "./game-moves.js";

describe.skipIf(chromium === undefined)("a game in the scene", () => {
  const opened = openBrowser("/");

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
