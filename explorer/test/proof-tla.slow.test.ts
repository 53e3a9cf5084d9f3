import { deflateRawSync } from "node:zlib";
import { describe, it } from "vitest";
import { rewriteModule } from "../../src/features/assembly/tla/index.js";
import { chromium, expectText, expectVerdict, openBrowser } from "./open-browser.js";

const text = String.raw`---- MODULE Lock ----
CONSTANTS Procs, Nobody
(* --algorithm Lock {
  variable owner = Nobody;
  process (P \in Procs) {
    take: await owner = Nobody; owner := self;
    cs: owner := Nobody; goto take;
  }
} *)
TypeOK == owner \in Procs \cup {Nobody}
Mutex == \A p, q \in Procs : pc[p] = "cs" /\ pc[q] = "cs" => p = q
Inv == TypeOK /\ Mutex
====`;
const files = { "Lock.cfg": "SPECIFICATION Spec\nCONSTANTS Procs = {a, b} Nobody = Nobody\nINVARIANT Inv\n" };
const linkTo = (spec: object) => `#1.${deflateRawSync(JSON.stringify({ spec })).toString("base64url")}`;
const link = linkTo({ file: "Lock.tla", text, files });

const pair = String.raw`---- MODULE A ----
(* --algorithm A { variable x = 0; { set: x := 1 } } *)
\* BEGIN TRANSLATION
\* END TRANSLATION
Small == x # 2
====`;

describe.skipIf(chromium === undefined)("the proof tab for TLA+", () => {
  const opened = openBrowser("/");

  it("leads from a weak invariant to a proof for every set", async () => {
    const page = await opened.open(link);
    const button = (name: string) => page.getByRole("button", { name, exact: true });
    await button("Prove").click();
    await expectVerdict(page).toBe("True, but not inductive");
    await expectText(page, ".breaking-step .before").toContain("Nobody");
    await page.fill("#lemma", "Free == owner = Nobody");
    await button("Add").click();
    await expectVerdict(page).toBe("Your lemma is false: Free");
    await button("Remove Free").click();
    await button("Hint").click();
    await button("Add to the spec").click();
    await button("Try every Procs").click();
    await expectVerdict(page).toMatch(/^Proved for .*every set Procs: TypeOK, Mutex and Lemma1$/);
    await expectText(page, ".verdict p").toMatch(/behaviour of Spec\. Assumed: Procs is finite/);
  });

  it("takes the least of several values into a proof for every value", async () => {
    const text =
      "---- MODULE S ----\nEXTENDS Naturals\nCONSTANT N\nVARIABLE x\nSpec == x = N /\\ [][x' = x]_x\nSome == x > 0\n====";
    const files = { "S.cfg": "SPECIFICATION Spec CONSTANT N = 2 INVARIANT Some\n\\* @everystep with N in 0..2" };
    const page = await opened.open(linkTo({ file: "S.tla", text, files }));
    await expectVerdict(page).toContain("That is with N = 0");
    await page.keyboard.press("i");
    await expectText(page, ".proof .verdict").toContain("several values");
    await page.locator(".proof-bar").getByRole("checkbox").check();
    await expectVerdict(page).toMatch(/^False/);
  });

  it.each([
    ["x' = 1", "x' = 2", "False: the translation violates Small", "the TLA+ in A.tla"],
    ["x' = 1", "x' = 3", "Proved: Small", "both"],
    ["x := 1", "x := 2", "False: the algorithm violates Small", "the algorithm in A.tla"],
    ["x := 1", "await x = 1; x := 1", "Proved: Small", "both"],
  ])("names its version if `%s` becomes `%s`", async (old, edited, verdict, version) => {
    const translated = rewriteModule(pair).rewritten?.module.replace(/ \(chksum.*/, "");
    const files = { "A.cfg": "SPECIFICATION Spec INVARIANT Small" };
    const page = await opened.open(
      linkTo({ file: "A.tla", text: translated?.replace(old, edited), files, pluscal: "auto" }),
    );
    await expectVerdict(page).toContain("its translation differ");
    await page.keyboard.press("i");
    await expectVerdict(page).toBe(verdict);
    await expectText(page, ".verdict p").toContain(
      version === "both" ? "both are proved" : `The table is about ${version}`,
    );
  });
});
