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
  showTab,
} from "./open-browser.js";

const FLAGS = `spec Flags
type Side = 0..1
var up: Side -> bool = [_: false]
var visited: bool = false
process P(i in Side) {
  raise: up[i] := true
  look:  if up[1 - i] { goto lower }
  cs:    visited := true
  lower: up[i] := false
         goto raise
}
inductive invariant Mutex: not (P(0) at cs and P(1) at cs)
inductive invariant Raised: forall i in Side: P(i) at {look, cs} => up[i]
`;

describe.skipIf(chromium === undefined)("an invariant that is not inductive", () => {
  const opened = openBrowser("/");

  it("has its own verdict, both states, and a picture that a lemma closes", async () => {
    const page = await opened.open(linkTo(FLAGS));
    await expectText(page, ".verdict.weak strong").toBe("True, but not inductive: Mutex.");
    await expectText(page, ".inductive").toContain("Raised is inductive: it holds initially, and every step preserves");
    await expectText(page, ".move code").toBe("if up[1 - i]");
    await expectText(page, ".moment.before").toMatch(/not reachable.*look.*cs.*Mutex is true/);
    await expectText(page, ".moment.before").not.toContain("visited");
    await page.getByRole("button", { name: "Show 1 more variable" }).click();
    await expectText(page, ".moment.before").toContain("visited");
    await page.locator(".state-sets .dot").last().hover();
    await expectText(page, ".state-sets code").toContain("P(0), P(1) at cs");
    expect(await axeViolations(page)).toEqual([]);
    await page.getByLabel("Raised", { exact: true }).check();
    await expectText(page, "figcaption").toContain("it is inductive");

    await showTab(page, "Steps");
    await expectState(page).toMatch(/^State 0/);
    const link = await copyLink(page);
    await page.getByRole("button", { name: /cs → lower/ }).click();
    await expectText(page, ".trace").toMatch(/Unreachable state.*cs → lower/);
    await expectText(await opened.open(link), ".conclusion strong").toBe("The invariant is too weak.");
  });

  it("is not called true if a constraint has cut the search", async () => {
    const page = await opened.open(linkTo(`${FLAGS}constraint Early: not visited`));
    await expectVerdict(page).toBe("Not inductive: Mutex.");
    await expectText(page, ".conclusion strong").toMatch(/^Not known/);
  });

  it("comes after a real failure", async () => {
    const page = await opened.open(linkTo(`${FLAGS}property Enters: eventually visited`));
    await expectText(page, ".verdict.bad strong").toBe("Fails: Enters. True, but not inductive: Mutex.");
    await expectText(page, ".outcome[aria-pressed=true] .name").toBe("Enters");
    await page.getByRole("button", { name: /^Mutex is not inductive/ }).click();
    await expectText(page, ".conclusion strong").toBe("The invariant is too weak.");
  });
});
