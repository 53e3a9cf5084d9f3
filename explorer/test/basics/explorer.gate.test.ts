import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import {
  chromium,
  closeDialog,
  copyLink,
  expectState,
  expectVerdict,
  focusEditor,
  linkTo,
  openBrowser,
  poll,
  showDetails,
  waitForOutcome,
} from "../open-browser.js";
import { broken } from "./specs.js";

/** 10^8 states. */
const large = `spec Large
type Digit = 0..9
var digits: 1..8 -> Digit = [i in 1..8: 0]
action Set(i in 1..8, to in Digit) { digits[i] := to }
invariant Small: forall i in 1..8: digits[i] < 10
`;

const markup = `<img src=x onerror="window.hurt=1"><script>window.hurt=1</script>`;
/** Markup in every place where a spec can have free text. */
const hostile = `/// ${markup}
spec Hostile
type Kind = A | B
var kind: Kind = A
/// ${markup}
action Turn says "${markup.replaceAll('"', "'")} {kind}" { when kind == A  kind := B }
invariant Same: kind == A // ${markup}
show Text says "${markup.replaceAll('"', "'")}"
`;

if (chromium === undefined) console.log("The tests of the explorer are skipped: there is no Chromium on the PATH.");

describe.skipIf(chromium === undefined)("the explorer", () => {
  const opened = openBrowser("/any/path/");
  const { open } = opened;

  /** Types a spec in place of the one that is open. */
  async function write(page: Page, text: string): Promise<void> {
    await focusEditor(page);
    await page.keyboard.press("Control+a");
    // Chromium itself tries to style text that replaces a selection, which the content security policy forbids.
    await page.keyboard.press("Backspace");
    await page.keyboard.insertText(text);
  }

  async function writeAndCheck(page: Page, text: string): Promise<void> {
    await write(page, text);
    await page.keyboard.press("Control+Enter");
    await page.keyboard.press("Escape");
  }

  it("opens at the failure of its first spec", async () => {
    const page = await open();
    await expectVerdict(page).toBe("Fails: NoLostUpdate.");
    await expectState(page).toBe("State 4 of 4");
    await showDetails(page);
    expect(await page.locator(".claims .violated").textContent()).toContain("counter == 2false");
  });

  it("shows a mistake at its place, and corrects it", async () => {
    const page = await open();
    await write(page, broken.replace("inside + 1", "insde + 1"));
    const mistake = page.locator(".cm-lintRange-error");
    await poll(() => mistake.textContent()).toBe("insde");
    await mistake.hover();
    await page.locator(".cm-diagnosticAction").first().click();
    await poll(() => mistake.count()).toBe(0);
    expect(await page.locator(".cm-content").textContent()).toContain("inside := inside + 1");
  });

  it("stays in the editor at a failure, walks back and takes another branch", async () => {
    const page = await open("#examples/04-peterson.steps");
    await expectVerdict(page).toContain("Holds");
    await writeAndCheck(page, broken);
    await expectVerdict(page).toBe("Fails: Alone.");
    await expectState(page).toBe("State 2 of 2");
    expect(await page.locator(".editor").isVisible()).toBe(true);
    expect(await page.locator(".trace li").allTextContents()).toEqual([
      "0 Initial state",
      "1 1 enters P(1) enter → leave inside: 0 → 1",
      "2 2 enters P(2) enter → leave ✗ Alone inside: 1 → 2",
    ]);
    await page.getByRole("button", { name: "Back", exact: true }).click();
    await expectState(page).toBe("State 1 of 2");
    await page.getByRole("button", { name: "Next steps" }).click();
    await page.getByRole("button", { name: "1 leaves" }).click();
    await expectState(page).toBe("State 2 of 2");
    expect(await page.locator(".trace li").last().textContent()).toBe("2 1 leaves P(1) leave → done inside: 1 → 0");
    expect(await page.locator(".claims .violated").count()).toBe(0);
  });

  it("opens a link at the same place in another browser", async () => {
    const page = await open(linkTo(broken));
    await expectState(page).toBe("State 2 of 2");
    await page.keyboard.press("ArrowLeft");
    await expectState(page).toBe("State 1 of 2");
    const link = await copyLink(page);
    const other = await open(link);
    await expectState(other).toBe("State 1 of 2");
    await expectVerdict(other).toBe("Fails: Alone.");
    await waitForOutcome(other);
    await expectState(other).toBe("State 1 of 2");
  });

  it("cancels a search of 10^8 states, and answers meanwhile", async () => {
    const page = await open();
    await writeAndCheck(page, large);
    const basis = page.locator(".verdict .basis");
    await poll(() => basis.textContent()).toMatch(/[\d,]+ states, depth \d+/);
    await page.keyboard.press("?");
    expect(await page.getByRole("dialog", { name: "Keys" }).waitFor()).toBeUndefined();
    await closeDialog(page);
    await page.getByRole("button", { name: "Cancel" }).click();
    await expectVerdict(page).toContain("Incomplete: interrupted");
  });

  it("shows markup in a spec as text", async () => {
    const page = await open(linkTo(hostile));
    await expectVerdict(page).toBe("Fails: Same.");
    await poll(() => page.locator(".trace li").last().textContent()).toContain("<img src=x");
    // The editor puts empty images around a folded sentence.
    expect(await page.locator("img:not(.cm-widgetBuffer), body script").count()).toBe(0);
    expect(await page.evaluate("window.hurt")).toBeUndefined();
  });
});
