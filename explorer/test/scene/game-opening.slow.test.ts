import { deflateRawSync } from "node:zlib";
import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import {
  axeViolations,
  chromium,
  copyLink,
  expectState,
  expectText,
  expectVerdict,
  openBrowser,
  poll,
  visit,
} from "../open-browser.js";
import { allLinks } from "../verdicts/links.js";

const PROJECTOR = { viewport: { width: 960, height: 540 } };
const THREE = "#examples/byzantine.steps?model=three&play";
const CAP = "#examples/cap.steps?model=waits&play";
/** The goal and one line of buttons. */
const MAX_BAR_PX = 72;

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name, exact: true });
const expectFrame = (page: Page, state: number) =>
  poll(() => page.locator(".scene svg").getAttribute("aria-label")).toMatch(new RegExp(`^State ${state}:`));
const linkToGame = (text: string) => {
  const snapshot = { spec: { file: "game.steps", text }, tab: "Scene", isPlaying: true };
  return `#1.${deflateRawSync(JSON.stringify(snapshot)).toString("base64url")}`;
};

async function move(page: Page, state: number, ...names: readonly (string | RegExp)[]): Promise<void> {
  for (const name of names) await button(page, name).click();
  await expectFrame(page, state);
}

async function breakCap(page: Page): Promise<void> {
  await move(page, 1, /^Steps of Constantinople/);
  await move(page, 2, /the road is cut|^Cut the road/);
  await expectText(page, ".game-bar.won > p").toMatch(/^★ You win! You broke Available/);
}

/** Opens a link in a page that records all that it ever shows. Returns a function that reads the record. */
async function visitRecorded(page: Page, address: string): Promise<() => Promise<string>> {
  await page.addInitScript(`window.seen = new Set();
    new MutationObserver(() => seen.add(document.body?.innerText)).observe(document, {
      childList: true, characterData: true, subtree: true,
    });`);
  await visit(page, address);
  return () => page.evaluate("[...seen].join()");
}

/** Returns the texts of the picture that lie under a badge. */
function coveredTexts(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const badges = [...document.querySelectorAll(".target.card span")].map((each) => each.getBoundingClientRect());
    const isCovered = (text: Element): boolean => {
      const { left, right, top, bottom } = text.getBoundingClientRect();
      return badges.some((own) => own.left < right && left < own.right && own.top < bottom - 1 && top + 1 < own.bottom);
    };
    return [...document.querySelectorAll(".scene svg text")].filter(isCovered).map((each) => each.textContent ?? "");
  });
}

describe.skipIf(chromium === undefined)("a link to a game", () => {
  const opened = openBrowser("/games/", "picture");
  const games = allLinks().filter(({ page, target }) => page === "explorer/index.html" && target.endsWith("&play"));

  it("is on the front page for each of its fourteen games", () => {
    expect(new Set(games.map(({ target }) => target)).size).toBe(14);
  });

  it.each([...new Set(games.map(({ target }) => target))])("has a goal, and never its answer: %s", async (target) => {
    const page = await opened.newPage(PROJECTOR);
    const seen = await visitRecorded(page, `${opened.address}explorer.html#${target}`);
    await expectText(page, ".goal").toContain("Your goal: break");
    await page.locator(".playing .target").first().waitFor();
    await expectState(page).toBe("State 0");
    expect(await page.locator(".choices").count()).toBe(0);
    expect((await page.locator(".game-bar").boundingBox())?.height).toBeLessThanOrEqual(MAX_BAR_PX);
    await poll(() => coveredTexts(page)).toEqual([]);
    expect(await seen()).not.toMatch(/Fails|Holds:|violated|State [1-9]|new\.steps/);
    await button(page, "Show the answer").click();
    await expectVerdict(page).toMatch(target.includes("paper") ? /^Holds/ : /^Fails/);
    await expectState(page).toMatch(/^State [1-9]/);
  });

  it.each([
    ["seven_generals.steps?model=one_round", "traitors: {0, 1}"],
    ["faulty_bus.steps?model=split", "signal: weak"],
  ])("opens on a start that can be won: %s", async (link, start) => {
    const page = await opened.open(`#examples/${link}&play`, PROJECTOR);
    await expectText(page, ".game-bar").toContain(start);
  });

  it("breaks the three generals in seven clicks, reviews the moves, and leads to the four", async () => {
    const page = await opened.open(THREE, PROJECTOR);
    // The goal takes a line above the button.
    await expectText(page, ".game-bar .goal").toContain("Obedience");
    const chooser = button(page, /^Choose traitor/);
    // With Romanos, the first traitor, the game cannot be won.
    await poll(() => chooser.textContent()).toContain("Michael");
    await chooser.click();
    await expectText(page, ".choices [aria-current=true]").toContain("Michael");
    const [own, list] = [await chooser.boundingBox(), await page.locator(".choices").boundingBox()];
    expect(list?.y).toBeGreaterThan((own?.y ?? Infinity) + (own?.height ?? 0));
    await move(page, 1, "Michael", /^Steps of Romanos · loyal/);
    await expectText(page, ".target.marked").toBe("lie? ▾");
    await poll(() => coveredTexts(page)).toEqual([]);
    expect(await page.locator(".target.card:not(.marked)").allTextContents()).toEqual([""]);
    await move(page, 2, "Deliver attack from Romanos to Michael", /lies: “he said retreat”/);
    await move(page, 3, "Deliver attack from Romanos to Zoe");
    await move(page, 4, "Deliver retreat from Michael to Zoe");
    await expectText(page, ".game-bar.won > p").toContain("★ You win! You broke Obedience with move 4");
    await button(page, /^Your moves/).click();
    expect(await page.locator(".game-bar").textContent()).not.toMatch(/✗|Skip ahead/);
    expect(await axeViolations(page)).toEqual([]);
    await move(page, 2, /^2\. Michael is ordered to attack, but lies/);
    await move(page, 4, /^Your moves/, /^4\. Zoe hears from Michael/);
    await page.getByRole("link", { name: "See the algorithm work with four generals" }).click();
    await expectVerdict(page).toMatch(/^Holds/);
    await expectText(page, ".headline").toContain("Obedience: “Every loyal lieutenant obeys a loyal commander.”");
    await page.goBack();
    await expectText(page, ".game-bar.won > p").toContain("You broke Obedience");
  });

  it("breaks CAP in two clicks, and leads to the model that holds, and back", async () => {
    const page = await opened.open(CAP, PROJECTOR);
    await breakCap(page);
    await button(page, /^See the model connected/).click();
    await expectVerdict(page).toMatch(/^Holds/);
    await page.goBack();
    await expectText(page, ".game-bar.won > p").toContain("You broke Available");
  });

  it("stays a game after a reload, in a copied link, and in another model", async () => {
    const page = await opened.open(CAP, PROJECTOR);
    await expectFrame(page, 0);
    await page.reload();
    await expectText(page, ".goal").toContain("Available");
    await move(page, 1, /^Steps of Constantinople/);
    await page.reload();
    await expectFrame(page, 1);
    const other = await opened.open(await copyLink(page), PROJECTOR);
    await expectText(other, ".goal").toContain("Available");
    await expectFrame(other, 1);
    await page.getByLabel("Model").selectOption("answers");
    await expectText(page, ".goal").toContain("Consistent");
    await expectState(page).toBe("State 0");
  });

  it("has its goal and its win while the verdict is hidden", async () => {
    const page = await opened.open("#examples/cap.steps?model=waits", PROJECTOR);
    await expectVerdict(page).toMatch(/^Fails/);
    await page.keyboard.press("v");
    await expectState(page).toBe("State 0");
    await button(page, "Try to break it").click();
    await expectText(page, ".goal").toContain("A write is eventually answered.");
    await breakCap(page);
    await button(page, "End game").click();
    await expectVerdict(page).toBe("The verdict is hidden");
    await button(page, "Try to break it").click();
    await expectFrame(page, 0);
    await page.keyboard.press("v");
    await expectVerdict(page).toMatch(/^Fails/);
  });

  it.each([
    ["errors", "spec A\nvar x: 0..1 = y", /unknown|error/i],
    ["no initial state", "spec A\nvar x: 0..1 in {}\naction Up { x := 1 }", /initial state/],
    ["no scene", "spec A\nvar x: 0..1 = 0\naction Up { x := 1 }\ninvariant Low: x == 0", /Fails: Low/],
  ])("shows the result of a spec with %s", async (_, text, result) => {
    const page = await opened.open(linkToGame(text), PROJECTOR);
    await expectText(page, ".result").toMatch(result);
  });

  it("to a run never shows an empty spec", async () => {
    const page = await opened.newPage(PROJECTOR);
    const seen = await visitRecorded(page, `${opened.address}explorer.html#examples/byzantine.steps?run=outvoted`);
    await expectState(page).toBe("State 10 of 10");
    expect(await seen()).not.toContain("new.steps");
  });
});
