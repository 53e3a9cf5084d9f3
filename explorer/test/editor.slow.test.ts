import { describe, expect, it } from "vitest";
import { narrationSpans } from "../worker/narration-spans.js";
import { chromium, expectState, linkTo, openBrowser, poll, showTab } from "./open-browser.js";

const text = `spec Lights
type Light = red | green
var light: Light = red
process P { first
  says "it switches": if light == green { light := red } else { light := green }  after: skip }
invariant Stays: light == red
narration {
  P.after says "it rests"
}
`;

it("finds the narration of actions and nested labels, with all its conditions", () => {
  const spec = `spec S var n: 0..1 = 0 // says "no"
action A says "a: {n}" if n in {0} else "it says b" { skip }
process P { while true { l says "c" if forall k in {1}: k > n else "d": skip } }
show place says "e"
narration {}`;
  expect(narrationSpans(spec).map(({ start, end }) => spec.slice(start, end))).toEqual([
    ' says "a: {n}" if n in {0} else "it says b"',
    ' says "c" if forall k in {1}: k > n else "d"',
  ]);
  expect(narrationSpans(`${spec} action`)).toEqual([]);
});

describe.skipIf(chromium === undefined)("the editor", () => {
  const { open } = openBrowser("/");

  it("folds narration, highlights only the branch that ran, and completes values of the type first", async () => {
    const page = await open(linkTo(text));
    await showTab(page, "Steps");
    await expectState(page).toBe("State 1 of 1");
    const source = () => page.locator(".cm-content").textContent();
    await poll(source).toMatch(/first…: if .*narration \{…\}$/);
    await poll(() => page.locator(".executed").allTextContents()).toEqual([
      "first…:",
      "if light == green",
      "light := green",
    ]);
    await page.locator(".cm-content").click();
    await poll(source).toMatch(/says "it switches".*says "it rests"/);
    await page.keyboard.press("Control+End");
    await page.keyboard.insertText("invariant Other: light == ");
    await page.keyboard.press("Control+Space");
    await poll(() => page.locator(".cm-completionLabel").count()).toBeGreaterThan(3);
    expect((await page.locator(".cm-completionLabel").allTextContents()).slice(0, 3)).toEqual([
      "red",
      "green",
      "light",
    ]);
  });
});
