import { describe, expect, it } from "vitest";
import { chromium, expectState, linkTo, openBrowser, poll, showTab } from "./open-browser.js";

const text = `spec Lights
type Light = red | green
var light: Light = red
process P { first: if light == green { light := red } else { light := green }  after: skip }
invariant Stays: light == red
`;

describe.skipIf(chromium === undefined)("the editor", () => {
  const { open } = openBrowser("/");

  it("highlights only the branch that ran, and completes values of the type first", async () => {
    const page = await open(linkTo(text));
    await showTab(page, "Spec");
    await expectState(page).toBe("State 1 of 1");
    await poll(() => page.locator(".executed").allTextContents()).toEqual([
      "first:",
      "if light == green",
      "light := green",
    ]);
    await page.locator(".cm-content").click();
    await page.keyboard.press("Control+End");
    await page.keyboard.insertText("invariant Other: light == ");
    await page.keyboard.press("Control+Space");
    await poll(() => page.locator(".cm-completionLabel").count()).toBeGreaterThan(3);
    expect((await page.locator(".cm-completionLabel").allTextContents()).slice(0, 3)).toEqual([
      "red",
      "green",
      "light",
    ]);
  });
});
