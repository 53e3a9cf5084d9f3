import type { Locator, Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { textOf } from "../../test/support/models.js";
import {
  chromium,
  expectState,
  expectText,
  expectVerdict,
  focusEditor,
  openBrowser,
  poll,
  showTab,
} from "./open-browser.js";

const viewport = { width: 1280, height: 720 };
const saga = textOf("specs/saga.steps").replace(/\/\/\/ The refund overtakes.*/s, "");

const placesOf = (controls: Locator) =>
  controls.evaluateAll((all) => all.map((each) => JSON.stringify(each.getBoundingClientRect())));

async function writeAndCheck(page: Page, text: string): Promise<void> {
  await focusEditor(page);
  await page.keyboard.press("Control+a");
  await page.keyboard.press("Backspace");
  await page.keyboard.insertText(text);
  await page.getByRole("button", { name: "Check", exact: true }).click();
}

/** Returns the lines of the last step that are in sight. */
function markedLines(page: Page): Promise<string> {
  return page.locator(".cm-scroller").evaluate((editor) => {
    const frame = editor.getBoundingClientRect();
    const inSight = [...editor.querySelectorAll(".taken")].filter((line) => {
      const { top, bottom } = line.getBoundingClientRect();
      return frame.top <= top && bottom <= frame.bottom;
    });
    return inSight.map((line) => line.textContent).join("\n");
  });
}

describe.skipIf(chromium === undefined)("the layout", () => {
  const opened = openBrowser("/layout/");

  it("leads from an error over a failure to `holds` in one view, and moves no button", async () => {
    const page = await opened.open("explorer.html", { viewport });
    await expectState(page).toBe("State 4 of 4");
    // The menus of specs and of models share one place, and the second comes and goes with the models. So does the scene.
    const controls = page
      .locator(":is(header, .view-tools) :is(a, button):not(.menu)")
      .filter({ visible: true, hasNotText: "Scene" });
    const places = await placesOf(controls);
    expect(places).toHaveLength(19);

    await writeAndCheck(page, saga.replace("tries += 1", "tires += 1"));
    await expectText(page, ".result").toContain("tires");
    expect(await placesOf(controls)).toEqual(places);

    await writeAndCheck(page, saga);
    await expectText(page, ".space-time .row.failure").toContain("NoChargeIfCancelled");
    await poll(() => markedLines(page)).toContain("serve: receive");
    await page.locator(".space-time .row").nth(1).click();
    await poll(() => markedLines(page)).toContain("status[o] := running");
    await page.keyboard.press("ArrowDown");
    await poll(() => markedLines(page)).toContain("tries += 1");
    expect(await placesOf(controls)).toEqual(places);

    await focusEditor(page);
    await page.keyboard.press("Control+Home");
    await page.keyboard.insertText("// Two more\n// lines.\n");
    await page.locator(".stale").waitFor();
    await page.locator(".space-time .row").nth(1).click();
    await poll(() => markedLines(page)).toContain("status[o] := running");
    const firstMarked = page.locator(".cm-line.taken").first();
    const firstText = await firstMarked.textContent();
    await firstMarked.click({ position: { x: 2, y: 5 } });
    await page.keyboard.insertText("// Never ran.\n");
    await expectText(page, ".cm-content").toContain("Never ran.");
    expect(await firstMarked.textContent()).toBe(firstText);

    await writeAndCheck(page, saga.replace("Tombstones = false", "Tombstones = true"));
    await expectVerdict(page).toMatch(/^Holds/);
    await expectText(page, ".tabs [aria-pressed=true]").toBe("Space-time");
    for (const tab of ["Steps", "Table", "Two runs", "Proof"]) {
      await showTab(page, tab);
      expect(await placesOf(controls)).toEqual(places);
    }
  });

  it("leads from the spec to the diagram of a failure on a phone", async () => {
    const page = await opened.open("#new", { viewport: { width: 390, height: 844 } });
    await writeAndCheck(page, textOf("examples/01-counter.steps"));
    await page.locator(".space-time .row.failure").waitFor();
    await showTab(page, "Spec");
    await poll(() => markedLines(page)).toContain("counter :=");
  });

  it("has the same header on the front page, in the manual and in the explorer", async () => {
    const page = await opened.open("index.html", { viewport });
    const parts = page.locator("header, header :is(.brand, nav > *, .theme)");
    const places = await placesOf(parts);
    expect(places).toHaveLength(7);
    for (const name of ["Manual", "Explorer"]) {
      await page.getByRole("navigation", { name: "Site" }).getByRole("link", { name }).click();
      await expectText(page, "header [aria-current]").toBe(name);
      await poll(() => placesOf(parts)).toEqual(places);
    }
  });
});
