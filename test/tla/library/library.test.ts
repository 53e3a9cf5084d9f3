import { describe, expect, test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { check } from "../../../src/features/assembly/check.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { Evaluator } from "../../../src/tla/evaluate/index.js";
import { libraryModule, libraryNames, nativeOf } from "../../../src/tla/library/index.js";
import { loadSpec } from "../../../src/tla/modules/index.js";
import { type Value, ValueError } from "../../../src/tla/values/index.js";
import { farHeap } from "../far-heap.js";
import { errors, truths } from "./library-cases.js";

function load(modules: string, units: string) {
  const text = `---- MODULE M ----\nEXTENDS ${modules}\n${units}\n====\n`;
  const config = { name: "M.cfg", text: "" };
  const { spec, diagnostics } = loadSpec({ name: "M.tla", text, config, findModule: () => undefined });
  if (spec === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  return spec;
}

/** Returns the truth or the error message of each formula. */
function evaluate(modules: string, formulas: readonly string[], printed: string[] = []): (boolean | string)[] {
  const spec = load(modules, formulas.map((formula) => `ASSUME ${formula}`).join("\n"));
  const registers = new Map<Value, Value>();
  let seed = 1;
  const evaluator = new Evaluator(spec, farHeap(spec.order), {
    hooks: {
      print: (text) => printed.push(text),
      random: (bound) => {
        seed = (seed * 48271) % 2147483647;
        return seed % bound;
      },
      get: (key) => {
        const value = registers.get(key);
        if (value === undefined) throw new ValueError("key", "no such register");
        return value;
      },
      set: (key, value) => registers.set(key, value),
    },
  });
  return spec.assumptions.map(({ expr }) => {
    try {
      return evaluator.truth(evaluator.term(expr))();
    } catch (error) {
      return (error as Error).message;
    }
  });
}

const linesOf = (text: string): string[] => text.trim().split("\n");

describe("built-in modules", () => {
  test.each(libraryNames)("%s resolves, and its native operators have the declared parameters", (name) => {
    const { names } = name === "RealTime" ? load("Reals", "INSTANCE RealTime WITH now <- 0") : load(name, "");
    expect(names.size).toBeGreaterThan(0);
    for (const definition of names.values()) {
      if (definition.kind !== "definition" || definition.body.kind !== "native") continue;
      const kinds = nativeOf(definition.body.module, definition.body.name)?.arguments;
      expect(kinds?.map((kind) => kind === "operator")).toEqual(definition.parameters.map(({ arity }) => arity > 0));
    }
  });

  test("a name of JavaScript is neither a module nor an operator", () => {
    expect([libraryModule("constructor"), nativeOf("TLC", "toString")]).toEqual([undefined, undefined]);
  });

  test.each(Object.entries(truths))("formulas of %s are true", (modules, text) => {
    const formulas = linesOf(text);
    const results = evaluate(modules, formulas);
    expect(formulas.map((formula, at) => [formula, results[at]]).filter(([, result]) => result !== true)).toEqual([]);
  });

  test.each(Object.entries(errors))("errors of %s say what is wrong", (modules, text) => {
    const rows = linesOf(text).map((line) => line.split(" ==> ") as [string, string]);
    const formulas = rows.map(([expression]) => `{${expression}} # {}`);
    expect(evaluate(modules, formulas)).toEqual(rows.map(([, message]) => expect.stringContaining(message)));
  });

  test.each(["<<F>>", "[a |-> F]"])(
    "a function that is too large for %s leaves the claims undecided",
    async (holder) => {
      const text = `---- MODULE M ----\nEXTENDS Naturals\nVARIABLE x\nF == [v \\in 0..5000000 |-> v + x]
Init == x = 0\nNext == x' = x\nInv == ${holder} # <<>>\n====\n`;
      const config = { name: "M.cfg", text: "INIT Init NEXT Next INVARIANT Inv" };
      const { gaps } = await check(present(compileTla(text, { name: "M.tla", config }).model));
      expect(gaps?.[0]?.reason).toContain("too many to build");
    },
  );

  test("Print and PrintT show values as TLC does", () => {
    const printed: string[] = [];
    evaluate("TLC, Naturals", ['Print(<<"a", 1 :> {}>>, TRUE)', "PrintT(1..2)", "PrintT(SUBSET {1})"], printed);
    expect(printed).toEqual(['<<"a", <<{}>>>>  TRUE', "1..2", "{{}, {1}}"]);
  });
});
