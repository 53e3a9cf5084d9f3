import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { everystep } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";

const BARE = `---- MODULE Bare ----
EXTENDS Naturals
(* --algorithm Bare {
  variables n = 0, spare;
  process (P \\in 1..2) { while (n < 2) { n := n + 1 }; spare := self }
} *)
====
`;

/** Runs `pcal` on a module. Returns its outcome, and the texts of all files in the folder. */
function pcal(args: string, text = BARE) {
  const cwd = temporaryFolder();
  writeFileSync(join(cwd, "Bare.tla"), text);
  const outcome = everystep(["pcal", ...args.split(" ")], { cwd });
  const files = Object.fromEntries(readdirSync(cwd).map((name) => [name, readFileSync(join(cwd, name), "utf8")]));
  return { ...outcome, files };
}

it("writes the translation and the configuration, and keeps the previous text", () => {
  const { status, stdout, files } = pcal("-reportLabels -labelRoot at -termination -lineWidth 60 Bare.tla");
  expect([status, files["Bare.old"]]).toEqual([0, BARE]);
  expect(stdout).toContain("at1");
  expect(files["Bare.tla"]).toContain("\\A self \\in 1..2 : WF_vars(P(self))");
  expect(files["Bare.tla"]).toContain('at1(self) == /\\ pc[self] = "at1"');
  expect(files["Bare.cfg"]).toMatch(/^SPECIFICATION Spec\nPROPERTY Termination\nCONSTANT defaultInitValue = /);
});

it("takes the flags for labels, fairness and the last disjunct", () => {
  const module = pcal("-label -sf -noDoneDisjunct Bare.tla").files["Bare.tla"];
  expect(module).toMatch(/^Lbl_1\(self\) ==.*SF_vars\(P\(self\)\)/ms);
  expect(module).not.toContain("Terminating");
});

it("writes only the module with `-nocfg -noold`, whose ending is optional", () => {
  const { status, files } = pcal("-nocfg -noold -label -wfNext -unixEOL Bare");
  expect([status, Object.keys(files)]).toEqual([0, ["Bare.tla"]]);
  expect(files["Bare.tla"]).toContain("/\\ WF_vars(Next)\n");
});

it("exits with 255 and changes nothing if the module has no algorithm", () => {
  const text = "---- MODULE Bare ----\n====\n";
  const { status, files } = pcal("Bare.tla", text);
  expect([status, files]).toEqual([255, { "Bare.tla": text }]);
});
