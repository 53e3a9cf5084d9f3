import type { Page } from "playwright-core";
import { nextFrame, poll } from "../open-browser.js";

export const PROJECTOR = { viewport: { width: 960, height: 540 } };
const PICTURE = ".scene .picture, .space-time, .state-graph .picture";

export interface Flaw {
  /**
   * `small`: under 14 pixels. `cut`: partly out of sight, or ending in `…`. `away`: a text of the picture is out of
   * sight. `overlap`: text on text. `shared`: a message lies on two arrows, or an arrow has two. `guard`: a refused
   * step is explained by its formula.
   */
  readonly kind: "small" | "cut" | "away" | "overlap" | "shared" | "guard";
  readonly text: string;
  readonly isInPicture?: boolean;
}

/** Waits until the picture is there, and the page has stopped changing. */
export async function settle(page: Page): Promise<void> {
  await page.locator(".tab-panel :is(svg text, table)").first().waitFor({ state: "attached" });
  let before = "";
  await poll(async () => {
    await nextFrame(page);
    const [old, now] = [before, await page.evaluate(markupAtRest)];
    before = now;
    return now !== "" && now === old;
  }).toBe(true);
}

function markupAtRest(): string {
  for (const each of document.getAnimations()) if (each.effect?.getTiming().iterations === 1) each.finish();
  return document.querySelector(".verdict.running, .loading, [aria-busy=true]") ? "" : document.body.innerHTML;
}

/** Returns the flaws of what is in sight, and counts its words, and the controls outside the picture. */
export async function measureView(page: Page) {
  await settle(page);
  const { flaws, ...counts } = await page.evaluate(measureTexts, PICTURE);
  return { flaws: [...flaws, ...(await page.evaluate(findSharedArrows))], ...counts };
}

/** Runs in the page. */
function measureTexts(picture: string) {
  type Rect = Pick<DOMRect, "left" | "right" | "top" | "bottom">;
  const meet = (one: Rect, other: Rect): Rect => ({
    left: Math.max(one.left, other.left),
    right: Math.min(one.right, other.right),
    top: Math.max(one.top, other.top),
    bottom: Math.min(one.bottom, other.bottom),
  });
  const widthOf = ({ left, right }: Rect): number => Math.max(0, right - left);
  const heightOf = ({ top, bottom }: Rect): number => Math.max(0, bottom - top);
  const areaOf = (all: readonly Rect[]): number => all.reduce((sum, each) => sum + widthOf(each) * heightOf(each), 0);
  const windowOf = (element: Element): Rect => {
    let box: Rect = { left: 0, top: 0, right: innerWidth, bottom: innerHeight };
    for (let up: Element | null = element; up; up = up.parentElement)
      if (up instanceof HTMLElement && getComputedStyle(up).overflow !== "visible")
        box = meet(box, up.getBoundingClientRect());
    // The column heads of a space-time diagram stay in place, and hide the rows below them.
    for (const head of element.closest(".space-time")?.querySelectorAll("*") ?? []) {
      if (getComputedStyle(head).position !== "sticky" || head.contains(element)) continue;
      const { top, bottom } = head.getBoundingClientRect();
      box = meet(box, top <= box.top + 2 ? { ...box, top: bottom } : { ...box, bottom: top });
    }
    return box;
  };

  const flaws: Flaw[] = [];
  const lines: { readonly text: string; readonly boxes: readonly Rect[]; readonly isInPicture: boolean }[] = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const [element, text] = [node.parentElement, node.textContent?.trim()];
    if (!text || !element || element.closest(".hidden, title, option, style, script")) continue;
    if (!element.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue;
    const range = document.createRange();
    range.selectNodeContents(node);
    const whole = [...range.getClientRects()].filter(({ width }) => width > 1);
    if (whole[0] === undefined) continue;
    const frame = windowOf(element);
    const boxes = whole.map((box) => meet(box, frame));
    const [share, isInPicture] = [areaOf(boxes) / areaOf(whole), element.closest(picture) !== null];
    if (share < 0.05) {
      if (isInPicture && /\p{L}/u.test(text)) flaws.push({ kind: "away", text });
      continue;
    }
    // The top bar is not part of the lesson.
    const isLesson = !element.closest("header") && whole[0].top > 44;
    const scale = element instanceof SVGGraphicsElement ? (element.getScreenCTM()?.a ?? 1) : 1;
    if (Number.parseFloat(getComputedStyle(element).fontSize) * scale < 13.95)
      flaws.push({ kind: "small", text, isInPicture });
    if (isLesson && (share < 0.9 || (isInPicture && text.endsWith("…")))) flaws.push({ kind: "cut", text });
    if (isLesson && /is not enabled|cannot go on|it needs/.test(text)) flaws.push({ kind: "guard", text });
    lines.push({ text, boxes, isInPicture });
  }

  // A line box is higher than its letters, so a third of it may overlap.
  const covers = (one: Rect, other: Rect): boolean =>
    widthOf(meet(one, other)) > 3 && heightOf(meet(one, other)) > Math.min(heightOf(one), heightOf(other)) / 3;
  for (const [at, one] of lines.entries())
    for (const other of lines.slice(at + 1))
      if (one.boxes.some((box) => other.boxes.some((each) => covers(box, each))))
        flaws.push({ kind: "overlap", text: `${one.text} | ${other.text}` });

  const countWords = (all: typeof lines): number =>
    all.flatMap(({ text }) => text.split(/\s+/)).filter((word) => /\p{L}/u.test(word)).length;
  const controls = [...document.querySelectorAll("a[href], button, input, select, summary")].filter((each) => {
    const box = meet(each.getBoundingClientRect(), windowOf(each));
    const isInSight = each.checkVisibility({ visibilityProperty: true }) && widthOf(box) > 2 && heightOf(box) > 0;
    return isInSight && !each.closest(picture);
  });
  const wordsAround = countWords(lines.filter(({ isInPicture }) => !isInPicture));
  return { flaws, allWords: countWords(lines), wordsAround, controls: controls.length };
}

/** Runs in the page. */
function findSharedArrows(): Flaw[] {
  const roads = [...document.querySelectorAll<SVGPathElement>(".scene .road > path:first-child")].map((path) => {
    const [length, toScreen] = [path.getTotalLength(), path.getScreenCTM() ?? undefined];
    return Array.from({ length: 61 }, (_, at) => path.getPointAtLength((length * at) / 60).matrixTransform(toScreen));
  });
  const letters = [...document.querySelectorAll(".scene .letter")].map((letter) => {
    const { left, right, top, bottom } = letter.getBoundingClientRect();
    const isInside = ({ x, y }: DOMPoint): boolean => x > left + 2 && x < right - 2 && y > top + 2 && y < bottom - 2;
    return { text: letter.textContent, on: roads.filter((points) => points.some(isInside)) };
  });
  const loads = roads.map((road) => letters.filter(({ on }) => on.length === 1 && on[0] === road));
  return [
    ...letters.flatMap(({ text, on }) => (on.length > 1 ? `${text} lies on ${on.length} arrows` : [])),
    ...loads.flatMap((own) => (own.length > 1 ? `one arrow has ${own.map(({ text }) => text).join(" and ")}` : [])),
  ].map((text) => ({ kind: "shared", text }));
}
