import { describe, expect, it } from "vitest";
import {
  axeViolations,
  chromium,
  copyLink,
  expectState,
  expectText,
  expectVerdict,
  linkTo,
  openBrowser,
} from "../open-browser.js";

const viewport = { width: 960, height: 540 };
const BARE = `spec Lift
const Top = 2
var floor: 0..3 = 0
action Up { when floor < Top  floor += 1 }
action Down { when floor > 0  floor -= 1 }
invariant Low: floor < 3
model small { }
model tall with Top = 3 { fails Low }`;
const LIFT = `${BARE}
/// The lift goes to the top.
run up { Up  Up  refused Up }
run stale { Up  Down  Down }
/// It goes too far, and comes back.
run beyond in model tall { until floor == 3  fails Low  Down }`;

describe.skipIf(chromium === undefined)("a run of the spec", () => {
  const opened = openBrowser("/");

  it("is shown with its caption if the model holds, and says why it does not fit", async () => {
    const page = await opened.open(linkTo(LIFT), { viewport });
    await expectText(page, ".run-caption .caption").toBe("The lift goes to the top.");
    await expectState(page).toBe("State 2 of 2");
    await page.keyboard.press("ArrowLeft");
    await expectState(page).toBe("State 1 of 2");
    expect(await page.locator(".run-caption option").allTextContents()).toEqual(["up", "stale"]);
    await page.locator(".run-caption select").selectOption("stale");
    await expectText(page, ".run-caption [role=alert]").toMatch(/Line 11.*Down does not fit.*floor > 0/);
    expect(await axeViolations(page)).toEqual([]);
    const shared = await opened.open(await copyLink(page), { viewport });
    await expectText(shared, ".run-caption [role=alert]").toContain("Line 11");
  });

  it("opens by its name in its model, also if that fails", async () => {
    const page = await opened.openInNewProfile();
    await page.context().route("**/examples/lift.steps", (route) => route.fulfill({ body: LIFT }));
    await page.goto(`${opened.address}explorer.html#examples/lift.steps?run=beyond`);
    await expectVerdict(page).toBe("Fails: Low.");
    await expectText(page, ".run-caption .caption").toBe("It goes too far, and comes back.");
    await expectState(page).toBe("State 4 of 4");
    await page.goto(`${opened.address}explorer.html#examples/lift.steps?run=gone`);
    await expectText(page, ".notice").toContain("This spec has no run gone.");
    await expectText(page, ".run-caption .caption").toBe("The lift goes to the top.");
  });

  it("is replaced by a random one if there is none, which says that it is cut short", async () => {
    const page = await opened.open(linkTo(BARE), { viewport });
    await expectText(page, ".causal .example").toBe("One random run, cut short");
  });

  it("has its first state beside it, if it is random", async () => {
    const text = `spec Relay
      var isFaulty: bool in {false, true}
      var sent: bool = false
      done when sent
      action Send { when not sent  sent := true }
      narration { Send says "it sends" marks "lie" if isFaulty }`;
    const page = await opened.open(linkTo(text), { viewport });
    await expectText(page, ".causal .example").toBe("One random run, to its end");
    await expectText(page, ".values").toMatch(/isFaulty\W+true/);
  });
});
