import { deflateRawSync } from "node:zlib";
import { describe, it } from "vitest";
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
const link = `#1.${deflateRawSync(JSON.stringify({ spec: { file: "Lock.tla", text, files } })).toString("base64url")}`;

describe.skipIf(chromium === undefined)("the proof tab for TLA+", () => {
  const opened = openBrowser("/");

  it("leads from a weak invariant to a proof for every set", async () => {
    const page = await opened.open(link);
    const button = (name: string) => page.getByRole("button", { name, exact: true });
    await button("Why is it true? Prove it").click();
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
});
