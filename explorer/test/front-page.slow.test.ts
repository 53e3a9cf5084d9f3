import { describe, expect, it } from "vitest";
import {
  axeViolations,
  chromium,
  closeDialog,
  expectState,
  expectText,
  expectVerdict,
  openBrowser,
  poll,
  resize,
} from "./open-browser.js";

describe.skipIf(chromium === undefined)("the front page", () => {
  const opened = openBrowser("/front/path/");

  it("leads to the picture of each algorithm, on to its correct code, and back", async () => {
    const page = await opened.open("", { reducedMotion: "reduce", viewport: { width: 1280, height: 720 } });
    for (const [hasText, steps, sentence, meaning, code] of [
      ["Dijkstra’s mutex", 11, "P(2) takes the turn", "At most one process", "exit:"],
      ["The bakery", 13, "P(1) draws number 1", "At most one process", "exit:"],
      ["Lamport clocks", 2, "P(1) sends to P(2)", "A cause has an earlier time than its effect.”", "IR2 (b)"],
      ["Byzantine generals", 4, "Zoe hears from Michael", "obeys a loyal commander", "action Hear"],
    ] as const) {
      const card = page.locator(".card", { hasText });
      expect(await card.locator(".open").textContent()).toBe(`See it fail in ${steps} steps`);
      await card.click();
      await expectText(page, ".space-time:visible").toContain(sentence);
      await expectState(page).toBe(`State ${steps} of ${steps}`);
      await expectText(page, ".headline").toContain(meaning);
      expect(await page.locator(".source-pane").isVisible()).toBe(true);
      const diagram = page.locator(".space-time:visible");
      await poll(() => diagram.evaluate((element) => element.scrollHeight - element.clientHeight)).toBe(0);
      expect(await page.getByRole("link", { name: "Everystep" }).getAttribute("href")).toBe("index.html");
      await page.locator("a.correct").click();
      await expectVerdict(page).toMatch(/^Holds/);
      const line = page.locator(".cm-line", { hasText: code });
      await poll(async () => {
        const top = (await line.boundingBox())?.y ?? 0;
        return top > 100 && top < 700;
      }).toBe(true);
      await page.goBack();
      await expectVerdict(page).toMatch(/^Fails/);
      await page.goBack();
      // The explorer saves its entry as it unloads, which ends `goBack` early.
      await page.waitForURL(opened.address);
    }
  });

  it("has a picture on each card, with its arrows and the words of its fault", async () => {
    const page = await opened.open("");
    for (const [hasText, arrows, words] of [
      ["Dijkstra’s mutex", 2, /trying.*in critical section.*in critical section/s],
      ["The bakery", 3, /number 1.*too early.*in critical section.*number 1.*in critical section/s],
      ["Lamport clocks", 1, /clock 7.*clock 4.*time 8.*clock 8.*clock 8/s],
      ["Byzantine generals", 4, /traitor.*attack.*retreat.*lie.*no majority/s],
    ] as const) {
      const picture = page.locator(".card", { hasText }).getByRole("img");
      expect((await picture.textContent())?.replace(/\s/g, " ")).toMatch(words);
      expect(await picture.locator(".arrow").count(), hasText).toBe(arrows);
    }
  });

  it("is small, accessible in both themes, and still for a user who prefers less motion", async () => {
    const page = await opened.open("", { reducedMotion: "reduce" });
    const bytes = await page.evaluate("performance.getEntries().reduce((sum, e) => sum + (e.decodedBodySize ?? 0), 0)");
    expect(bytes).toBeGreaterThan(20_000);
    expect(bytes).toBeLessThan(300_000);
    expect(page.workers()).toEqual([]);
    await expectText(page, ".player button").toBe("Play");
    await expectText(page, ".past .fault-node").toContain("retreats");
    expect(await axeViolations(page)).toEqual([]);
    await page.getByRole("button", { name: "Light or dark" }).click();
    expect(await page.locator("html").getAttribute("data-theme")).toBe("dark");
    await resize(page, 390, 844);
    expect(await axeViolations(page)).toEqual([]);
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(390);
  });

  it("plays the counterexample until it is paused", async () => {
    const page = await opened.openInNewProfile("");
    await page.clock.install({ time: 0 });
    await page.clock.pauseAt(3_600_000);
    await page.reload();
    const after = async (milliseconds: number) => {
      await page.clock.runFor(50);
      await page.clock.fastForward(milliseconds);
      return [await page.locator(".past .event").count(), await page.locator("li[aria-current]").textContent()];
    };
    expect(await after(3000)).toEqual([1, "Romanos orders his lieutenants to attack"]);
    const lie = [3, "Michael is ordered to attack, but lies: “he said retreat”"];
    expect(await after(4400)).toEqual(lie);
    await page.getByRole("button", { name: "Pause" }).click();
    expect(await after(3000)).toEqual(lie);
  });

  it("forwards a link with a model, without an entry in the history", async () => {
    const page = await opened.open("#specs/byzantine.steps?model=four");
    await expectVerdict(page).toMatch(/^Holds/);
    await poll(() => page.locator("#model").inputValue()).toBe("four");
    await page.goBack();
    await page.waitForURL("about:blank");
  });

  it("leads from a broken spec of the library to the correct algorithm", async () => {
    const page = await opened.open("#specs/broken/dijkstra_no_question.steps");
    await expectVerdict(page).toMatch(/^Fails/);
    expect(await page.locator("a.correct").getAttribute("href")).toBe("#examples/dijkstra.steps?model=paper");
  });

  it("opens the menu of specs and a new spec, and the explorer links back", async () => {
    const page = await opened.open("");
    await page.getByRole("link", { name: "Open your files" }).click();
    await poll(async () => (await page.locator(".specs .file").allTextContents()).slice(0, 5).join(" ")).toBe(
      "dijkstra bakery clocks byzantine last_letter",
    );
    await closeDialog(page);
    await expectVerdict(page).toBe("Fails: NoLostUpdate.");
    await page.getByRole("button", { name: "Menu", exact: true }).click();
    const about = page.getByRole("link", { name: "Read about this spec" });
    expect(await about.getAttribute("href")).toMatch(/^manual\/tutorial\/01-[\w-]+\.html$/);
    await page.getByRole("link", { name: "Everystep" }).click();
    await page.getByRole("link", { name: "New spec" }).click();
    await expectText(page, ".cm-content:visible").toContain("spec New");
  });
});
