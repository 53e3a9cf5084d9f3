import { describe, expect, it } from "vitest";
import { chromium, copyLink, expectText, expectVerdict, openBrowser, poll, showTab, visit } from "../open-browser.js";

const FILES = {
  "steps.steps": 'part of "main.steps"\n\nprocess P {\n  up: x += 1\n  again: goto up\n}\n',
  "main.steps": 'spec S\nvar x: 0..9 = 0\ninclude "steps.steps"\ninclude "models.steps"\n',
  "models.steps": 'part of "main.steps"\ninvariant Low: x < 2\nmodel m { holds Low }\n',
};

describe.skipIf(chromium === undefined)("a spec in parts", () => {
  const opened = openBrowser("/");

  it("has a tab for each part, which follows the step, can be edited, and enters a link", async () => {
    const page = await opened.open();
    await page.getByRole("button", { name: "Open another spec" }).click();
    const list = Object.entries(FILES).map(([name, text]) => ({ name, mimeType: "", buffer: Buffer.from(text) }));
    await page.locator("[type=file][multiple]").setInputFiles(list);
    await expectVerdict(page).toBe("Fails: Low.");
    await showTab(page, "Steps");
    await expectText(page, ".files [aria-pressed=true]").toBe("steps.steps");
    await expectText(page, ".cm-line.taken").toContain("up: x += 1");
    await poll(() => page.locator(".process").allTextContents()).toEqual(["P"]);

    await page.getByRole("button", { name: "models.steps" }).click();
    await page.locator(".cm-content").click();
    await page.keyboard.press("Control+End");
    await page.keyboard.insertText("invariant Wrong: y > 0");
    await expectText(page, ".cm-lintRange-error").toBe("y");

    const link = await copyLink(page);
    const other = await opened.open();
    await visit(other, opened.address + link);
    await expectText(other, ".diagnostic-place").toBe("models.steps, line 4");
    expect(await other.locator(".files button").count()).toBe(3);
  });
});
