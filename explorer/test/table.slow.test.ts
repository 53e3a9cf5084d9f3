import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import {
  axeViolations,
  chromium,
  expectState,
  expectText,
  linkTo,
  openBrowser,
  poll,
  recordTexts,
  showTab,
} from "./open-browser.js";

const orders = `spec Orders
type General = Zoe | John
var told: General -> bool = [g in General: false]
var n: 0..1 = 0
var heard: 1..4 -> 0..4 = [k in 1..4: 0]
var still: bool = true
action Tell(g in General) says "<b>{g}</b> is told" {
  when not told[g]
  told[g] := true
  if n == 0 { for k in 1..4 { pick o in {k} { heard[k] := o } } }
  n := 1
}
fair action Forget(g in {Zoe}) { when told[John] and told[g] and n == 1  n := 0 }
done when true
property Busy: always (told[Zoe] and told[John] => eventually not still)`;

const headings = (page: Page) => poll(() => page.locator(".trace-table thead tr:first-child th").allTextContents());

describe.skipIf(chromium === undefined)("the trace as a table", () => {
  const opened = openBrowser("/table/");
  const open = async (text: string): Promise<Page> => {
    const page = await opened.open(linkTo(text), { permissions: ["clipboard-read", "clipboard-write"] });
    await expectState(page).toMatch(/ of /);
    await page.keyboard.press("a");
    return page;
  };

  it("names a message by its ends, and colours each step by its participant", async () => {
    const page = await open(`spec Votes
type Kind = Ask | Vote
var msgs: set of {mtype: Kind, mterm: 0..1, msource: 1..2, mdest: 1..2} = {}
var won: 1..2 -> bool = [s in 1..2: false]
action Stand(s in 1..2, term in {1}) { when s == 2  msgs := {{mtype: Ask, mterm: term, msource: s, mdest: 1}} }
action HandleAsk(m in msgs) { when m.mtype == Ask  msgs := {{mtype: Vote, mterm: 1, msource: 1, mdest: 2}} }
action Count(m in msgs) { when m.mtype == Vote  won[m.mdest] := true }
invariant Open: not won[2]`);
    const rows = page.locator(".trace-table tbody tr:nth-child(n + 2)");
    const colours = (all: Element[]) => all.map((each) => each.classList[0]);
    await poll(() => rows.locator(".message").allTextContents()).toEqual(["(2 → 1)", "(1 → 2: Vote)"]);
    expect(await rows.evaluateAll(colours)).toEqual(["actor-2", "actor-1", "actor-2"]);
    const next = page.locator(".next .group li");
    expect(await next.evaluateAll(colours)).toEqual(["actor-2", "actor-2"]);
    expect(await next.last().textContent()).toContain("Count(1 → 2: Vote, term 1)");
    await page.getByRole("button", { name: "Steps", exact: true }).click();
    await page.locator(".trace li").first().waitFor();
    expect(await page.locator(".next .blocked").getAttribute("open")).toBeNull();
  });

  it("has columns that the user chooses, and exports them", async () => {
    const page = await open(orders);
    await headings(page).toEqual(["Step", "told×", "n×", "heard×"]);
    const rows = page.locator(".trace-table tbody tr");
    expect(await rows.last().textContent()).toContain("stays here for ever ✗ Busy fails");
    expect(await rows.nth(2).locator(".changed").allTextContents()).toEqual(["true"]);
    await rows.nth(1).locator("td").last().click();
    await expectState(page).toBe("State 1 of 3");

    await page.getByRole("button", { name: "Remove the column heard" }).click();
    await page.getByRole("button", { name: "Columns" }).click();
    await page.locator(".trace-table").getByLabel("told[John]").uncheck();
    await page.locator(".trace-table").getByLabel("still", { exact: true }).check();
    expect(await axeViolations(page)).toEqual([]);
    await page.keyboard.press("Escape");
    for (const expression of ["0 - n", "m"]) {
      await page.getByLabel("Expression for a new column").fill(expression);
      await page.keyboard.press("Enter");
    }
    await expectText(page, ".trace-table [role=alert]").toContain("m:");
    await headings(page).toEqual(["Step", "0 - n×", "told×", "n×", "still×"]);

    await page.getByRole("button", { name: "Export" }).click();
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: "Download CSV" }).click();
    const lines = readFileSync(await (await download).path(), "utf8").split("\n");
    expect(lines[0]).toBe("\ufeffstate,step,says,0 - n,told[Zoe],n,still,note");
    expect(lines[2]).toContain("<b>Zoe</b> is told,-1,true,1,true,");
    const confirmations = await recordTexts(page.locator(".trace-table [role=status]"));
    await page.getByRole("button", { name: "Copy Markdown" }).click();
    await poll(confirmations).toContain("Markdown copied");
    expect(await page.evaluate("navigator.clipboard.readText()")).toContain("| \\<b>Zoe\\</b> is told");
  });

  it("is also a list, with sentences first, a colour for each participant, and all changes", async () => {
    const page = await opened.open(linkTo(orders));
    await expectState(page).toMatch(/ of /);
    await showTab(page, "Steps");
    const items = page.locator(".trace li");
    await poll(() => items.last().textContent()).toBe("↺ stays here for ever");
    expect(await items.nth(1).textContent()).toBe(
      "1 <b>Zoe</b> is told Tell(Zoe) told[Zoe]: false → true; n: 0 → 1; " +
        "heard[1]: 0 → 1; heard[2]: 0 → 2; heard[3]: 0 → 3; heard[4]: 0 → 4",
    );
    const [zoe, john, again] = await Promise.all([1, 2, 3].map((at) => items.nth(at).getAttribute("class")));
    expect([zoe === again, zoe === john]).toEqual([true, false]);
    await items.nth(1).click();
    await poll(() => items.nth(1).textContent()).toContain("with o = 1 then 2 then 3 then 4");
  });

  it("draws a long trace around the current state, up to the step that fails", async () => {
    const page = await open("spec Climb var n: 0..1000 = 0 action Up { n := n + 1 }");
    const rows = page.locator(".trace-table tbody tr");
    await poll(() => rows.last().textContent()).toBe("✗ Up ✗ error in Up");
    expect(await page.locator(".trace li").last().textContent()).toBe("✗ Up error in Up reads n = 1000");
    expect(await rows.count()).toBeLessThan(600);
    await page.keyboard.press("Home");
    await expectText(page, ".trace-table .selected").toBe("0 initial state0");
    expect(await rows.last().textContent()).toMatch(/later$/);
    await page.keyboard.press("s");
    await page.locator(".trace").getByRole("button", { name: "860 later" }).click();
    await expectState(page).toBe("State 141 of 1000");
  });
});
