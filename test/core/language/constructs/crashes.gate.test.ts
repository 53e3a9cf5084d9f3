import { describe, expect, it } from "vitest";
import { formatStep } from "../../../../src/core/report/step.js";
import { check, compile, format, formatReport, Source, simulate, stateGraph } from "../../../../src/index.js";
import { byGroup } from "../../../support/remarks.js";
import { engineOf, modelOf, onlyInitial } from "../../../support/spec.js";
import { checkWithBoth, statusesOf } from "../../../support/statuses.js";

const specOf = (rest: string): string => `spec S\nvar x: 0..3 = 0\n${rest}\n`;
const statuses = async (rest: string, abstract?: string) => statusesOf(await checkWithBoth(specOf(rest), abstract));
const errorsOf = (rest: string) =>
  compile(specOf(rest)).diagnostics.flatMap(({ code }) => (code.startsWith("E") ? code : []));

function firstSteps(rest: string) {
  const engine = engineOf(specOf(rest));
  return engine.branches(onlyInitial(engine)).map(({ step }) => step);
}

describe("on crash", () => {
  const stuck = "process P { a: when x == 1  on crash { x := 1  goto a } }";

  it("applies at every label, also at its own, but not at `done`", async () => {
    const process = `process P { a: skip  b: skip
      on crash { x := if P at b then 1 else if P at c then 2 else if P at done then 3 else 0  c: goto a } }`;
    const claims = "reachable AtB: x == 1  reachable AtC: x == 2  invariant NotAtDone: x < 3";
    expect(Object.values(await statuses(`${process} ${claims}`))).toEqual(["holds", "holds", "holds", "holds"]);
  });

  it("hides no deadlock, and the search goes on behind it", async () => {
    const result = await checkWithBoth(specOf(`${stuck} invariant Zero: x == 0`));
    expect(statusesOf(result)).toEqual({ deadlock: "fails", Zero: "fails" });
    expect(result.claims[0]?.waits?.map(({ text }) => text)).toEqual(["when x == 1"]);
    expect(await statuses(`${stuck} done when x == 0 invariant Zero: x == 0`)).toEqual({
      deadlock: "holds",
      Zero: "fails",
    });
  });

  it.each(["reference", "generated"] as const)("hides no deadlock from the walks of the %s engine", async (engine) => {
    const { claims } = await simulate(modelOf(specOf(stuck)), { engine, seed: 1 });
    expect(claims[0]).toMatchObject({ kind: "deadlock", status: "fails" });
  });

  it.each([
    ["pick k in 1..1000000000000 { when k > 500000000000 }", false],
    ["pick k in 1..1000000000000 { when x == 1 }", true],
    ["pick k in 1..5000 { when k == 4321 }", false],
    ["pick k in 1..5000 { when k == x }", true],
  ])("a walk draws from the wide set of %s, and finds a deadlock: %s", async (step, isDeadlock) => {
    const model = modelOf(specOf(`process P { a: ${step}  on crash { goto done } }`));
    for (const engine of ["reference", "generated"] as const) {
      const { claims, faults } = await simulate(model, { engine, seed: 1, runs: 2 });
      expect([claims[0]?.status === "fails", faults]).toEqual([isDeadlock, []]);
    }
  });

  it("is named in the report of a deadlock", async () => {
    const model = modelOf(specOf(stuck));
    expect(formatReport(await check(model), { model })).toContain("no enabled step (crashes do not count)");
  });

  it("lets a run end, so a violation behind it can be avoided", async () => {
    const model = modelOf(specOf(`${stuck} done when x == 0 invariant Zero: x == 0`));
    expect((await check(model, { why: true })).claims[1]?.choices?.pointOfNoReturn).toBe(0);
    expect((await stateGraph(model)).graph?.nodes.map(({ isEnd }) => isEnd)).toEqual([true, false, true]);
  });

  it("hides no deadlock from a process that runs alone", async () => {
    const text = specOf(`channel c of bool max 1, fifo
      process P { var ready: bool = false  a: when ready  send true to c  on crash { goto done } }
      process Q { q: x := 1 }`);
    expect(statusesOf(await checkWithBoth(text, "", { reduce: true }))).toEqual({ deadlock: "fails" });
  });

  it("makes no deadlock of a step that ends in an error", async () => {
    const { claims, faults } = await checkWithBoth(specOf("process P { a: x := x - 1  on crash { goto a } }"));
    expect([claims[0]?.trace, faults.length]).toEqual([undefined, 1]);
  });

  it("is not forced by fairness, and does not satisfy it", async () => {
    expect(await statuses(`strongly fair ${stuck} property F: eventually x == 1`)).toMatchObject({ F: "fails" });
    const flipping = "fair process P { a: skip  on crash { x := 1 - x  goto a } }";
    expect(await statuses(`${flipping} property F: eventually P at done`)).toMatchObject({ F: "holds" });
  });

  it("is no step for `enabled` and `taken`", async () => {
    const claims = "invariant E: enabled P => x == 1  step invariant T: taken P => x' == x";
    expect(await statuses(`${stuck} ${claims}`)).toMatchObject({ E: "holds", T: "holds" });
  });

  it("is allowed by a refined spec, which does not demand it", async () => {
    const abstract = `spec A var x: 0..3 = 0 fair ${stuck}`;
    const refines = 'refines A from "a.steps"';
    expect(await statuses(`fair ${stuck} ${refines}`, abstract)).toMatchObject({ A: "holds" });
    expect(await statuses(`process P { a: when x == 1 } ${refines}`, abstract)).toMatchObject({ A: "holds" });
    expect(await statuses(`${stuck} ${refines}`, abstract)).toMatchObject({ A: "fails" });
  });

  it("does not hide that the code of a label never runs", async () => {
    const { notes } = byGroup(
      await checkWithBoth(specOf("process P { a: when x == 2  on crash { x := 1  goto done } } done when true")),
    );
    expect(notes.map(({ message }) => message)).toEqual(["P never takes the step at `a`"]);
  });

  it("is a call of its own for a driver", () => {
    const engine = engineOf(specOf("process P { a: skip  on crash { goto a } }"));
    const branches = engine.calls().branches(onlyInitial(engine));
    expect(branches.map(({ calls }) => calls.map(({ name }) => name))).toEqual([["P.a", "P"], ["P.crash"]]);
  });

  it.each([
    ["var on: bool = true var crash: bool = on process P { a: on := crash crash := on on crash { goto a } }", []],
    ['def on { skip } process P { a: on crash says "c": goto a }', []],
    ["var taken: 0..3 = 0 process P { a: x := taken on crash { goto a } }", []],
    ["process P { on crash { goto a } a: skip }", []],
    ["process P { on crash { b: goto a } a: skip }", ["E0512"]],
    ["process P { a: if x == 0 { on crash { goto a } } }", ["E0512"]],
    ["process P { a: skip on crash { goto a } on crash { goto done } }", ["E0512"]],
    ["action A { on crash { goto done } }", ["E0512"]],
    ["process P { a: skip on crash { if x == 0 { goto a } } }", ["E0513"]],
    ["process P { a: skip on crash { b: skip } }", ["E0513"]],
    ["process P { crash: skip on crash { goto done } }", ["E0503"]],
    ["process P { a: let y = 1  x := y on crash { x := y  goto a } }", ["E0203"]],
    ["action A { either x { skip } or { skip } }", ["E0514"]],
    ['def M { either { skip } or says "s" { skip } } action A { M }', ["E0514"]],
  ])("%s has the errors %j", (rest, codes) => expect(errorsOf(rest)).toEqual(codes));
});

describe("named branches", () => {
  it("are listed by their step, also from a macro", () => {
    const steps = firstSteps(`def M { either { skip } or lost { skip } }
      action A { either { skip } or timeout { M } }
      process P { a: either reply { skip } or { skip }  on crash { either { goto a } or forever { goto done } } }`);
    expect(steps.map(formatStep)).toEqual([
      "A",
      "A (timeout)",
      "A (timeout, lost)",
      "P: a → done (reply)",
      "P: a → done",
      "P: a → a (crash)",
      "P: a → done (crash, forever)",
    ]);
  });

  it("have narration that replaces that of the step", () => {
    const steps = firstSteps(`process P {
        a says "waits": let n = 2
        either { skip } or says "inline {n}" { skip } or timeout { let m = 3  x := m }
        or late says "no" if false { skip }
        on crash { goto a }
      }
      narration { P.timeout says "{n} {m} {x}" marks "slow"  P by "host"  P.crash marks "down" }`);
    expect(steps.map(({ says, mark, actor }) => [says, mark, actor])).toEqual([
      ["waits", undefined, "host"],
      ["inline 2", undefined, "host"],
      ["2 3 3", "slow", "host"],
      ["waits", undefined, "host"],
      [undefined, "down", "host"],
    ]);
  });

  it("of one name share an entry, which can use the names of each", () => {
    const [step] = firstSteps(`process P {
      a: either late { let n = 1 } or { skip }  b: either late { skip } or { skip } }
      narration { P.late says "{n}" }`);
    expect(step?.says).toBe("1");
  });

  it("are suggested for a misspelt entry", () => {
    const text = specOf('action A { either timeout { x := x } or { skip } } narration { A.timout says "" }');
    expect(compile(text).diagnostics).toMatchObject([{ code: "E0205", hint: "did you mean `timeout`?" }]);
  });

  it("keep their form in `fmt`, as crashes do", () => {
    const text = specOf(`process P {
  wait: either reply { skip } or timeout says "at {x}" { goto wait }
  end:
  // A comment.
  on crash says "down" {
    x := 0
    goto wait
  }
}`).replace("spec S", "spec S\n");
    expect(format(new Source("s.steps", text))).toMatchObject({ text });
  });
});
