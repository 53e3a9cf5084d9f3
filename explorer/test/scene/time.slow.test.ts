import { describe, expect, it } from "vitest";
import {
  axeViolations,
  chromium,
  expectState,
  expectText,
  linkTo,
  openBrowser,
  poll,
  showTab,
} from "../open-browser.js";

const TIMER = `spec Timer
var next: time = now + 5
var heard: bool = false
channel bell of bool, delay 2
process Ringer within 3 { ring: when now >= next  send true to bell }
process Sleeper { hear: receive _ from bell  heard := true }
invariant Quiet: not heard`;

describe.skipIf(chromium === undefined)("a timed spec in the explorer", () => {
  const opened = openBrowser("/");

  it("merges the ticks of a trace, and lets time pass in one click", async () => {
    const page = await opened.open(linkTo(TIMER));
    const button = (name: string | RegExp) => page.getByRole("button", { name }).first();
    const expectRows = () => poll(() => page.locator(".trace .number").allTextContents());
    const expectScene = () => poll(() => page.locator(".scene svg").getAttribute("aria-label"));
    await expectText(page, ".verdict.bad .headline").toContain("Fails: Quiet.");
    await showTab(page, "Steps");
    await expectRows().toEqual(["0", "1–5", "6", "7"]);
    await expectText(page, ".trace").toContain("5 ticks pass");

    await button(/initial state/i).click();
    await page.locator(".next").getByRole("button", { name: "Let time pass" }).click();
    await expectState(page).toContain("State 5");

    await showTab(page, "Scene");
    await button("Try to break it").click();
    await expectScene().toMatch(/^State 0/);
    const pass = page.locator(".game-bar").getByRole("button", { name: "Let time pass" });
    await pass.click();
    await expectScene().toMatch(/^State 1–5: 5 ticks pass/);
    expect(await axeViolations(page)).toEqual([]);
    // Ringer is due after three more ticks.
    await pass.click();
    await expectScene().toMatch(/^State 1–8: 8 ticks pass/);
    await expectText(page, ".game-bar > p").toContain("Time cannot pass: a step of Ringer is due.");
    expect(await pass.getAttribute("aria-disabled")).toBe("true");
    await button("Take back").click();
    await expectScene().toMatch(/^State 1–5: 5 ticks pass/);
  });
});
