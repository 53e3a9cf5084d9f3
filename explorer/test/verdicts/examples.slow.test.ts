import { describe, expect, it } from "vitest";
import { specsIn } from "../../../test/support/models.js";
import { chromium, expectText, expectVerdict, openBrowser, showTab, waitForVerdict } from "../open-browser.js";

describe.skipIf(chromium === undefined)("the buttons on an example", () => {
  const opened = openBrowser("/");

  it.each(["bakery", "dijkstra"])("lead from Prove on %s to the model with whole steps", async (name) => {
    const page = await opened.open(`#examples/${name}.steps`);
    await waitForVerdict(page);
    await page.getByRole("button", { name: "Prove", exact: true }).click();
    await expectText(page, ".proof .verdict").toContain("The model whole assumes that each step is atomic.");
    expect(await page.getByLabel("Model").inputValue()).toBe("paper");
    await page.getByRole("button", { name: "Prove the model whole" }).click();
    await page.getByRole("button", { name: "Find a proof", disabled: false }).click();
    await expectVerdict(page).toMatch(/^Proved/);
    expect(await page.getByLabel("Model").inputValue()).toBe("whole");
  });

  it.each(specsIn("examples"))("show no error for %s", async (path) => {
    const page = await opened.open(`#${path}`, { viewport: { width: 1280, height: 720 } });
    await waitForVerdict(page);
    const errors = page.locator(".errors, [role=alert]:not(:empty), .proof .verdict.warn .diagnostics");
    for (const tab of await page.getByRole("navigation", { name: "Views" }).getByRole("button").all()) {
      await tab.click();
      expect(await errors.allTextContents()).toEqual([]);
    }
    await showTab(page, "Proof");
    await page.locator(".proof table").or(page.locator(".proof .verdict:not(.running)")).first().waitFor();
    expect(await errors.allTextContents()).toEqual([]);
    await showTab(page, "State graph");
    await page.locator(".state-graph svg").first().waitFor();
  });
});
