import type { Page } from "playwright-core";
import { nextFrame, poll } from "../open-browser.js";

export const PROJECTOR = { viewport: { width: 960, height: 540 } };
const PICTURE = ".scene .picture, .space-time, .state-graph .picture";

/** Waits for the picture, and measures what is in sight. */
export async function measureView(page: Page) {
  await page.locator(".verdict:not(.running), .game-bar .goal").first().waitFor();
  await page.locator(".tab-panel svg").first().waitFor();
  await poll(() => page.locator(".loading, [aria-busy=true]").count()).toBe(0);
  await nextFrame(page);
  return page.evaluate((picture) => {
    const isInSight = (element: Element): boolean => {
      const { top, bottom, width } = element.getBoundingClientRect();
      const panel = element.closest(".space-time, .result")?.getBoundingClientRect() ?? { top: 0, bottom: innerHeight };
      return (
        element.checkVisibility({ visibilityProperty: true }) && width > 2 && bottom > panel.top && top < panel.bottom
      );
    };
    const texts = [...document.body.querySelectorAll("*")].filter(isInSight).flatMap((element) => {
      const own = [...element.childNodes].flatMap((node) => (node instanceof Text ? node.data : [])).join(" ");
      const words = own.split(/\s+/).filter((word) => /\p{L}/u.test(word));
      const scale = element instanceof SVGGraphicsElement ? (element.getScreenCTM()?.a ?? 1) : 1;
      const pixels = Number.parseFloat(getComputedStyle(element).fontSize) * scale;
      return words.map((word) => ({ word, pixels, isInPicture: element.closest(picture) !== null }));
    });
    const controls = [...document.querySelectorAll("a[href], button, input, select, summary")];
    return { controls: controls.filter((each) => isInSight(each) && !each.closest(picture)).length, texts };
  }, PICTURE);
}
