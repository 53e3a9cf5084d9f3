import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import {
  axeViolations,
  chooseFromMenu,
  chromium,
  closeDialog,
  copyLink,
  expectState,
  expectText,
  expectVerdict,
  focusEditor,
  openBrowser,
  poll,
  visit,
  waitForOutcome,
} from "./open-browser.js";

describe.skipIf(chromium === undefined)("two runs in the explorer", () => {
  const opened = openBrowser("/");

  it("keeps a walk after an edit, and replays a counterexample on another model", async () => {
    const page = await opened.open("#examples/04-peterson.steps");
    await expectState(page).toBe("State 0");
    for (const key of ["1", "1", "2", "ArrowLeft"]) await page.keyboard.press(key);
    await expectState(page).toBe("State 2 of 3");
    await focusEditor(page);
    await page.keyboard.press("Control+End");
    await page.keyboard.insertText("\n// a comment");
    await page.keyboard.press("Control+Enter");
    await page.getByRole("button", { name: "Two runs" }).click();
    await expectText(page, ".conclusion").toBe("All steps replay.");
    await expectState(page).toBe("State 2 of 3");
    await page.getByRole("button", { name: "Steps", exact: true }).click();
    expect(await page.locator(".replay-offer").count()).toBe(0);

    await page.selectOption("#model", "swapped");
    await expectState(page).toBe("State 8 of 8");
    await page.selectOption("#model", "right");
    await expectText(page, ".replay-offer p").toContain("model swapped: Step 6, P(1): wait → cs, is blocked.");
    await expectState(page).toBe("State 5 of 5");
    expect(await axeViolations(page)).toEqual([]);
    await page.getByRole("button", { name: "Side by side" }).click();
    await expectText(page, ".side-by-side .stop").toContain("flag[1 - i] is true, turn == i is false");
    expect(await axeViolations(page)).toEqual([]);

    await page.selectOption("#model", "swapped");
    await expectText(page, ".conclusion").toContain("MutualExclusion is still violated");
    await waitForOutcome(page);
    await chooseFromMenu(page, "Hide verdict");
    await expectState(page).toBe("State 0");
    expect(await page.locator(".conclusion, .side-by-side").count()).toBe(0);
  });

  it("lists the run of a spec without models, and replays it with another constant", async () => {
    const page = await opened.open("#examples/04-peterson.steps");
    await expectState(page).toBe("State 0");
    await focusEditor(page);
    await page.keyboard.press("Control+a");
    await page.keyboard.press("Delete");
    await page.keyboard.insertText(`spec Count
const Top = 2
var n: int = 0
action Up says "counts {n}" { when n < Top  n += 1 }
done when true
invariant Small: n < 2`);
    await page.keyboard.press("Control+Enter");
    await expectState(page).toBe("State 2 of 2");
    await page.getByRole("button", { name: "Two runs" }).click();
    await poll(() => page.locator(".side-by-side .what").allTextContents()).toEqual(["counts 1", "counts 2"]);
    await page.getByRole("button", { name: "Details" }).click();
    await page.locator(".avoidability").waitFor();
    await page.locator(".constants summary").click();
    await page.getByLabel("Top =").fill("1");
    await page.keyboard.press("Enter");
    await expectText(page, ".conclusion").toContain("is blocked");
    await poll(() => page.locator("#model, .avoidability").count()).toBe(0);
  });

  it("finds the run that Zoe cannot tell from the counterexample, and opens it", async () => {
    const page = await opened.open("#specs/byzantine.steps", { viewport: { width: 1280, height: 720 } });
    await expectState(page).toBe("State 4 of 4");
    const name = "What Zoe cannot tell apart";
    const rows = page.locator(".two-diagrams .row");
    await page.getByRole("button", { name }).click();
    await poll(() => rows.count()).toBe(10);
    const box = await page.locator(".two-diagrams svg").boundingBox();
    expect(box && [box.width > 1200, box.x + box.width <= 1280, box.y + box.height <= 720]).toEqual([true, true, true]);
    const dialog = page.getByRole("dialog", { name });
    const [saved] = await Promise.all([page.waitForEvent("download"), dialog.getByText("Save as SVG").click()]);
    expect(readFileSync(await saved.path(), "utf8")).toContain(`<title>${name}</title>`);
    const link = await copyLink(page, dialog);
    await visit(page, `${opened.address}explorer.html#examples/01-counter.steps`);
    await expectVerdict(page).toBe("Fails: NoLostUpdate.");
    await waitForOutcome(page);
    expect(await dialog.count()).toBe(0);
    await visit(page, opened.address + link);
    await waitForOutcome(page);
    await poll(() => rows.count()).toBe(10);
    await closeDialog(page);

    await page.keyboard.press("c");
    await page.getByRole("button", { name: "Same view" }).click();
    const view = page.getByLabel("View", { exact: true });
    await page.getByLabel("Ends with").fill("Romanos in Traitors");
    await view.fill("herd[Zoe]");
    await view.press("Enter");
    await expectText(page, ".two-runs .error").toContain("did you mean heard?");
    await view.fill("heard[Zoe]");
    await view.press("Enter");
    await expectText(page, ".conclusion").toContain("knows that it is false");
    await page.getByLabel("In model").selectOption("three_false_commander");
    await view.press("Enter");
    await expectText(page, ".conclusion").toContain("Found");
    const cells = await page.locator(".side-by-side tr.seen:not(.band)").last().locator("td").allTextContents();
    expect(cells).toEqual([expect.stringContaining("Zoe hears from Michael"), cells[0]]);
    await page.getByRole("button", { name: "As space-time diagrams" }).click();
    await poll(() => rows.count()).toBe(10);
    expect(await axeViolations(page)).toEqual([]);
    await closeDialog(page);

    await page.getByRole("button", { name: "Step through" }).click();
    await poll(() => page.locator("#model").inputValue()).toBe("three_false_commander");
    await poll(() => page.locator(".side-by-side th").last().getByText("Step through").count()).toBe(0);
    await expectState(page).toBe("State 4 of 4");
  });
});
