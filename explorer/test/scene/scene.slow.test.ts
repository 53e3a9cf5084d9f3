import { pathToFileURL } from "node:url";
import { deflateRawSync } from "node:zlib";
import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import {
  axeViolations,
  chromium,
  expectState,
  expectText,
  expectVerdict,
  linkTo,
  openBrowser,
  poll,
  showTab,
  visit,
} from "../open-browser.js";

const viewport = { width: 960, height: 540 };

const MARKUP = `spec Markup
type Node = 1..2
channel mail: Node of int
var got: Node -> bool = [_: false]
action Send(n in Node) says "<b id=mine>sent</b>" {
  when mail[3 - n] == []
  send n to mail[3 - n]
}
action Take(n in Node) {
  receive m from mail[n]
  got[n] := true
}
invariant Deaf: not got[2]
`;

const PING = `---- MODULE Ping ----
VARIABLES msgs, seen
Node == {"a", "b"}
Init == msgs = {} /\\ seen = [n \\in Node |-> FALSE]
Send(n) == \\E o \\in Node \\ {n}: msgs' = msgs \\cup {[type |-> "ping", from |-> n, to |-> o]} /\\ UNCHANGED seen
Take(n) == \\E m \\in msgs: m.to = n /\\ msgs' = msgs \\ {m} /\\ seen' = [seen EXCEPT ![n] = TRUE]
Next == \\E n \\in Node: Send(n) \\/ Take(n)
Deaf == ~seen["b"]
====`;

const expectWords = (page: Page) => poll(() => page.locator(".scene svg").getAttribute("aria-label"));

/** Returns the numbers of a locator's elements that lie wholly inside a frame, and of all of them. */
function countInside(page: Page, frame: string, selector: string): Promise<[inside: number, all: number]> {
  return page.locator(frame).evaluate((element, inner) => {
    const { top, bottom, left, right } = element.getBoundingClientRect();
    const boxes = [...element.querySelectorAll(inner)].map((each) => each.getBoundingClientRect());
    const inside = boxes.filter(
      (box) => box.top >= top && box.bottom <= bottom + 1 && box.left >= left && box.right <= right + 1,
    );
    return [inside.length, boxes.length];
  }, selector);
}

describe.skipIf(chromium === undefined)("the scene", () => {
  const opened = openBrowser("/");

  it.each([
    ["no-preference", true],
    ["reduce", false],
  ] as const)("moves a message if the preference for motion is %s: %s", async (reducedMotion, moves) => {
    const page = await opened.open("#examples/byzantine.steps?model=three&scene", { reducedMotion });
    await expectWords(page).toMatch(/^State 4/);
    await page.evaluate(`window.glides = [];
      Element.prototype.animate = ({ translate }) => void glides.push(translate[0])`);
    await page.keyboard.press("ArrowLeft");
    await expectWords(page).toMatch(/^State 3/);
    const starts = await page.evaluate<string[]>("glides");
    expect(starts.some((start) => start !== "0px 0px")).toBe(moves);
  });

  it("shows a run of the spec, and then the user's own steps, in the dark theme", async () => {
    const page = await opened.open("#examples/clocks.steps?scene", { viewport, colorScheme: "dark" });
    await expectWords(page).toMatch(/^State 4/);
    await page.keyboard.press("Home");
    await expectWords(page).toMatch(/^State 0/);
    await page.keyboard.press("ArrowRight");
    await expectWords(page).toMatch(/^State 1/);
    await page.keyboard.press("Home");
    await page.keyboard.type("111");
    await expectWords(page).toMatch(/^State 3/);
    expect(await axeViolations(page)).toEqual([]);
  });

  it("gives no failure away while the verdict is hidden", async () => {
    const page = await opened.open("#examples/byzantine.steps?model=three&scene");
    await expectWords(page).toContain("violated");
    await page.keyboard.press("v");
    await expectWords(page).toMatch(/^State 0/);
    expect(await page.locator(".scene").textContent()).not.toMatch(/violated|✗/);
  });

  it("leaves a spec without messages and processes to the diagram", async () => {
    const page = await opened.open("#examples/07-bridge.steps?model=both&scene", { viewport });
    await page.locator(".space-time .row.failure").waitFor();
    expect(await page.getByRole("button", { name: "Scene" }).count()).toBe(0);
    expect(await page.locator(".source").isVisible()).toBe(true);
  });

  it("keeps a sentence as text, in the page of one file", async () => {
    const page = await opened.newPage();
    await visit(page, pathToFileURL("dist/site.html").href + linkTo(MARKUP));
    await expectState(page).toBe("State 2 of 2");
    await showTab(page, "Scene");
    await page.keyboard.press("ArrowLeft");
    await expectText(page, ".scene svg").toContain("<b id=mine>sent</b>");
    expect(await page.locator("#mine").count()).toBe(0);
  });

  it("draws a TLA+ module", async () => {
    const files = { "Ping.cfg": "INIT Init NEXT Next INVARIANT Deaf" };
    const snapshot = { spec: { file: "Ping.tla", text: PING, model: "Ping.cfg", files }, tab: "Scene" };
    const page = await opened.open(`#1.${deflateRawSync(JSON.stringify(snapshot)).toString("base64url")}`);
    await expectWords(page).toMatch(/^State 2.*ping.*Deaf is violated/);
  });
});

describe.skipIf(chromium === undefined)("the room of a picture on a projector", () => {
  const opened = openBrowser("/");

  it("has the bakery's assumptions in one line, and its whole replay", async () => {
    const page = await opened.open("#examples/bakery.steps?model=hasty", { viewport });
    await page.locator(".space-time .row.failure").waitFor();
    await page.getByLabel("Model").selectOption("paper");
    await expectVerdict(page).toMatch(/^Holds/);
    await page.locator(".replay-offer").waitFor();
    await poll(() => countInside(page, ".space-time", ".row")).toEqual([7, 7]);
    expect((await page.locator(".assumed").boundingBox())?.height).toBeLessThan(25);
    await page.locator(".assumed summary").click();
    await page.locator(".assumed p", { hasText: "overflow" }).waitFor();
  });

  it.each([
    ["01-counter", 13],
    ["dijkstra", 218],
  ])("has all states of %s", async (name, states) => {
    const page = await opened.open(`#examples/${name}.steps`, { viewport });
    await page.locator(".space-time .row").first().waitFor();
    await page.keyboard.press("g");
    await poll(() => countInside(page, ".state-graph .picture", ".node")).toEqual([states, states]);
  });
});
