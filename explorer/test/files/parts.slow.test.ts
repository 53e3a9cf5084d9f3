import { describe, expect, it } from "vitest";
import {
  chromium,
  copyLink,
  expectState,
  expectText,
  expectVerdict,
  nextFrame,
  openBrowser,
  poll,
  showTab,
  visit,
} from "../open-browser.js";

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

    expect(await page.locator(".files .edited").allTextContents()).toEqual(["models.steps"]);

    const link = await copyLink(page);
    const other = await opened.open();
    await visit(other, opened.address + link);
    await expectText(other, ".diagnostic-place").toBe("models.steps, line 4");
    expect(await other.locator(".files button").count()).toBe(3);
  });

  it("shows all of many tabs, and Check leaves the editor in its file", async () => {
    const page = await opened.open(undefined, { viewport: { width: 1280, height: 800 } });
    await page.getByRole("button", { name: "Open another spec" }).click();
    const names = ["assumptions.steps", "explanations.steps", "requirements.steps"];
    const main = FILES["main.steps"] + names.map((name) => `include "${name}"\n`).join("");
    const files = [
      ...Object.entries({ ...FILES, "main.steps": main }),
      ...names.map((name) => [name, 'part of "main.steps"']),
    ];
    const list = files.map(([name = "", text = ""]) => ({ name, mimeType: "", buffer: Buffer.from(text) }));
    await page.locator("[type=file][multiple]").setInputFiles(list);
    await expectText(page, ".files [aria-pressed=true]").toBe("steps.steps");
    const hidden = (tabs: Element) => [tabs.scrollWidth - tabs.clientWidth, tabs.scrollHeight - tabs.clientHeight];
    expect(await page.locator(".files").evaluate(hidden)).toEqual([0, 0]);

    await page.getByRole("button", { name: "models.steps" }).click();
    await page.locator(".cm-content").click();
    await page.keyboard.press("Control+a");
    await page.keyboard.insertText(FILES["models.steps"].replace("x < 2", "x < 3"));
    await page.getByRole("button", { name: "Check", exact: true }).click();
    await expectState(page).toBe("State 5 of 5");
    await nextFrame(page);
    await expectText(page, ".files [aria-pressed=true]").toBe("models.steps");
    await page.keyboard.press("ArrowLeft");
    await expectText(page, ".files [aria-pressed=true]").toBe("steps.steps");
  });
});
