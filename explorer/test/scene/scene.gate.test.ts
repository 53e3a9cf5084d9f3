import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { chromium, expectState, expectText, expectVerdict, openBrowser, poll } from "../open-browser.js";

describe.skipIf(chromium === undefined)("a link to the scene", () => {
  const opened = openBrowser("/");

  it("fills a projector with the failure, steps by keyboard, and saves the state that is shown", async () => {
    const viewport = { width: 960, height: 540 };
    const page = await opened.open("#examples/byzantine.steps?model=three&scene", { viewport });
    await expectText(page, ".scene svg").toContain("Obedience is violated");
    await expectVerdict(page).toBe("Fails: Obedience.");
    const picture = page.locator(".scene svg");
    const box = await picture.boundingBox();
    expect(box?.width).toBeGreaterThan(900);
    expect(box?.height).toBeGreaterThan(350);
    await page.keyboard.press("ArrowLeft");
    await expectState(page).toBe("State 3 of 4");
    await poll(() => picture.getAttribute("aria-label")).toMatch(/^State 3: .*retreat from Michael.* to Zoe/);
    const saving = page.waitForEvent("download");
    await page.getByRole("button", { name: "Save as SVG" }).press("Enter");
    const svg = readFileSync(await (await saving).path(), "utf8");
    expect(svg).toMatch(/<svg.*Michael/s);
    expect(svg).not.toMatch(/is violated|var\(--/);
  });
});
