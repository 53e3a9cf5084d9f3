import { describe, expect, it } from "vitest";
import { interpret } from "../../../src/core/interpreter/engine.js";
import { check, compile } from "../../../src/index.js";
import { modelOf, onlyInitial, stateText, successorsOf } from "../../support/spec.js";

/*
 * Under `memory`, an `atomic def` is one access. Its twin is a step of its own, which the model lists after `atomic`.
 * In each piece, `@` stands for a number that makes its labels unique.
 */

const PIECES: readonly [used: string, writtenOut: string][] = [
  ["x := 1", "x := 1"],
  ["y := 2", "y := 2"],
  ["r := y", "r := y"],
  ["r := swap(x, 2)", "one@: r := x  x := 2  end@: skip"],
  ["r := swap(y, x)", "held := x  one@: r := y  y := held  held := 0  end@: skip"],
  ["if cas(x, 0, 2) { y := 1 }", "one@: if x == 0 { x := 2  then@: y := 1 }  end@: skip"],
  ["if y == 0 and not cas(x, 1, 0) { r := 2 }", "if y == 0 { one@: if x == 1 { x := 0 } else { r := 2 } }  end@: skip"],
  ["wait@: when cas(x, 0, 1)  y := r", "one@: when x == 0  x := 1  end@: y := r"],
  [
    "var t@: 0..2 = 1  trade(t@, y)  x := t@  r := t@",
    "one@: held := y  y := 1  end@: x := held  r := held  held := 0",
  ],
];

const HEAD = `spec T
import "atomics.steps"
var x: 0..2 = 0
var y: 0..2 = 0
atomic def trade(var a, var b) { var old = a  a := b  b := old }
invariant I: true
`;

/** P runs its pieces in a procedure, and Q has a parameter. */
function specOf(level: string, pieces: readonly (readonly string[])[]): string {
  const [p, q] = pieces.map((own) => own.map((piece, at) => piece.replaceAll("@", String(at))).join("  "));
  const listed = (owner: string, body = "") => body.match(/one\d/g)?.map((label) => `atomic ${owner}.${label}`) ?? [];
  const locals = "var held: 0..2 = 0  var r: 0..2 = 0";
  return `${HEAD}
procedure f(): 0..2 { ${locals}  first: skip  ${p}  last: return r }
process P { var out: 0..3 = 3  start: out := f() }
process Q(i in 1..1) { ${locals}  var out: 0..3 = 3  first: skip  ${q}  last: out := r }
model m { memory ${level}  ${[...listed("f", p), ...listed("Q", q)].join("  ")} }`;
}

/** Returns the states without a successor, and the number of all. */
function outcomesOf(text: string): { readonly outcomes: readonly string[]; readonly states: number } {
  const engine = interpret(modelOf(text, "m"), []);
  const keyOf = (state: unknown): string => JSON.stringify(state);
  const initial = onlyInitial(engine);
  const states = new Map([[keyOf(initial), initial]]);
  const outcomes = new Set<string>();
  for (const state of states.values()) {
    const successors = successorsOf(engine, state);
    if (successors.length === 0) outcomes.add(String(stateText(engine, state).match(/\b(x|y|out) = [^,]*/g)));
    for (const next of successors) {
      if (next.state === undefined) outcomes.add("error");
      else states.set(keyOf(next.state), next.state);
    }
  }
  return { outcomes: [...outcomes].sort(), states: states.size };
}

describe.each(["sequential", "tso", "safe"])("under memory %s", (level) => {
  const count = Number(process.env.SPECS ?? 3);
  it.each(Array.from({ length: count }, (_, at) => at))("random spec %i ends like its twin", async (number) => {
    let seed = 7919 * (3 * number + level.length);
    const draw = () => {
      seed = (seed * 48_271) % 2_147_483_647;
      return PIECES[seed % PIECES.length] ?? [];
    };
    const pieces = [
      [draw(), draw()],
      [draw(), draw()],
    ];
    const [used = "", twin = ""] = [0, 1].map((side) =>
      specOf(
        level,
        pieces.map((own) => own.map((piece) => piece[side] ?? "")),
      ),
    );
    const { outcomes, states } = outcomesOf(used);
    expect(outcomes, used).toEqual(outcomesOf(twin).outcomes);
    const { counts } = await check(modelOf(used, "m"), { continue: true, engine: "generated" });
    expect(counts.states, used).toBe(states);
  });
});

it("makes a swap a fence, and splits a macro that is not atomic", () => {
  const canMissBoth = (use: (name: string) => string): boolean =>
    outcomesOf(`${HEAD}
      def plain(var w) { let old = w  w := 1  return old }
      process P { var out: 0..2 = 2  a: ${use("x")}  out := y }
      process Q { var out: 0..2 = 2  a: ${use("y")}  out := x }
      model m { memory tso }`).outcomes.some((each) => each.endsWith("out = 0,out = 0"));
  expect(canMissBoth((name) => `plain(${name})`)).toBe(true);
  expect(canMissBoth((name) => `swap(${name}, 1)`)).toBe(false);
});

it.each([
  ["a: y := 1  when cas(x, 0, 1)", "E0531"],
  ["a: when cas(x, y, 1)  y := 1", "E0531"],
  ["a: when swap(x, 1) == y  y := 1", "E0531"],
  ["a: when cas(x, 0, 1) and y == 0  y := 1", "E0531"],
  ["a: y := 1  on crash { swap(x, 1)  goto a }", "E0537"],
])("refuses %s", (body, code) => {
  const { diagnostics } = compile(`${HEAD}process P(i in 1..2) { ${body} }  model m { memory tso }`, { model: "m" });
  expect(diagnostics.map((each) => each.code)).toEqual([code]);
});
