import { describe, expect, it } from "vitest";
import { chromium, expectText, expectVerdict, openBrowser, waitForVerdict } from "../open-browser.js";

/** Its search does not end. */
const WIDE = `spec Wide
var bit: 1..60 -> bool = [_: false]
action Flip(i in 1..60) { bit[i] := not bit[max(1, i - 1)] }`;

describe.skipIf(chromium === undefined)("the button Check", () => {
  const opened = openBrowser("/");

  it("goes on after a double click, and after Cancel no advice speaks of a time limit", async () => {
    const page = await opened.open();
    await waitForVerdict(page);
    await page.locator(".cm-content").click();
    await page.keyboard.press("Control+a");
    await page.keyboard.insertText(WIDE);
    await page.getByRole("button", { name: "Check", exact: true }).dblclick();
    await expectText(page, ".verdict.running .basis").toContain("states");
    await page.getByRole("button", { name: "Cancel" }).dblclick();
    await expectVerdict(page).toContain("Incomplete: interrupted");
    expect(await page.locator(".verdict").textContent()).not.toContain("time limit");
    expect(await page.locator(".suggestion").allTextContents()).toEqual([expect.stringMatching(/^Next: Press Check/)]);
  });
});
