import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { chromium, expectText, linkTo, openBrowser, poll, resize, showTab } from "../open-browser.js";
import { button, expectStanding, expectWords, move } from "./game-moves.js";

const ORDER = `spec Order
type Msg = Data(n: 1..2)
channel wire of Msg
process Sender {
  one: send Data(1) to wire
  two: send Data(2) to wire
}
process Receiver {
  var last: 0..2 = 0
  get: receive Data(n) from wire
       assert n > last
       last := n
       goto get
}
done when true`;

const BANK = `spec Bank
var balance: int = 10
process Atm(i in 1..2) {
  look: when balance >= 7
  take: balance := balance - 7
  verify: assert balance >= 0
}
done when true`;

describe.skipIf(chromium === undefined)("the step whose assertion fails", () => {
  const opened = openBrowser("/");

  it("is the last picture of a counterexample and of a game", async () => {
    const page = await opened.open(linkTo(ORDER));
    await showTab(page, "Scene");
    const failing = /^Step 4 fails: .*Data 1 from Sender to Receiver, received.*an assertion fails/;
    await expectWords(page).toMatch(failing);
    const expectMarked = () => poll(() => page.locator(".executed").allTextContents());
    await expectMarked().toEqual(["assert n > last"]);
    await button(page, "The step before").click();
    await expectWords(page).toMatch(/^State 3: /);
    await expectMarked().toContain("last := n");
    expect(await page.locator(".scene .fault").count()).toBe(0);
    await page.keyboard.press("ArrowLeft");
    await expectWords(page).toMatch(/^State 2: /);
    await page.keyboard.press("ArrowRight");
    await expectWords(page).toMatch(failing);

    await button(page, "Try to break it").press("Enter");
    await poll(() => page.locator(".playing .picture:focus").count()).toBe(1);
    await move(page, 1, /^Steps of Sender/);
    await move(page, 2, /^Steps of Sender/);
    await move(page, 3, /^Deliver Data 2/);
    await move(page, 4, /^Deliver Data 1/);
    await expectWords(page).toMatch(failing);
    await expectMarked().toEqual(["assert n > last"]);
  });

  it("has the caption of the red card, and Enter stays with its process until then", async () => {
    const page = await opened.open(linkTo(BANK));
    await showTab(page, "Scene");
    const expectFocus = () => poll(() => page.evaluate("document.activeElement.ariaLabel"));
    await button(page, "Try to break it").click();
    await move(page, 1, /^Steps of Atm\(1\)/);
    await button(page, /^Steps of Atm\(2\)/).press("Enter");
    await expectFocus().toMatch(/^Steps of Atm\(2\).*take/);
    await page.keyboard.press("Enter");
    await expectWords(page).toMatch(/^State 3: Atm\(2\)/);
    await move(page, 4, /^Steps of Atm\(1\)/);
    await move(page, 5, /^Steps of Atm\(2\)/);
    await expectStanding(page).toContain("You broke the assertion");
    await expectText(page, ".scene .caption").toContain("Atm(2): verify");
    await expectText(page, ".scene .fault").toContain("Atm(2)");
    await poll(() => page.locator(".picture:focus").count()).toBe(1);
  });

  it("is marked in the editor, although another label ran before it", async () => {
    const page = await opened.open(linkTo(BANK));
    await showTab(page, "Scene");
    await poll(() => page.locator(".executed").allTextContents()).toEqual(["assert balance >= 0"]);
    await showTab(page, "Steps");
    await poll(() => page.locator(".executed").allTextContents()).toContain("balance := balance - 7");
  });

  it("has buttons that leave the title of the next steps clear", async () => {
    const page = await opened.open(linkTo(BANK));
    await showTab(page, "Scene");
    await button(page, "Try to break it").click();
    for (const [at, atm] of [1, 2, 1, 2, 1].entries()) {
      await move(page, at + 1, new RegExp(`^Steps of Atm\\(${atm}\\)`));
      if (at < 3) continue;
      for (const width of [1280, 1024]) {
        await resize(page, width, 800);
        const tools = present((await page.locator(".scene .tools").boundingBox()) ?? undefined);
        const title = present((await button(page, "Next steps").boundingBox()) ?? undefined);
        expect(tools.x >= title.x + title.width || tools.y + tools.height <= title.y).toBe(true);
      }
    }
  });
});

describe.skipIf(chromium === undefined)("the button of a tick", () => {
  const opened = openBrowser("/");

  it("stays off the ring of a card on a phone", async () => {
    const page = await opened.open("#specs/time/lease.steps?model=faulty&play", {
      viewport: { width: 360, height: 640 },
    });
    await move(page, 1, /^Steps of C\(1\)/);
    const [tick, ring] = [button(page, /^Other steps/), 5];
    const card = present((await button(page, /^Steps of C\(2\)/).boundingBox()) ?? undefined);
    expect((await tick.boundingBox())?.y).toBeGreaterThanOrEqual(card.y + card.height + ring);
    expect(await tick.evaluate((each) => getComputedStyle(each).boxShadow)).toBe("none");
  });
});
