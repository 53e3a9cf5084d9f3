import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { axeViolations, chromium, expectState, expectText, linkTo, openBrowser, poll, resize } from "./open-browser.js";

describe.skipIf(chromium === undefined)("the diagrams of the explorer", () => {
  const opened = openBrowser("/");

  async function open(spec: string, diagram: string): Promise<Page> {
    const page = await opened.open(spec);
    await page.locator("#state-title").waitFor();
    await page.getByRole("button", { name: diagram }).click();
    return page;
  }

  it("mark what is before, after and concurrent with a step", async () => {
    const page = await open("#specs/request_queue.steps", "Space-time");
    await page.getByRole("button", { name: /Unheard/ }).click();
    await expectState(page).toBe("State 8 of 8");
    await page.locator(".causal .example").waitFor({ state: "detached" });
    const rows = page.locator(".space-time .row");
    await poll(() => rows.count()).toBe(9);
    expect(await page.locator(".arrow text").first().textContent()).toBe("Ask at 1");
    expect(await page.locator(".space-time .relation").count()).toBe(0);
    await page.getByRole("listbox", { name: "Steps of the diagram" }).focus();
    for (let row = 8; row > 5; row--) await page.keyboard.press("ArrowUp");
    const relations = page.locator(".space-time .relation");
    await poll(() => relations.allTextContents()).toEqual([
      "before",
      "before",
      "concurrent",
      "before",
      "after",
      "after",
      "after",
    ]);
    expect(await page.locator(".space-time [role=status]").textContent()).toContain("concurrent: 3");
    await page.keyboard.press("ArrowUp");
    await page.keyboard.press("Enter");
    await expectState(page).toBe("State 4 of 8");
    expect(await axeViolations(page)).toEqual([]);
  });

  it("show an example run of a model that holds, until one is taken", async () => {
    const page = await open("#specs/clocks.steps", "Space-time");
    await expectText(page, ".causal .example").toMatch(/^One random run/);
    await poll(() => page.locator(".space-time .row").count()).toBe(7);
    expect(await page.locator(".arrow text").count()).toBeGreaterThan(1);
    await expectState(page).toBe("State 0");
    await page.locator(".space-time .row").nth(2).click();
    await expectState(page).toBe("State 2 of 6");
    await poll(() => page.locator(".causal .example").count()).toBe(0);
  });

  it("show where an infinite behaviour returns, play it, and keep its words in a small window", async () => {
    const page = await open("#specs/dijkstra.steps", "Space-time");
    const rows = page.locator(".space-time .row");
    await resize(page, 1440, 1200);
    await poll(() => rows.count()).toBe(16);
    expect(await rows.last().textContent()).toContain("↺ 1P(2) comes back");
    expect(await page.locator(".trace li").last().textContent()).toContain("back to state 1, for ever");
    await page.getByRole("button", { name: "Forward" }).click();
    await expectState(page).toBe("State 1 of 14");
    await page.getByRole("button", { name: "Play" }).click();
    await page.getByRole("button", { name: "Pause" }).click();
    await poll(() => rows.last().getAttribute("aria-current")).toBe("step");
    await poll(async () => (await rows.count()) - (await page.locator(".space-time .event").count())).toBe(1);
    await page.keyboard.press("End");
    await expectState(page).toBe("State 14 of 14");
    await resize(page, 240, 700);
    await expectText(page, ".narrow-form .row.failure > svg").toMatch(/StarvationFree ?is ?violated/);
    expect([await rows.count(), await page.locator(".space-time .loop").count()]).toEqual([16, 1]);
  });

  it("stop drawing a graph of 10^8 states", async () => {
    const text = `spec Large
type Digit = 0..9
var digits: 1..8 -> Digit = [i in 1..8: 0]
action Set(i in 1..8, to in Digit) { digits[i] := to }
invariant Small: digits[1] < 10
`;
    const page = await open(linkTo(text), "State graph");
    await page.getByLabel("Expressions of the projection").fill("digits[1]");
    await page.keyboard.press("Enter");
    const graph = page.locator(".state-graph");
    await graph.getByRole("button", { name: "Cancel" }).click();
    await poll(() => graph.getByRole("status").textContent()).toContain("Cancelled");
    await page.getByLabel("Expressions of the projection").fill("digits[1] == digits[1]");
    await page.keyboard.press("Enter");
    await poll(() => graph.getByRole("status").textContent()).toContain("Drawing");
  });

  it("draw all states, and go to one by a shortest path", async () => {
    const page = await open("#examples/04-peterson.steps", "State graph");
    const nodes = page.locator(".state-graph .node");
    await poll(() => nodes.count()).toBe(62);
    await nodes.filter({ hasText: "P(0), P(1) at wait" }).first().click();
    await expectState(page).toBe("State 6 of 6");
    await poll(() => page.locator(".state-graph .edge.taken").count()).toBe(6);
    await expectText(page, ".node[aria-current] text").toBe("6");
    expect(await axeViolations(page)).toEqual([]);
  });

  it("group states by expressions, and say what is wrong with one", async () => {
    const page = await open("#examples/04-peterson.steps", "State graph");
    const field = page.getByLabel("Expressions of the projection");
    await field.fill("{i in Proc: P(i) at cs}; turn");
    await page.keyboard.press("Enter");
    const nodes = page.locator(".state-graph .node");
    await poll(() => nodes.count()).toBe(6);
    await nodes.filter({ hasText: "{1}" }).first().focus();
    await page.keyboard.press("Enter");
    await expectText(page, ".current").toContain("1cs was wait");
    await field.fill("turm");
    await page.keyboard.press("Enter");
    await poll(() => page.locator(".state-graph [role=alert]").textContent()).toContain("turm");
  });
});
