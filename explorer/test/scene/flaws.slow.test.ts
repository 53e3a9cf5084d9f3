import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { chromium, expectState, openBrowser, waitForVerdict } from "../open-browser.js";
import { allLinks } from "../verdicts/links.js";
import { type Flaw, measureView, PROJECTOR } from "./first-view.js";

const linksOf = (path: string): readonly string[] => [
  ...new Set(allLinks().flatMap(({ page, target }) => (page === path ? target : []))),
];
const COURSE = linksOf("docs/algorithms/arc.md");
const FRONT = linksOf("explorer/index.html").filter((target) => /^examples\/(?!.*proof)/.test(target));

const describeFlaw = ({ kind, text }: Flaw): string => `${kind}: ${text}`;

/** Steps through a scene, and returns the flaws of each state. */
async function flawsOfSteps(page: Page): Promise<readonly string[]> {
  if ((await page.locator(".scene").count()) === 0) return [];
  const last = Number((await page.locator("#state-title").innerText()).match(/of (\d+)/)?.[1] ?? 0);
  const found: string[] = [];
  for (let state = 0; last > 0 && state <= last; state += 1) {
    await page.keyboard.press(state === 0 ? "Home" : "ArrowRight");
    await page.locator(`.scene [aria-label^="State ${state}:"]`).waitFor();
    found.push(...(await measureView(page)).flaws.map((flaw) => `state ${state}, ${describeFlaw(flaw)}`));
  }
  return found;
}

describe.skipIf(chromium === undefined)("on a projector", () => {
  const opened = openBrowser("/", "picture");

  async function open(target: string): Promise<Page> {
    const page = await opened.open(`#${target}`, PROJECTOR);
    // A game and a proof open without the verdict of a check.
    if (/[?&]play/.test(target)) await page.locator(".game-bar .goal").waitFor();
    else if (!/[?&]proof/.test(target)) await waitForVerdict(page);
    // A verdict appears before its trace or run.
    if (COURSE.includes(target) && !/[?&](play|proof|graph)/.test(target)) {
      await expectState(page).not.toMatch(/^State 0\b/);
      // During a long check, the scene shows an example. It stays until the trace is drawn.
      const [state] = (await page.locator("#state-title").innerText()).match(/State \d+/) ?? [];
      if (target.includes("&scene")) await page.locator(`.scene [aria-label^="${state}:"]`).waitFor();
    }
    return page;
  }

  const others = [...FRONT, "examples/02-ferry.steps?graph", "examples/06-boat.steps"];
  it.each([...new Set([...COURSE, ...others])])("%s", async (target) => {
    const page = await open(target);
    const { flaws, controls, wordsAround } = await measureView(page);
    if (/^examples\/(?!.*proof)/.test(target)) {
      expect.soft(controls).toBeLessThanOrEqual(12);
      expect.soft(wordsAround).toBeLessThanOrEqual(120);
    }
    if (COURSE.includes(target) || target.includes("&play"))
      return expect([...flaws.map(describeFlaw), ...(await flawsOfSteps(page))]).toEqual([]);
    // A graph is shown whole, and has buttons to zoom.
    const fixed = flaws.filter(({ isInPicture }) => !isInPicture || !target.endsWith("graph"));
    expect(fixed.filter(({ kind }) => kind === "small")).toEqual([]);
  });

  it("the course has its links", () => expect(COURSE.length).toBeGreaterThanOrEqual(29));

  it("the measure sees each kind of flaw", async () => {
    const page = await open("examples/byzantine.steps?model=three&scene");
    expect((await measureView(page)).flaws).toEqual([]);
    const text = (words: string, x = 400, y = 300, size = 16) =>
      `<text x="${x}" y="${y}" font-size="${size}">${words}</text>`;
    const arrow = (y: number) => `<g class="road"><path d="M300 ${y}L700 ${y}"/></g>`;
    const letter = (words: string, x: number) => `<g class="letter">${text(words, x)}</g>`;
    const planted = [
      [text("tiny", 400, 300, 13), "small: tiny"],
      [text("over the edge", 900), "cut: over the edge"],
      [text("and so …"), "cut: and so …"],
      [text("below", 400, 900), "away: below"],
      [text("one") + text("other", 405, 303), "overlap: one | other"],
      [arrow(292) + arrow(298) + letter("Ask", 400), "shared: Ask lies on 2 arrows"],
      [arrow(295) + letter("Ask", 400) + letter("Vote", 500), "shared: one arrow has Ask and Vote"],
      [text("Answer is not enabled"), "guard: Answer is not enabled"],
    ] as const;
    for (const [markup, flaw] of planted) {
      await page.locator(".scene .picture > svg").evaluate((svg, inner) => {
        svg.innerHTML = inner;
      }, markup);
      expect((await measureView(page)).flaws.map(describeFlaw)).toEqual([flaw]);
    }
  });
});
