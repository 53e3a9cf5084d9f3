import { describe, expect, it } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { compile, createStepper, type RunOptions } from "../../../../src/index.js";
import { formatRun } from "../../../../src/tools/stepping/run-text.js";

function follow(spec: string, lines: string, options?: RunOptions) {
  return createStepper(present(compile(`${spec}\nrun r {\n${lines}\n}`).model)).follow("r", options);
}

async function verdictOf(spec: string, lines: string, options?: RunOptions): Promise<string> {
  const followed = await follow(spec, lines, options);
  return followed.kind === "fails" ? followed.reason : followed.kind;
}

describe("a refused line", () => {
  const FORMS = `spec Forms
    const Open = false
    var x: 0..3 = 0
    action Once { when Open  either one { x := 1 } or two { pick j in {1, 3} { x := j } } }
    action Twice { when Open  for k in 1..2 { either one { x := k } or two { pick j in 1..2 { x := j } } } }
    procedure wait() { hold: when Open }
    process P {
      on crash { either restart { goto a } or stop { goto done } }
      a: either near { when Open } or far { when Open  goto c }
      b: wait()
      c: if Open { goto a }
    }`;

  it.each([
    ...["Once (one, two)", "Once (one) with j = 1", "Once with j = 2", "Once with j = 1, j = 3", "P (restart)"],
    ...["P: a -> done", "P: a -> b (far)", "P: c (near)", "P: in a", "P: a -> c (crash)", "P (crash, near)"],
    ...["P: a -> done (crash, restart)", "P (near, far)", "P: wait.hold -> a"],
  ])("fails its run if no step has its form: %s", async (line) => {
    expect(await verdictOf(FORMS, `refused ${line}`)).toBe("error");
  });

  it.each([
    ...["Once (two) with j = 3", "Twice (one, two)", "Twice with j = 1, j = 2", "P: a -> c (far)", "P: c -> a"],
    ...["P: c -> a (crash, restart)", "P: wait.hold -> c", "P (near)"],
  ])("passes if only a guard or the state prevents the step: %s", async (line) => {
    expect(await verdictOf(FORMS, `refused ${line}`)).toBe("fits");
  });
});

describe.each(["sequential", "tso", "safe"])("under `memory %s`", (level) => {
  const SPLIT = `spec Split
    var x: 0..2 = 0
    var y: 0..2 = 0
    ${level === "sequential" ? "channel mail of 1..2 max 2  init { send 1 to mail }" : ""}
    process P(i in 0..1) {
      a: when x == 0 and y == 0
      b: ${level === "sequential" ? "receive m from mail" : "let m = y + 1"}  x := m  y := m
      c: x := 0
    }
    model m { memory ${level} }`;

  it.each([
    ["refused P(1): a -> b", "refused"],
    ["P(1): a -> b\nexpect P(1) at b and P(0) at a", "fits"],
    ["P: a -> b\nexpect P(0) at a or P(1) at a", "fits"],
    ["P(1): a\nexpect P(1) at a\nP(1): a -> b", "fits"],
    ["P(1): a -> b\nrefused P(1): b -> c with m = 1", "refused"],
    ["P(1): a -> b\nrefused P(1): b -> c with m = 2\nP(1): b -> c with m = 1\nrefused P(1): a -> b", "fits"],
    ["refused P(1): in c", "error"],
    ["refused P(1): in b", "fits"],
  ])("%j", async (lines, expected) => {
    expect(await verdictOf(SPLIT, lines)).toBe(expected);
  });
});

describe.each(["", "memory sequential", "memory tso", "memory safe"])("a branch or a choice under %j", (memory) => {
  const gate = (isOpen: boolean) => `spec Gate
    var a: bool = true
    var b: bool = ${isOpen}
    var inside: 0..2 = 0
    var seen: 0..2 = 0
    process P {
      wait: when a and b
            either enter { pick j in 1..2 { inside := j  seen := j } } or leave { skip }
    }
    process Flip { flip: a := not a  b := not b }
    model m { ${memory} }`;

  it.each(["P (enter)", "P: wait (leave)", "P with j = 2", "P (enter) with j = 1"])(
    "%s is tested behind a wait",
    async (line) => {
      const verdicts = (spec: string) => Promise.all([verdictOf(spec, line), verdictOf(spec, `refused ${line}`)]);
      expect(await verdicts(gate(true))).toEqual(["fits", "refused"]);
      expect(await verdicts(gate(false))).toEqual(["step", "fits"]);
    },
  );

  it("is the whole step if a later access decides it", async () => {
    expect(await verdictOf(gate(true), "P (enter)\nexpect P at done")).toBe("fits");
  });

  if (memory !== "memory sequential") return;
  it.each([
    ["P  P  P (enter) with j = 2\nexpect inside == 2 and seen == 0", "fits"],
    ["P  P  P with j = 2\nrefused P with j = 2", "refused"],
    ["P  P  P with j = 2\nrefused P with j = 1\nrefused P (leave)", "fits"],
    ["P\nrefused P (enter)", "refused"],
    ["refused P: in wait (enter)", "refused"],
    ["P: in wait with j = 2\nexpect inside == 2 and seen == 0", "fits"],
  ])("between two accesses: %j", async (lines, expected) => {
    expect(await verdictOf(gate(true), lines)).toBe(expected);
  });
});

it.each([
  ["P: sync -> write", "goes to `write`: for a crash, write `(crash)`"],
  ["P: sync -> write (torn)", "goes to `write`: for a crash, write `(crash, torn)`"],
  ["P (torn)", "together: for a crash, write `(crash, torn)`"],
  ["P: sync -> sync", "goes to `sync`"],
])("the line %s gets a hint on `(crash)` if a crash fits it", async (line, end) => {
  const spec = `spec Crash
    var disk: 0..2 = 0
    process P {
      write: disk := 1
      sync: disk := 2
      on crash { either torn { disk := 0  goto write } or clean { goto write } }
    }`;
  const followed = await follow(spec, `P\n${line}`);
  expect(followed.kind === "fails" && followed.details[0]?.slice(-end.length)).toBe(end);
});

it("a printed last part does not name a longer step to the same label", async () => {
  const spec = `spec Short
    var x: 0..2 = 0
    process P { a: either { x := 1 } or { x := 1  x := 2 }  b: x := 0 }
    model m { memory sequential }`;
  const stepper = createStepper(present(compile(spec).model));
  const start = present(stepper.initialStates()[0]);
  const steps = stepper.steps(start).filter(({ step }) => !step.isUnfinished);
  const printed = formatRun(stepper, { name: "r", start, steps });
  const followed = await createStepper(present(compile(`${spec}\n${printed}`).model)).follow("r");
  expect(followed, printed).toMatchObject({ kind: "fits", states: 1, steps: [{ state: steps[0]?.state }] });
});

describe("with `duplicating`", () => {
  const copies = (options = "") => `spec Copies
    var sent: 0.. = 0
    var got: 0.. = 0
    channel wire of int ${options}, duplicating
    action Send { when sent < 20  sent += 1  send sent to wire }
    action Take { receive == got + 1 from wire  got += 1 }
    action Again(n in 1..30) { receive == n from wire }
    invariant Sent: forall m in wire: m <= sent
    step invariant Rises: got' >= got`;
  const TWENTY = "Send  Take\n".repeat(20);

  it.each([
    ["expect got == 20", "fits"],
    ["expect got == 19", "expect"],
    ["expect len(wire) <= 20", "fits"],
    ["expect len(wire) < 20", "expect"],
    ["expect 7 in range(wire)", "expect"],
    ["expect len(wire) == 0", "expect"],
    ["refused Again(7)", "refused"],
    ["refused Again(21)", "fits"],
    ["Again(7)  Again(7)", "fits"],
    ["Take", "step"],
    ["until got == 21", "until"],
    ["until wire == []", "fits"],
    ["fails Sent", "fails"],
    ["fails deadlock", "fits"],
  ])("a run needs few states: %s", async (last, expected) => {
    expect(await verdictOf(copies(), TWENTY + last, { maxStates: 8 })).toBe(expected);
  });

  it("a `max` costs nothing if the run has room without its needless copies", async () => {
    expect(await verdictOf(copies("max 5"), `${TWENTY}refused Again(21)`, { maxStates: 8 })).toBe("fits");
    expect(await verdictOf(copies("max 5"), `${TWENTY}refused Again(7)`, { maxStates: 8 })).toBe("refused");
    expect(await verdictOf(copies("max 1"), `${TWENTY}refused Again(7)`)).toBe("fits");
    expect(await verdictOf(copies("max 1"), `${TWENTY}Again(7)`)).toBe("step");
    expect(await verdictOf(copies("max 1"), `${"Send  Take\n".repeat(19)}Send\nrefused Send`)).toBe("fits");
    expect(await verdictOf(copies("max 1"), `${TWENTY}expect len(wire) <= 1`)).toBe("fits");
    expect(await verdictOf(copies("max 20"), TWENTY, { maxStates: 8 })).toBe("fits");
    expect(await verdictOf(copies("max 1"), `${TWENTY}expect got == 20`)).toBe("fits");
  });

  it.each([
    ["len(wire) <= 1 and 1 div (7 - got) == 0", "error"],
    ["not (len(wire) > 1 or 1 div (7 - got) == 1)", "error"],
    ["not (wire == [] => 1 div (7 - got) == 1)", "error"],
    ["forall m in wire: 1 div (5 - m) > 9", "error"],
    ["few(7 - got)", "error"],
    ["len(wire) <= 1 and 1 div (8 - got) == 1", "fits"],
    ["len(wire) <= 1 and (got == 7 or 1 div (7 - got) == 0)", "fits"],
    ["len(wire) <= 1 and (9 in range(wire) => 1 div (7 - got) == 0)", "fits"],
  ])("`fails` hides no error that needs fewer copies: %s", async (claim, expected) => {
    const spec = `${copies()}
      def few(n) = len(wire) <= 1 and 1 div n == 0
      invariant Drained: got < 7 or (${claim})`;
    const lines = `${"Send ".repeat(7)}${"Take ".repeat(7)}\nfails Drained`;
    // A run without an error still needs few states.
    expect(await verdictOf(spec, lines, expected === "fits" ? { maxStates: 8 } : {})).toBe(expected);
  });

  it("a `max` still limits the search of an `until`", async () => {
    const spec = `spec Far
      var got: 0..200 = 0
      channel wire of 1..3 max 1, duplicating
      action Send(m in 1..3) { send m to wire }
      action Take { receive m from wire  when got < 200  got += 1 }`;
    expect(await verdictOf(spec, "until got == 200", { maxStates: 1000 })).toBe("fits");
  });

  it("only the lines up to one that sees a removal need all states", async () => {
    const lines = `Send\nexpect 1 in range(wire)\nTake\n${"Send  Take\n".repeat(19)}`;
    expect(await verdictOf(copies(), lines, { maxStates: 8 })).toBe("fits");
  });

  it.each([
    ["expect got == 20", []],
    ["refused Again(7)", [7]],
    ["Again(7)  Take", []],
  ])("a report has only the copies that it needs: %s", async (last, left) => {
    const followed = await follow(copies(), TWENTY + last);
    expect("steps" in followed && followed.steps.at(-1)?.state?.values).toEqual([20, 20, { seq: left }]);
  });
});

describe("repeat", () => {
  const TIMED = `spec Timed
    const Wait = 3
    var due: time = now + 4
    var n: 0..2 = 0
    action Up { when n < 2  n += 1 }
    action Ring { when now >= due }`;

  it.each([
    ["repeat Wait times Tick\nrefused Ring\nrepeat 1 times Tick\nRing", "fits"],
    ["repeat Wait - 1 times Up\nrepeat 0 times Ring\nexpect n == 2", "fits"],
    ["repeat 3 times Up", "step"],
  ])("takes its step that often: %s", async (lines, verdict) => {
    expect(await verdictOf(TIMED, lines)).toBe(verdict);
  });

  it.each(["n", "-1", "10001", "(Wait > 1)"])("refuses the number %s", async (count) => {
    expect(JSON.stringify(await follow(TIMED, `repeat ${count} times Up`))).toContain("E0660");
  });

  it.each(["true", "{1}"])("says that %s is no number", (count) => {
    const { diagnostics } = compile(`${TIMED}\nrun r {\nrepeat ${count} times Up\n}`);
    expect(diagnostics.map(({ code }) => code)).toEqual(["E0660"]);
  });
});
