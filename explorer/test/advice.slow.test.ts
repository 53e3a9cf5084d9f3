import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import {
  chromium,
  expectText,
  expectVerdict,
  focusEditor,
  linkTo,
  openBrowser,
  poll,
  waitForOutcome,
} from "./open-browser.js";

const ALGORITHM = `--algorithm Stock { variable left = 1;
define { Covered == left >= 0 }
{ first: left := left - 1; second: left := left - 1 } }`;

const COUNT = `spec Count
var n: 0..2 = 0
action Up { when n < 2  n := n + 1 }
invariant Low: n < 2
model first { fails Low }`;

async function paste(page: Page, text: string): Promise<void> {
  await page.locator(".cm-content").focus();
  await page.keyboard.press("Control+a");
  await page.locator(".cm-content").evaluate((element, pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", pasted);
    element.dispatchEvent(new ClipboardEvent("paste", { clipboardData }));
  }, text);
}

describe.skipIf(chromium === undefined)("the advice of the page", () => {
  const opened = openBrowser("/");

  it("says what the verdict assumes", async () => {
    const text = `spec S  channel c of bool max 1  done when true
      fair action A { send true to c }  property Sent: eventually c != []`;
    const page = await opened.open(linkTo(text));
    await expectText(page, ".verdict.good").toMatch(/weak fairness of A\..*wait while c \(max 1\) is full/);
  });

  it("repairs a deadlock and a model, runs pasted PlusCal, and scrolls to an error", async () => {
    const page = await opened.open(linkTo(COUNT));
    await waitForOutcome(page);
    await focusEditor(page);
    await paste(page, COUNT.replace("when n < 2", "when n < 1"));
    await page.keyboard.press("Control+Enter");
    await page.getByRole("button", { name: "Add this line" }).click();
    await expectText(page, ".verdict.good .headline").toBe("Holds: every reachable state was visited. ");
    await page.getByRole("button", { name: "Update the model" }).click();
    await expectText(page, ".verdict.good .remark").toBe("As expected.");
    await expectText(page, ".cm-content").toMatch(/done when n >= 1.*holds Low/);

    await paste(page, ALGORITHM);
    await expectVerdict(page).toBe("Fails: Covered.");
    await expectText(page, ".proposal code").toBe("SPECIFICATION Spec · INVARIANT Covered");
    await expectText(page, ".cm-content").toContain("MODULE Stock");

    await paste(page, `spec Far\nvar n: 0..1 = 0${"\n".repeat(300)}action Up { n := n + 1 }`);
    await expectText(page, ".headline .fault").toMatch(/^Line 302 .*0\.\.1/);
    await poll(() => page.locator(".cm-line", { hasText: "action Up" }).count()).toBe(1);
    await page.goBack();
    await expectVerdict(page).toBe("Fails: Covered.");
    await page.goBack();
    await expectText(page, ".cm-content").toContain("done when n >= 1");
    expect(await page.locator(".proposal").count()).toBe(0);
  });

  it("does not underline constants that the proposed configuration sets", async () => {
    const page = await opened.open(linkTo(COUNT));
    await waitForOutcome(page);
    await focusEditor(page);
    await paste(page, `---- MODULE Stock ----\nEXTENDS Integers\nCONSTANT N\n(* ${ALGORITHM} *)\n====`);
    await expectVerdict(page).toBe("Fails: Covered.");
    await poll(() => page.locator(".cm-lintRange-error").count()).toBe(0);
  });
});
