import { deflateRawSync } from "node:zlib";
import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { ALGORITHMS } from "../../algorithms.js";
import {
  axeViolations,
  chooseFromMenu,
  chromium,
  expectText,
  expectVerdict,
  focusEditor,
  nextFrame,
  openBrowser,
  poll,
} from "../open-browser.js";

const PROJECTOR = { viewport: { width: 960, height: 540 } };

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
const expectEditor = (page: Page) => poll(() => page.locator(".source-pane").isVisible());
const expectRows = (page: Page) => poll(() => page.locator(".proof-grid tbody tr:not(.hidden)").count());

function calmLinkTo(text: string): string {
  const snapshot = { spec: { file: "a.steps", text }, tab: "Proof", isCalm: true };
  return `#1.${deflateRawSync(JSON.stringify(snapshot)).toString("base64url")}`;
}

/** Returns the texts of the proof that are under 14 pixels, and its parts that hide some of their content. */
async function flawsOf(page: Page): Promise<readonly string[]> {
  await poll(() => page.locator(".verdict.running, [aria-busy=true]").count()).toBe(0);
  await nextFrame(page);
  return page.locator(".proof, .proof *").evaluateAll((all) =>
    all.flatMap((element) => {
      // Texts for screen readers are one pixel wide.
      const isSpoken = element.getBoundingClientRect().width <= 1;
      if (!element.checkVisibility() || isSpoken || element.closest(".hidden, .ruler")) return [];
      const { fontSize, overflow } = getComputedStyle(element);
      const hasText = [...element.childNodes].some((node) => node instanceof Text && node.data.trim() !== "");
      const excess = Math.max(element.scrollHeight - element.clientHeight, element.scrollWidth - element.clientWidth);
      const isCut = (overflow !== "visible" && excess > 1) || element.getBoundingClientRect().bottom > innerHeight + 1;
      const isSmall = hasText && Number.parseFloat(fontSize) < 14;
      return isCut || isSmall ? `${isCut ? "cut" : "small"}: ${element.textContent}` : [];
    }),
  );
}

describe.skipIf(chromium === undefined)("the calm view of a proof", () => {
  const opened = openBrowser("/", "picture");

  it.each(ALGORITHMS)("fits a projector: $title", async ({ proof }) => {
    const page = await opened.open(`#${proof}`, PROJECTOR);
    await expectVerdict(page).toMatch(/^Proved/);
    await expectEditor(page).toBe(false);
    expect(await flawsOf(page)).toEqual([]);
  });

  it("leads from the front page to the sentences of the bakery, to a gap, and to the editor", async () => {
    const page = await opened.open("", PROJECTOR);
    await page.locator('a[href*="bakery_invariant"]', { hasText: "The proof" }).click();
    await expectVerdict(page).toMatch(/^Proved for every N/);
    await expectText(page, ".proof-grid").toMatch(/Doorway +A process in the doorway says so\./);
    await expectText(page, ".proof-grid").not.toContain("forall");
    await expectText(page, ".proof-detail").toBe("Not proved: the absence of deadlock.");

    await page.getByRole("checkbox", { name: "Use Doorway" }).click();
    await expectVerdict(page).toMatch(/^True .* but not inductive$/);
    await expectText(page, ".calm-foot").toContain("↛ The step can break the row");
    await expectRows(page).toBe(6);
    expect(await flawsOf(page)).toEqual([]);

    await press(page, "Show what goes wrong");
    await expectText(page, ".breaking-step .after").toContain("Latecomer is false");
    await expectRows(page).toBe(1);
    expect(await flawsOf(page)).toEqual([]);
    expect(await axeViolations(page)).toEqual([]);
    await press(page, "Show the whole table");
    await expectRows(page).toBe(6);

    await press(page, "Put Doorway back");
    await expectVerdict(page).toMatch(/^Proved/);
    await press(page, "Editor and tabs");
    await focusEditor(page);
    await expectText(page, ".proof-grid").toContain("forall");
    await chooseFromMenu(page, "Only the picture");
    await expectEditor(page).toBe(false);
    await expectText(page, ".proof-grid").toContain("says so");
  });

  it("shows a real violation, and lets the arrow keys reach a folded row", async () => {
    const page = await opened.open("#examples/01-counter.steps?proof", PROJECTOR);
    await expectVerdict(page).toBe("False: the algorithm violates NoLostUpdate");
    await expectText(page, ".calm-foot").toContain("✗ The row becomes false in a real run.");
    await press(page, "NoLostUpdate, write: violated");
    await expectText(page, ".violation").toContain("clerk 2 writes 1");
    expect(await flawsOf(page)).toEqual([]);
    await page.keyboard.press("ArrowDown");
    await poll(() => page.locator(":focus").getAttribute("aria-label")).toMatch(/^no errors, write/);
    await expectText(page, ".proof-grid tbody tr:not(.hidden)").toContain("no errors");
    await page.keyboard.press("ArrowLeft");
    await expectRows(page).toBe(2);
  });

  it("has the whole formula of an invariant without a sentence", async () => {
    const formula = Array.from({ length: 30 }, (_, at) => `x != ${at + 2}`).join(" and ");
    const text = `spec A\nvar x: 0..1 = 0\naction Flip { x := 1 - x }\ninvariant Low: ${formula}\n`;
    const page = await opened.open(calmLinkTo(text), PROJECTOR);
    await expectVerdict(page).toMatch(/^Proved/);
    await expectEditor(page).toBe(false);
    await expectText(page, ".proof-grid").toContain(formula);
    expect(await flawsOf(page)).toEqual([]);
  });

  it("gives way to the field for a lemma if there is nothing to prove", async () => {
    const page = await opened.open(calmLinkTo("spec A\nvar x: 0..1 = 0\naction Flip { x := 1 - x }\n"), PROJECTOR);
    await expectVerdict(page).toBe("No invariant to prove");
    await page.locator("#lemma").waitFor();
  });
});

describe.skipIf(chromium === undefined)("the calm view of a diagram", () => {
  const opened = openBrowser("/", "picture");

  it("has all steps of a loop in sight, and its reasons beside the editor", async () => {
    const page = await opened.open("#specs/election.steps?model=collisions", PROJECTOR);
    await expectText(page, ".space-time").toContain("Settles is violated");
    expect(await page.locator(".space-time .row").count()).toBe(7);
    await poll(() => page.locator(".space-time").evaluate((frame) => frame.scrollHeight - frame.clientHeight)).toBe(0);
    await press(page, "Editor and tabs");
    await poll(() => page.locator(".space-time .row svg").last().textContent()).toContain("iteration");
  });

  it("names the values of each state of a graph", async () => {
    const page = await opened.open("#examples/01-counter.steps?graph", PROJECTOR);
    const lines = () => page.locator('[data-node="0"] text').allTextContents();
    await poll(lines).toEqual(["counter = 0\n", "1 at read\n", "2 at read\n", "seen = 0, 0\n"]);
  });
});
