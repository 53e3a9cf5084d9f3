import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import {
  axeViolations,
  chromium,
  expectState,
  linkTo,
  nextFrame,
  openBrowser,
  poll,
  resize,
  showDetails,
  showTab,
} from "./open-browser.js";

const list = `spec List
var next: 1..3 -> (1..3)? = [n in 1..3: none]
var links: 0..2 = 0
var notes: set of {node: 1..3, isNew: bool} = {}
show status says "<b>{links}</b> links"
action Link {
  when links < 2
  links := links + 1
  next[links] := links + 1
  notes := {{node: links, isNew: true}}
}
invariant Short: links < 2
`;

describe.skipIf(chromium === undefined)("the state in the explorer", () => {
  const opened = openBrowser("/");

  async function open(options = {}): Promise<Page> {
    const page = await opened.open(linkTo(list), options);
    await expectState(page).toBe("State 2 of 2");
    await showDetails(page);
    await page.locator('.values[aria-busy="false"] svg').waitFor();
    await nextFrame(page);
    return page;
  }

  it("marks the changes, and keeps its cells in place", async () => {
    const page = await open();
    const values = page.locator(".values");
    expect(await values.locator(".shows").textContent()).toContain("status: <b>2</b> links");
    expect(await values.locator("td.changed").getAttribute("title")).toBe("was none");
    expect(await values.locator("tr.added, tr.removed").allTextContents()).toEqual([
      "1 (removed)true",
      "2 (added)true",
    ]);
    expect(await values.getByRole("img").getAttribute("aria-label")).toBe("Graph of next: 1 to 2, 2 to 3");
    const cells = values.getByRole("table", { name: "next" }).locator("td");
    const places = () => cells.evaluateAll((all) => all.map((cell) => cell.getBoundingClientRect().toJSON()));
    const before = await places();
    await page.keyboard.press("ArrowLeft");
    await expectState(page).toBe("State 1 of 2");
    expect(await places()).toEqual(before);
    expect(await axeViolations(page)).toEqual([]);
  });

  it("keeps variables folded and hidden while stepping, also on a dark phone", async () => {
    const page = await open({ colorScheme: "dark" });
    const values = page.locator(".values");
    await values.getByText("Choose variables").click();
    expect(await axeViolations(page)).toEqual([]);
    await showTab(page, "Steps");
    await resize(page, 390, 844);
    await values.getByRole("button", { name: "notes" }).click();
    await values.getByRole("checkbox", { name: "links" }).uncheck();
    await values.getByRole("checkbox", { name: "next as a graph" }).uncheck();
    await page.getByRole("button", { name: "Back" }).click();
    await expectState(page).toBe("State 1 of 2");
    await poll(() => values.locator(".fold").evaluateAll((all) => all.map((each) => each.ariaLabel))).toEqual([
      "status",
      "next",
      "notes",
    ]);
    expect(await values.getByRole("table").count()).toBe(1);
    expect(await values.locator("summary").textContent()).toBe("Choose variables (1 hidden)");
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(390);
  });
});
