import { describe, expect, it } from "vitest";
import { Induction } from "../../../src/tools/prove/check/induction.js";
import { Obligations } from "../../../src/tools/prove/check/obligations.js";
import { encode } from "../../../src/tools/prove/encode/encode.js";
import { BAGS } from "../../../src/tools/prove/encode/system.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { z3Solver } from "../../../src/tools/prove/solver/z3-session.js";
import { vocabularyOf } from "../../../src/tools/prove/vocabulary/vocabulary.js";
import { specsIn, textOf } from "../../support/models.js";
import { dischargedIn, provableClaims } from "./oracles.js";
import { shuffle } from "./shuffle.js";
import { AMPLE_SECONDS, ample, testSolver } from "./support.js";

const solver = await testSolver();
const effort = { deadline: ample(), querySeconds: AMPLE_SECONDS };

/** Returns all that induction sends to a solver that answers `unsat` to each query. */
function solverInputOf(text: string, every: readonly string[], argued: readonly string[]): string[] {
  const sent: string[] = [];
  const answers: Record<string, string> = { "(get-info :rlimit)": "(:rlimit 0)", "(get-unsat-core)": "()" };
  const run = (commands: string): string => {
    sent.push(commands.replace(/:rlimit \d+/, ""));
    return commands.includes("check-sat") ? "unsat" : (answers[commands] ?? "");
  };
  const model = new Problem({ text }).withPremises(argued).modelForEvery(every);
  const system = encode(model, { room: BAGS });
  const recorder = z3Solver(() => ({ run, close: () => undefined }));
  const induction = new Induction(new Obligations(system, system.assumptions), recorder);
  expect(induction.failuresAmong(provableClaims(model), effort).size).toBe(0);
  expect(sent.join()).toContain("check-sat");
  return sent;
}

function expectSameInput(
  text: string,
  every: readonly string[],
  seeds: readonly number[],
  argued: string[] = [],
): void {
  const expected = solverInputOf(text, every, argued);
  for (const seed of seeds) {
    const variant = shuffle(text, seed);
    const input = solverInputOf(variant.text, variant.renamed(every), variant.renamed(argued));
    expect(input, `seed ${seed}`).toHaveLength(expected.length);
    for (const [at, commands] of input.entries()) expect(commands, `seed ${seed}`).toBe(expected[at]);
  }
}

describe("names and the order of declarations do not change the solver's input", () => {
  it.each(specsIn("specs/proofs"))("for %s", (file) => {
    const text = textOf(file);
    expectSameInput(text, new Problem({ text }).model.chosen?.proofs?.[0]?.every ?? [], [1]);
  });

  it.each([
    ["ticket", "Served", "N"],
    ["commit", "AllDecide", "M"],
    ["ring", "Elected", "N"],
  ])("for the premises of %s_progress.steps", (name, claim, every) => {
    expectSameInput(textOf(`specs/proofs/${name}_progress.steps`), [every], [2], [claim, "deadlock"]);
  });

  it("for parts that are symmetric", () => {
    const text = `spec Ring  const A = 1  const B = 1  assume A > 0  assume B > 0
      type Side = left | right
      var x: int = 0  var y: int = 0  var z: int = 0  var side: Side = any  var pair: {a: int, b: int} = {a: 0, b: 0}
      action X { x := y + 1 }  action Y { y := z + 1 }  action Z { z := x + 1 }
      process L { l: when side == left  pair.a += A }
      process R { r: when side == right  pair.b += B }
      invariant Ring: x >= 0 and y >= 0 and z >= 0  invariant Left: pair.a >= 0  invariant Right: pair.b >= 0`;
    expectSameInput(text, ["A", "B"], [1, 2, 3, 4]);
  });
});

it("they do not change the finder's atoms either", () => {
  const atomsOf = (text: string): string[] =>
    vocabularyOf(new Problem({ text }).model).scopes.flatMap(({ atoms }) => atoms.map((atom) => atom.text));
  const numbered = (atoms: readonly string[]): string[] => {
    const words = [...new Set(atoms.join().match(/[a-z]\w*/gi))];
    return atoms.map((atom) => atom.replace(/[a-z]\w*/gi, (word) => `w${words.indexOf(word)}`));
  };
  const text = textOf("specs/proofs/account.steps");
  expect(numbered(atomsOf(shuffle(text, 1).text))).toEqual(numbered(atomsOf(text)));
});

describe("the order of the text keeps its meaning", () => {
  const keptIn = (body: string) => dischargedIn(new Problem({ text: `spec S\n${body}` }).model, solver);

  it.each(["a | b | c", "b | c | a", "c | a | b", "c | b | a"])("for the variants %s", (variants) => {
    const isBefore = (one: string, other: string): boolean => variants.indexOf(one) < variants.indexOf(other);
    const kept = keptIn(`type E = ${variants}  const K = b  var x: E = any  var y: E = any
      def weight(e: E) = match e { a: 0, b: 1, c: 2 }
      invariant Lifted: weight(K) == 1 and (x == K <=> weight(x) == 1)
      invariant Folded: x == a and y == b => (fold w = 0 for e in {x, y}: weight(e)) == 1
      invariant Faultless: exists e in E: 2 div weight(e) == 1`);
    const ordered = [...(isBefore("a", "b") ? ["Folded"] : []), ...(isBefore("c", "a") ? ["Faultless"] : [])];
    expect(kept).toEqual(["errors", "Lifted", ...ordered]);
  });

  it.each([
    ["a: 0..1, b: 0..1", "A"],
    ["b: 0..1, a: 0..1", "B"],
  ])("for the fields %s", (fields, first) => {
    const kept = keptIn(`type R = {${fields}}  var x: R = any  var y: R = any
      def latest = fold r = x for e in {x, y}: e
      invariant A: latest.a >= x.a  invariant B: x.b <= latest.b`);
    expect(kept).toEqual(["errors", first]);
  });

  it("for initial values that read others, or hide their errors", () => {
    const [choice, blocking, failing] = ["var n: 0..1 = any", "var m: 0..1 in 1..n", "var q: int = 1 div n"];
    const claim = "invariant I: q + q + q + q == 4";
    expect(keptIn([choice, blocking, failing, claim].join("\n"))).toEqual(["errors", "I"]);
    expect(keptIn([choice, failing, blocking, claim.replaceAll("q", "m")].join("\n"))).toEqual([]);
    expect(keptIn(`var n: int = 1  var q: int = n  ${claim}`)).toEqual(["errors", "I"]);
  });

  it.each(["a | b", "b | a"])("for a search over %s whose first element ends a recursion", (variants) => {
    const kept = keptIn(`type E = ${variants}  var x: E = a  action Stay { when ends(0)  x := a }
      def ends(n: int): bool = exists e in E: e == ${variants[0]} or ends(n + 1)  invariant I: x == a`);
    expect(kept).toEqual(["errors", "I"]);
  });

  it("for a conjunct that guards a smaller one", () => {
    const kept =
      keptIn(`var x: int = 1  action Stay { x := x }  def depth(n: int): int = if n <= 0 then 0 else depth(n - 1)
      invariant Guarded: x + x + x + x > 0 and 1 div x >= 0
      invariant Faulty: x + x + x + x > 0 and 0 div (x - 1) == 0
      invariant Unread: x < 0 => ${"1 + ".repeat(20)}1 == 0 and depth(x) == 0`);
    expect(kept).toEqual(["errors", "Guarded", "Unread"]);
  });
});
