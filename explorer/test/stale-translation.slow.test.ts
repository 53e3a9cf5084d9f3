import { describe, it } from "vitest";
import { rewriteModule } from "../../src/features/assembly/tla/index.js";
import { linkTo } from "../page/session/link.js";
import { chromium, copyLink, expectText, expectVerdict, openBrowser } from "./open-browser.js";

const MODULE = `---- MODULE A ----
(* --algorithm A { variable x = 0; { set: x := 1 } } *)
\\* BEGIN TRANSLATION
\\* END TRANSLATION
Small == x # 2
====`;

describe.skipIf(chromium === undefined)("a translation that differs from its algorithm", () => {
  const opened = openBrowser("/");

  it("does not hide the algorithm's trace, nor does a link", async () => {
    const text = rewriteModule(MODULE).rewritten?.module.replace("x := 1", "x := 1; again: x := 2") ?? "";
    const files = { "A.cfg": "SPECIFICATION Spec INVARIANT Small" };
    const spec = { file: "A.tla", text, files, model: undefined, constants: {} };
    const open = async (hash: string) => {
      const page = await opened.open(hash);
      await expectVerdict(page).toContain("Fails: Small. The algorithm in A.tla fails; its translation differs");
      await expectText(page, "body").toContain("State 2 of 2");
      return page;
    };
    await open(await copyLink(await open(new URL(await linkTo({ spec }, opened.address)).hash)));
  });
});
