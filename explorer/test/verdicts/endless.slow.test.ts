import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import {
  chromium,
  expectText,
  expectVerdict,
  focusEditor,
  linkTo,
  openBrowser,
  showDetails,
  showTab,
  waitForOutcome,
} from "../open-browser.js";

const SHOP = `spec Shop
var drawn: int = 0
var served: int = 0
action Draw { when drawn < served + 2  drawn += 1 }
action Serve { when served < drawn  served += 1 }
invariant InTurn: served <= drawn`;

const COUNTERS = `spec Counters
var count: 1..8 -> int = [_: 0]
action Add(i in 1..8) { count[i] += 1 }`;

describe.skipIf(chromium === undefined)("an endless spec in the page", () => {
  const opened = openBrowser("/");

  /** Only a check that the user starts has no time limit. */
  async function check(text: string): Promise<Page> {
    const page = await opened.open(linkTo("spec Empty"));
    await focusEditor(page);
    await page.keyboard.press("Control+a");
    await page.keyboard.insertText(text);
    await page.keyboard.press("Control+Enter");
    return page;
  }

  it("holds, has real numbers in its states, and gets a renumbered graph", async () => {
    const page = await check(SHOP);
    await expectVerdict(page).toBe("Holds however large drawn and served grow.");
    await page.locator(".example").waitFor();
    await showDetails(page);
    await page.fill("#condition", "served == 40");
    await page.press("#condition", "Enter");
    await expectText(page, ".values").toMatch(/drawn.*40/);
    await page.fill("#condition", "served < 0");
    await page.press("#condition", "Enter");
    await expectText(page, ".find-state .answer").toContain("Not found among the nearest");
    await showTab(page, "State graph");
    await expectText(page, ".state-graph").toContain("drawn and served are renumbered");
  });

  it("names what grows once, during the search and after it", async () => {
    const page = await check(`${COUNTERS}\ninvariant Natural: count[1] * count[2] >= 0`);
    const result = page.locator(".result");
    await expectText(page, ".verdict.running").toContain("count keeps growing, so the search has no end");
    expect((await result.textContent())?.match(/count keeps growing/g)).toHaveLength(1);
    await page.getByRole("button", { name: "Cancel" }).click();
    await expectText(page, ".verdict.warn").toContain("Line 4 prevents renumbering");
    expect((await result.textContent())?.match(/keeps growing|Still growing/g)).toHaveLength(1);
  });

  it("shows a failing random run after Cancel", async () => {
    // A search that is proved to be endless would end by itself.
    const finite = COUNTERS.replace(/(count\[\w\]) \+= 1/, "$1 := ($1 + 1) mod (2000 * 2000)");
    const page = await check(`${finite}\ninvariant Small: count[1] * count[2] < 900`);
    await expectText(page, ".verdict.running").toMatch(/Found a violation of Small\..*Cancel shows this one\./);
    await page.getByRole("button", { name: "Cancel" }).click();
    await waitForOutcome(page);
    await expectText(page, ".space-time .row.failure").toContain("Small");
  });
});
