import { describe, expect, it } from "vitest";
import { present } from "../../src/core/base/present.js";
import type { Outline } from "../../src/core/contracts/outline.js";
import { subjectOf } from "../../src/core/contracts/remark.js";
import { compileTla } from "../../src/features/assembly/tla/index.js";
import { check } from "../../src/index.js";
import { byGroup } from "../support/remarks.js";
import { modelOf } from "../support/spec.js";

function tlaModel(body: string, config = ""): Outline {
  const text = `---- MODULE M ----\nEXTENDS Integers, Sequences\n${body}\n====`;
  return present(
    compileTla(text, { name: "M.tla", config: { name: "M.cfg", text: `INIT Init NEXT Next ${config}` } }).model,
  );
}

describe("a search that is cut off names what grows", () => {
  async function growing(model: Outline, maxStates = 3000): Promise<string> {
    const { cut, notes } = byGroup(await check(model, { maxStates }));
    expect(byGroup(await check(model, { engine: "reference", maxStates })).notes).toEqual(notes);
    expect(cut).toBeDefined();
    return notes.flatMap((note) => (note.code === "variable grows" ? subjectOf(note) : [])).join(" ");
  }

  it.each([
    ["<<>>", "\\E v \\in 0..2 : x' = v /\\ y' = Append(y, v)", "y"],
    ["<<>>", "\\E v \\in 0..15 : x' = v /\\ y' = Append(y, v)", "y"],
    ["0", "x' \\in 0..20 /\\ y' = y - 1", "y"],
    ["0", "x' = (x + 1) % 100 /\\ y' = y + 1", "y"],
    ["0", "x' = (x * 75 + 74) % 65537 /\\ y' = y + 1", "y"],
    ["0", "x' = (IF x < 500 THEN x + 1 ELSE x) /\\ y' = y + 1", "y"],
    ["0", "\\E d \\in 0..1 : x' = x + d /\\ y' = y + 1 - d", "x y"],
    ["0", "\\E d \\in 0..1 : x' = x + d /\\ x' < 20 /\\ y' = y + 1 - d", "y"],
    ["[limit |-> 100000, n |-> 0]", "x' = 1 - x /\\ y' = [y EXCEPT !.n = @ + 1]", "y"],
    ["{}", "x' = x + 1 /\\ y' = y \\cup {x}", "x y"],
    ['""', "x' = 1 - x /\\ y' = y \\o \"a\"", "y"],
    ["0", "x' \\in 0..99 /\\ y' \\in 0..99", ""],
  ])("from y = %s by %s", async (first, next, names) => {
    expect(await growing(tlaModel(`VARIABLES x, y Init == x = 0 /\\ y = ${first} Next == ${next}`))).toBe(names);
  });

  it("even if a value doubles with each step", async () => {
    expect(await growing(tlaModel("VARIABLE x Init == x = <<>> Next == x' = <<x, x>>"), 60)).toBe("x");
  });

  it.each(["INVARIANT", "CONSTRAINT"])("but not what an %s bounds", async (section) => {
    const text = "VARIABLES x, y Init == x = 0 /\\ y = 0 Next == x' = x + 1 /\\ y' = y + 1 B == x \\in 0..9999";
    expect(await growing(tlaModel(`${text} T == y \\in Nat`, `INVARIANT T ${section} B`))).toBe("y");
  });

  it("in PlusCal", async () => {
    const process = "process (P \\in 1..2) variable n = 0; { a: while (TRUE) { t := self; b: n := n + 1 } }";
    expect(await growing(tlaModel(`(* --algorithm A { variable t = 0; ${process} } *)`))).toBe("n");
  });

  it("in .steps, unless its type bounds it", async () => {
    const variables = "var x: 0..9999 = 0\nvar y: int = 0\nvar z: int = 0";
    expect(await growing(modelOf(`spec S\n${variables}\naction Up { x := x + 1  y := y + 1  z := 1 - z }`))).toBe("y");
  });
});
