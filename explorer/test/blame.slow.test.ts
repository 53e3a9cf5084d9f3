import { deflateRawSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import type { SpecInput } from "../types.js";
import { editLemma, readInvariants } from "../worker/lemmas.js";
import { axeViolations, chromium, expectText, expectVerdict, linkTo, openBrowser } from "./open-browser.js";

const STEPS = `spec Late
var x: 0..2 = 0
var y: 0..2 = 0
process P {
  take: x := 2
  copy: y := x
}
invariant Typed: y <= 2
`;
const TLA = "---- MODULE A ----\nVARIABLE x\nInit == x = 0\nNext == x' = x\nTyped == x = 0\n====\n";
const files = { "A.cfg": "INIT Init\nNEXT Next\nINVARIANT Typed\n" };

const specOf = (given: Partial<SpecInput>): SpecInput => ({
  file: "a.steps",
  text: STEPS,
  model: undefined,
  constants: {},
  ...given,
});

async function lemmasIn(spec: SpecInput): Promise<readonly string[]> {
  return (await readInvariants(spec)).written.filter(({ isLemma }) => isLemma).map(({ name }) => name);
}

describe("the text says what is a lemma", () => {
  it.each([
    ["invariant Small: y < 2", []],
    ["invariant Lemma7: y < 2", ["Lemma7"]],
    ["/// Lemma: y is small.\ninvariant A: y < 2\ninvariant B: x < 2", ["A"]],
    ["// lemma\r\ninvariant A: y < 2  invariant B: x < 2", ["A"]],
    ["/// Lemma 1 of the paper\ninvariant A: y < 2", []],
    ["// Lemma\n\ninvariant A: y < 2", []],
  ])("in %j", async (added, lemmas) => {
    expect(await lemmasIn(specOf({ text: STEPS + added }))).toEqual(lemmas);
  });

  it("in a lab", async () => {
    const text = `${STEPS.replace("<= 2", "< 2")}invariant Mine: x < 2`;
    expect(await lemmasIn(specOf({ text, lab: STEPS }))).toEqual(["Mine"]);
  });

  it.each([
    [specOf({}), ": x != 1"],
    [specOf({ file: "A.tla", text: TLA, files }), " == x # 1"],
  ])("after each edit of $file", async (first, body) => {
    let spec = first;
    const edit = async (typed: string | undefined, replaces?: string) => {
      spec = { ...spec, ...(await editLemma({ spec, typed, replaces })) };
      return lemmasIn(spec);
    };
    expect(await edit(`Typed${body}`, "Typed")).toEqual([]);
    expect(await edit(`One${body}`)).toEqual(["One"]);
    expect(await edit(`Lemma1${body}`)).toEqual(["One", "Lemma1"]);
    expect(await edit(`Two${body}`, "Lemma1")).toEqual(["One", "Two"]);
    expect(await edit(undefined, "One")).toEqual(["Two"]);
    expect(await edit(undefined, "Two")).toEqual([]);
    expect(spec.text).not.toContain("Lemma");
  });
});

describe.skipIf(chromium === undefined)("the page blames", () => {
  const opened = openBrowser("/");

  it("the algorithm for a requirement that is added later, at the step that breaks its lemma", async () => {
    const page = await opened.open(linkTo(STEPS));
    const button = (name: string) => page.getByRole("button", { name, exact: true });
    await button("Prove").click();
    await expectVerdict(page).toBe("Proved: Typed");
    await page.locator(".cm-line").last().click();
    await page.keyboard.insertText("invariant Small: y < 2");
    await expectVerdict(page).toBe("False: the algorithm violates Small");
    await button("Small, copy: violated").waitFor();
    expect(await button("Remove Small").count()).toBe(0);

    await page.fill("#lemma", "Source: x < 2");
    await button("Add").click();
    await page.getByRole("button", { name: "Source, take: violated", pressed: true }).waitFor();
    await expectVerdict(page).toBe("False: the algorithm violates Small");
    await expectText(page, ".cm-line.taken").toContain("take:");
    await expectText(page, ".false-rows").toContain("it assumes Small and Source, which are false");
    await button("Small, copy: assumes a false row").waitFor();
    await button("Small, initially: true").waitFor();
    expect(await axeViolations(page)).toEqual([]);
    await button("Show the run that violates Small").click();
    await expectText(page, ".violation").toContain("Small is false after 2 steps");
  });

  it("the step that fairness does not force", async () => {
    const page = await opened.open("#examples/07-bridge.steps");
    await expectText(page, ".space-time .row.failure").toContain("weak fairness does not force it");
    await page.getByRole("button", { name: "Steps", exact: true }).click();
    await expectText(page, ".why li:first-child").toMatch(/^Enter\(North\) .* weak fairness does not force it/);
  });

  it("the step that breaks a lemma of PlusCal", async () => {
    const text = `---- MODULE A ----
(* --algorithm A { variables x = 0, y = 0; process (P \\in {1, 2}) { take: x := 2; copy: y := x } } *)
Small == y # 2
Lemma1 == x # 2
====`;
    const spec = { file: "A.tla", text, files: { "A.cfg": "SPECIFICATION Spec INVARIANT Small Lemma1" } };
    const page = await opened.open(
      `#1.${deflateRawSync(JSON.stringify({ spec, tab: "Proof" })).toString("base64url")}`,
    );
    await page.getByRole("button", { name: "Lemma1, take: violated", pressed: true }).waitFor();
    await page.getByRole("button", { name: "Small, copy: assumes a false row" }).waitFor();
    await expectVerdict(page).toBe("False: the algorithm violates Small");
  });
});
