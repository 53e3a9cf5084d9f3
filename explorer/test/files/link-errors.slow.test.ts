import { describe, expect, it } from "vitest";
import { chromium, expectText, expectVerdict, openBrowser } from "../open-browser.js";

describe.skipIf(chromium === undefined)("a link that cannot be opened", () => {
  const opened = openBrowser("/");

  it.each([
    ["#1.hVLLjtMwFP2", "This link is damaged"],
    ["#draft", "This address does not contain the spec"],
    ["#specs/b%.steps", "There is no spec specs/b%.steps."],
  ])("%s says why, and the page keeps what is typed then", async (hash, reason) => {
    const page = await opened.open(`explorer.html${hash}`);
    await expectText(page, ".notice").toContain(reason);
    await page.reload();
    await expectText(page, ".notice").toContain(reason);
    await page.locator(".cm-content").click();
    await page.keyboard.insertText("spec Mine\nvar x: bool = false\naction Set { x := true }\ninvariant Off: not x");
    await expectText(page, ".unsaved").toContain("Unsaved edits");
    await page.reload();
    await expectText(page, ".cm-content").toContain("spec Mine");
    await expectVerdict(page).toBe("Fails: Off.");
    expect(await page.evaluate("Object.values(localStorage).join()")).toContain("spec Mine");
  });
});
