import { describe, expect, test } from "vitest";
import { checkClaims } from "../../../src/check/check-claims.js";
import type { CheckOptions } from "../../../src/check/options.js";
import { modelOf } from "../../support/spec.js";

describe.each(["reference", "generated"] as const)("split steps in the %s engine", (engine) => {
  async function check(text: string, options: CheckOptions = {}) {
    const model = modelOf(`spec S\n${text}\nmodel machine { memory sequential }`, "machine");
    const result = await checkClaims(model, { engine, continue: true, ...options });
    expect(result.faults).toEqual([]);
    const open = result.claims.filter(({ status }) => status !== "holds");
    return { states: result.counts.states, verdicts: open.map(({ name, status }) => `${name} ${status}`) };
  }

  test("let a claim and a crash see the local of a procedure", async () => {
    const { verdicts } = await check(`
      var x: 0..2 = 0
      var isTorn: bool = false
      procedure put() {
        var busy: bool = false
        var begun: bool = false
        both: busy := true  begun := true  x := 1  x := 2  busy := false  begun := false
      }
      process P {
        run: put()
        rest: skip
        on crash { when P at put  isTorn := P.put.begun  goto rest }
      }
      invariant Idle: P at put => not P.put.busy
      invariant Whole: not isTorn`);
    expect(verdicts).toEqual(["Idle fails", "Whole fails"]);
  });

  test("read the fields of a literal as they are written", async () => {
    const { verdicts } = await check(`
      var x: 0..1 = 0
      process W { up: x := 1 }
      process R {
        var r: {a: 0..1, b: 0..1} = {a: 0, b: 0}
        look: r := {b: x, a: x}
      }
      invariant Rises: R.r.b <= R.r.a
      invariant Falls: R.r.b >= R.r.a`);
    expect(verdicts).toEqual(["Falls fails"]);
  });

  test("do not take back a read that precedes a blocked choice", async () => {
    const { verdicts } = await check(`
      var ready: bool = false
      channel bell of bool max 1
      process W { up: ready := true }
      process R { look: if not ready { either { receive true from bell } or { receive false from bell } } }`);
    expect(verdicts).toEqual(["deadlock fails"]);
  });

  test("let others run before an assertion on a ghost", async () => {
    const text = `spec S
      var owner: 0..2 = 0
      var x: 0..2 = 0
      process P(i in 1..2) { cs: owner := i  x := i  assert owner == i }
      model machine { memory sequential except owner }`;
    const { faults } = await checkClaims(modelOf(text, "machine"), { engine });
    expect(faults.map(({ fault }) => fault.kind)).toEqual(["assert"]);
  });

  test("let others run before an assertion on their local", async () => {
    const text = `spec S
      var go: bool = false
      process P { up: go := true  assert not Q.seen }
      process Q { var seen: bool = false  look: seen := go }
      model machine { memory sequential }`;
    const { faults } = await checkClaims(modelOf(text, "machine"), { engine });
    expect(faults.map(({ fault }) => fault.kind)).toEqual(["assert"]);
  });

  test("do not take back their only write at a pick that a constant leaves empty", async () => {
    const { verdicts } = await check(`
      const N = 0
      var x: 0..1 = 0
      process P { up: x := 1  pick k in 1..N { skip } }
      done when true
      invariant Low: x == 0`);
    expect(verdicts).toEqual(["Low fails"]);
  });

  test("do not take back their only read at an empty pick", async () => {
    const { verdicts } = await check(`
      var ready: bool = false
      process W { up: ready := true }
      process R { var jobs: set of bool = {}  look: if not ready { pick job in jobs { skip } } }`);
    expect(verdicts).toEqual(["deadlock fails"]);
  });

  test.each([
    ["when heard[t]", ["deadlock fails"]],
    ["skip", []],
  ])("can wait for any symmetric value first, if the sender runs `%s`", async (between, expected) => {
    const { verdicts } = await check(`
      type T = symmetric 2
      var heard: T -> bool = [_: false]
      channel c: T of bool
      process R { all: for t in T { receive true from c[t]  heard[t] := true } }
      process W { all: for t in T { tell: send true to c[t]  rest: ${between} } }`);
    expect(verdicts).toEqual(expected);
  });

  test.each([
    ["over", "holds"],
    ["not over", "fails"],
  ])("overlap with an atomic write only if its later `when %s` passes", async (condition, status) => {
    const text = `spec S
      var x: 0..2 = 0
      var over: bool = false
      process P { both: x := 1  over := true }
      process Q { late: x := 2  when ${condition} }
      done when P at done
      model machine { memory safe  atomic Q.late }`;
    expect((await checkClaims(modelOf(text, "machine"), { engine })).status).toBe(status);
  });

  test("do not evaluate a wait again after it has passed", async () => {
    const { verdicts } = await check(`
      var q: seq of bool max 1 = [true]
      var x: 0..2 = 0
      process W { clear: when x == 1  q := [] }
      process R { look: when q[1]  x := 1  x := 2 }
      done when R at done`);
    expect(verdicts).toEqual([]);
  });

  test("keep verdicts of linearizability with symmetry and without dead locals", async () => {
    const counter = (add: string): string => `
      type T = symmetric 2
      var n: T -> 0..2 = [_: 0]
      var all: 0..2 = 0
      procedure add(t: T) { up: ${add} }
      procedure get(): 0..4 { look: return all + sum(n[t] for t in T) }
      process P(t in T) {
        var seen: 0..4 = 0
        first: add(t)
        second: seen := get()
      }
      linearizable Counter from c: 0..2 = 0 { add(_) becomes c + 1, get() returns c }`;
    const full = await check(counter("n[t] += 1"), { symmetry: false });
    const symmetric = await check(counter("n[t] += 1"));
    const reduced = await check(counter("n[t] += 1"), { reduce: true });
    expect([full, symmetric, reduced].flatMap(({ verdicts }) => verdicts)).toEqual([]);
    expect(symmetric.states).toBeLessThan(full.states);
    expect(reduced.states).toBeLessThan(symmetric.states);
    expect((await check(counter("all += 1"), { reduce: true })).verdicts).toEqual(["Counter fails"]);
  });
});
