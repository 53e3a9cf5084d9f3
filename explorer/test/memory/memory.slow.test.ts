import { describe, expect, it } from "vitest";
import { chromium, expectText, expectVerdict, linkTo, openBrowser, poll, waitForOutcome } from "../open-browser.js";

const LOCK = `spec Lock
var up: 0..1 -> bool = [_: false]
process P(i in 0..1) {
  ask: if up[1 - i] { goto done } else { up[i] := true }
  cs: skip
}
invariant Mutex: not (P(0) at cs and P(1) at cs)`;

describe.skipIf(chromium === undefined)("memory models in the page", () => {
  const opened = openBrowser("/");

  it("shows the race behind a verdict, and marks the expression that is read", async () => {
    const page = await opened.open(linkTo(LOCK));
    await expectVerdict(page).toContain("depends on P.ask being atomic");
    await page.getByRole("button", { name: "Show the race" }).click();
    await waitForOutcome(page);
    await expectVerdict(page).toBe("Fails: Mutex.");
    await expectText(page, ".cm-content").toContain("model machine { memory sequential }");
    await page.getByRole("option", { name: /^1, .*in ask, reads up/ }).click();
    await expectText(page, ".cm-content .read").toBe("up[1 - i]");
  });

  it("shows the race in a model that the spec has already, without an edit", async () => {
    const page = await opened.open(linkTo(`${LOCK}\nmodel whole { }\nmodel split { memory sequential }`));
    await page.getByRole("button", { name: "Show the race" }).click();
    await expectVerdict(page).toBe("Fails: Mutex.");
    expect([await page.inputValue("#model"), await page.locator(".unsaved").count()]).toEqual(["split", 0]);
  });

  it("shows waiting writes in the diagram and in the state", async () => {
    const page = await opened.open(linkTo(`${LOCK}\nmodel x86 { memory tso }`));
    await waitForOutcome(page);
    await poll(() => page.locator(".arrow.waiting-write").count()).toBe(2);
    await expectText(page, ".values .blocks").toMatch(/waiting writes.*up\[0\] := true.*up\[1\] := true/);
    expect(await page.locator(".values").textContent()).not.toContain("#");
  });
});
