import { describe, expect, it } from "vitest";
import { textOf } from "../../../test/support/models.js";
import {
  axeViolations,
  chromium,
  expectText,
  expectVerdict,
  focusEditor,
  linkTo,
  openBrowser,
  poll,
  showDetails,
} from "../open-browser.js";

const viewport = { width: 1366, height: 650 };

describe.skipIf(chromium === undefined)("the page of a right algorithm", () => {
  const opened = openBrowser("/");

  it("names an omitted claim once, and gives its room to a wide diagram", async () => {
    const page = await opened.open("#specs/byzantine.steps?model=four", { viewport });
    await poll(() => page.locator(".wide-form .arrow").count()).toBe(9);
    await poll(async () => (await page.locator(".space-time").boundingBox())?.height).toBeGreaterThan(380);
    expect((await page.locator(".result").textContent())?.match(/InDoubt/g)).toHaveLength(1);
    expect(await page.locator(".result button").allTextContents()).toEqual(["Try to break it"]);
    await page.locator(".space-time .row").nth(1).click();
    await page.locator(".next .step").first().waitFor();
  });

  it("links to the finished proof", async () => {
    const page = await opened.open("#examples/byzantine.steps", { viewport });
    await page.locator(".space-time").waitFor();
    expect(await axeViolations(page)).toEqual([]);
    await page.getByRole("link", { name: "Why is it true?" }).click();
    await expectVerdict(page).toMatch(/^Proved for every N/);
  });

  it("follows a failure with the run of the repair", async () => {
    const page = await opened.open("#examples/byzantine.steps?model=three", { viewport });
    await page.locator(".space-time .row.failure").waitFor();
    await page.locator("a.correct").click();
    await expectText(page, ".run-caption .caption").toContain("Michael lies to Zoe");
    await expectText(page, ".space-time .columns").toMatch(/Michael\s*traitor/);
  });

  it("shows a random run from the initial state that is chosen", async () => {
    const text = textOf("examples/byzantine.steps")
      .replace(/^run .*/ms, "")
      .replace(/(\n\/\/\/.*)+\n$/, "");
    const page = await opened.open(linkTo(text), { viewport });
    await page.locator(".example").waitFor();
    await expectText(page, ".space-time .columns").toMatch(/Romanos\s*traitor/);
    await page.getByRole("combobox", { name: "Initial state" }).selectOption({ index: 7 });
    await expectText(page, ".space-time .columns").toMatch(/John\s*traitor/);
  });

  it("returns to the default check with another model", async () => {
    const page = await opened.open("#specs/clocks.steps?model=without_rank", { viewport });
    await showDetails(page);
    await page.getByRole("button", { name: "Check all claims" }).click();
    await page.getByRole("button", { name: "Return to the default check" }).waitFor();
    await page.getByLabel("Model").selectOption("two");
    await expectVerdict(page).toMatch(/^Holds/);
  });

  it("shows a clock that jumps in its example run", async () => {
    const page = await opened.open("#examples/clocks.steps", { viewport });
    // These clocks begin at 4, so two ticks alone reach 6.
    await expectText(page, ".space-time").toMatch(/P\([23]\) receives at time ([7-9]|1\d)/);
  });

  it("does not give a failed claim as its own reason", async () => {
    const page = await opened.open("#specs/dijkstra.steps", { viewport });
    await page.locator(".space-time .row.failure").waitFor();
    expect(await page.locator(".why").count()).toBe(0);
  });

  it("lets the user type over a selection within its security policy", async () => {
    const page = await opened.open(linkTo("spec Old\nvar x: bool = true"));
    await focusEditor(page);
    for (const typed of ["new", "("]) {
      await page.keyboard.press("Control+a");
      await page.keyboard.type(typed);
    }
    await expectText(page, ".cm-content").toBe("(new)");
  });
});
