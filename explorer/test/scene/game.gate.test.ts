import { describe, it } from "vitest";
import { chromium, expectText, openBrowser, poll } from "../open-browser.js";
import { button, expectStanding, expectWords, move, playMichael, viewport } from "./game-moves.js";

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
});
