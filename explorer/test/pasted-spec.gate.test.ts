import { expect, it } from "vitest";
import { pastedSpec } from "../page/files/pasted-spec.js";
import { withProposal, withText } from "../spec-texts.js";
import { compileModule, newProposal } from "../worker/tla.js";

const BASE = "---- MODULE Base ----\nCONSTANT N\nVARIABLE x\nSpec == x = N /\\ [][x' = x]_x\n====\n";
const MAIN = "---- MODULE Main ----\nEXTENDS Integers, Base\n====\n";
const open = (file: string, text: string) => ({ file, text, model: undefined, constants: {} });

it("joins pasted modules in either order", async () => {
  expect(pastedSpec(open("Base.tla", BASE), MAIN, true)?.files).toEqual({ "Base.tla": BASE });
  expect(pastedSpec(open("Main.tla", MAIN), BASE, false)).toBeUndefined();
  expect(await newProposal(open("Main.tla", MAIN + BASE))).toContain("SPECIFICATION Spec");
});

it("replaces a proposal only until the user edits it", () => {
  const proposed = withProposal(open("Base.tla", BASE), "first");
  expect(withProposal(proposed, "second").files).toEqual({ "Base.cfg": "second" });
  expect(withProposal(withText(proposed, "Base.cfg", "mine"), "second").files).toEqual({ "Base.cfg": "mine" });
});

it("reports only the errors of a module that has no configuration yet", async () => {
  const { diagnostics } = await compileModule(open("Base.tla", BASE.replace("x = N", "x = typo")));
  expect(diagnostics.map(({ message }) => message)).toEqual([expect.stringContaining("typo")]);
});
