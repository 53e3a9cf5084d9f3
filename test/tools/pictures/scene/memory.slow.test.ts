import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { compileTla } from "../../../../src/features/assembly/tla/index.js";
import { compile } from "../../../../src/index.js";
import { overlaps } from "../../../../src/tools/pictures/geometry.js";
import { formatSceneSvg, type Scene, sceneOf, stageOf } from "../../../../src/tools/pictures/scene/scene.js";
import { createStepper } from "../../../../src/tools/stepping/stepper.js";
import { sceneOfFailure } from "./scenes.js";

const example = (name: string) => readFileSync(new URL(`../../../../examples/${name}.steps`, import.meta.url), "utf8");

/** Returns the scene after a step of each of these processes. */
function sceneAfter(text: string, name: string | undefined, processes = ""): Scene {
  const model = present(compile(text, { model: name }).model);
  const stepper = createStepper(model);
  const start = present(stepper.initialStates(1)[0]);
  const steps: ReturnType<typeof stepper.steps>[number][] = [];
  for (const each of processes)
    steps.push(present(stepper.steps(steps.at(-1)?.state ?? start).find(({ actor }) => actor === `P(${each})`)));
  return present(sceneOf(stepper.trace(start, steps), model));
}

const lastOf = ({ memory }: Scene) => present(memory?.frames.at(-1));
const linesOf = ({ memory }: Scene) => present(memory).codes.flatMap(({ lines }) => lines);
const nextOf = ({ memory }: Scene, card: number) =>
  present(memory).frames.map(({ processes }) => {
    const { code, line } = present(processes[card]);
    return memory?.codes[code]?.lines[line]?.label;
  });
const tla = (text: string, config: string) =>
  sceneOfFailure(compileTla(text, { name: "M.tla", config: { name: "M.cfg", text: `SPECIFICATION Spec ${config}` } }));

describe("a card", () => {
  it("has the reads of its unfinished step, its locals, and why it waits", () => {
    const scene = sceneAfter(example("bakery"), "paper", "112222");
    expect(lastOf(scene).processes).toMatchObject([
      { words: "choosing", reads: "has read: number[2] = 0", locals: "", wait: "", buffer: "" },
      { words: "number 1", reads: "", locals: "j = 1", wait: "waits because choosing[1] is true" },
    ]);
    expect(nextOf(scene, 1)).toEqual(["L1", "L1", "L1", "draw", "draw", "drawn", "L2"]);
    expect(scene.memory?.cells).toEqual(["choosing[1]", "choosing[2]", "number[1]", "number[2]"]);
    expect(lastOf(scene)).toMatchObject({ read: { frame: 4, cells: [2] }, write: { frame: 6, cells: [1] } });
  });

  it("has its store buffer, whose writes are not in memory", () => {
    const { processes, values, write } = lastOf(sceneAfter(example("bakery"), "x86", "111"));
    const expected = ["store buffer: choosing[1] := true, number[1] := 1", "store buffer: empty"];
    expect(processes.map(({ buffer }) => buffer)).toEqual(expected);
    expect([values, write]).toEqual([["false", "false", "0", "0"], undefined]);
  });

  it("follows its process into a procedure, and to its end", () => {
    const text = `spec S
      var n: 0..9 = 0
      procedure add(k: 0..9) {
        put says "it adds":
          n := n + k
      }
      process P(i in 1..2) {
        one: add(n + i)
      }`;
    const scene = sceneAfter(text, undefined, "2");
    expect(lastOf(scene).processes[1]).toMatchObject({ words: "in add", locals: "add.k = 2" });
    expect(linesOf(scene).map(({ label, text }) => `${label}: ${text}`)).toEqual([
      "one: add(n + i)",
      "put: n := n + k",
    ]);
    expect(lastOf(sceneAfter(text, undefined, "22")).processes[1]).toMatchObject({ words: "done", code: 0, line: -1 });
    const svg = formatSceneSvg(sceneAfter(text, undefined, "22"), 2);
    expect([svg.match(/>add\(n \+ i\)</g)?.length, svg.match(/next-line/g)?.length]).toEqual([2, 1]);
  });

  it("separates the statements of one line", () => {
    const text = `spec S
      var a: 0..9 = 0
      process P(i in 1..2) {
        one: either { when a > 8  a := 0 } or { skip }  // a comment
        two: if a == 0 { a := 1 } else { a := 2 }  goto one
      }`;
    expect(linesOf(sceneAfter(text, undefined)).map((line) => line.text)).toEqual([
      "either { when a > 8; a := 0 } or { skip } // a comment",
      "if a == 0 { a := 1 } else { a := 2 }; goto one",
    ]);
  });
});

describe("the mark of a read", () => {
  const text = `spec S
    var x: 0..9 = 0
    process P(i in 1..2) {
      look: when x < 9
      rest: skip
      put: x := 5
      add: x := x + 1
    }`;

  it.each([
    ["1", { frame: 1, cells: [0] }],
    ["11", { frame: 1, cells: [0] }],
    ["1121", undefined],
    ["1111", undefined],
    ["11112", { frame: 5, cells: [0] }],
  ])("is only around the value that was read: %s", (processes, read) => {
    expect(lastOf(sceneAfter(text, undefined, processes)).read).toEqual(read);
  });

  it("is pale after its step, like that of a write", () => {
    const svgAfter = (processes: string) => formatSceneSvg(sceneAfter(text, undefined, processes), processes.length);
    expect(svgAfter("1")).toContain(">P(1) read<");
    expect(svgAfter("1")).not.toContain(' opacity="0.25"');
    expect(svgAfter("11")).toMatch(/ opacity="0.25".*>last read</s);
    expect(svgAfter("1112")).toMatch(/ opacity="0.25".*>P\(2\) read<.*>last write</s);
  });
});

describe("the constants of a model", () => {
  it.each([
    ["bakery", "paper", "when not choosing[j]", ""],
    ["bakery", "hasty", "when true", "with Hasty = true; usually “not choosing[j]”"],
    ["dijkstra", "hasty", "for j in {} {", "with Hasty = true; usually “Proc \\ {i}”"],
  ])("show in the code of %s, %s", (name, model, text, note) => {
    const lines = linesOf(sceneAfter(example(name), model));
    expect(lines.find((line) => line.text === text)).toMatchObject({ note });
    expect(lines.filter(({ isChanged }) => isChanged)).toHaveLength(note === "" ? 0 : 1);
  });

  it.each([
    ["def ok(k: int) = Fast and x > 0 or x > k", "not ok(i + 1)", "not (x > 0 or x > i + 1)"],
    ["def ok(k: int) = if Fast then k * 2 else k", "ok(i + 1) > x", "(i + 1) * 2 > x"],
    ["def ok(k: int) = Fast and x == k", "ok(i) == ok(1)", "(x == i) == (x == 1)"],
    ["def ok(k: int) = Mode == b or x == k", "ok(i)", "true"],
    ["def ok(k: int) = Fast and exists i in 1..2: i > k", "ok(i)", "ok(i)"],
    ["def ok(k: int): bool = k == 0 or (Fast and ok(k - 1))", "x == 0 or ok(i)", /^x == 0 or /],
    ["", "x < Limit", "x < 3"],
    ["", "x < 2 * if Fast then x + 1 else 0", "x < 2 * (x + 1)"],
    ["", "x > 0 and if Fast then x == 1 or x == 2 else false", "x > 0 and (x == 1 or x == 2)"],
    [
      "def ok = Fast and x > 0 and exists j in {1}: j > x",
      "ok or x > 5",
      "(x > 0 and exists j in {1}: j > x) or x > 5",
    ],
  ])("keep the meaning with %s, of %s", (definition, condition, expected) => {
    const text = `spec S
      type Kind = a | b
      const Fast = false
      const Mode = a
      const Limit = 2
      var x: 0..9 = 0
      ${definition}
      process P(i in 1..2) { go: when ${condition} }
      model m with Fast = true, Mode = b, Limit = 3 { }`;
    const [line] = linesOf(sceneAfter(text, "m"));
    expect(line?.isChanged).toBe(true);
    expect(line?.text.replace("when ", "")).toEqual(
      typeof expected === "string" ? expected : expect.stringMatching(expected),
    );
  });
});

describe("PlusCal", () => {
  it("shows the code beside a comment, and none inside it", async () => {
    const text = `---- MODULE M ----
(* --algorithm M {
variables x = 0;
process (P \\in {1, 2}) {
  one: x := 1;
  (* earlier (* and wrong *):
     x := 2;
  *)
  two:
    (* now *) x := 3;
    skip
}
} *)
Zero == x = 0
====`;
    const lines = linesOf(present(await tla(text, "INVARIANT Zero")));
    expect(lines.map(({ label, text }) => `${label} ${text}`)).toEqual(["one x := 1;", "two x := 3;", " skip"]);
  });

  it("has procedures, locals and the values of switches", async () => {
    const text = String.raw`
---- MODULE M ----
EXTENDS Naturals, Sequences
CONSTANT Atomic
(* --algorithm Ticket {
  variables next = 0, serving = 0;
  macro bump(x) { x := x + 1 }
  procedure acquire() variables mine = 0; {
    take: mine := next;
          if (Atomic) { bump(next) }
          else {
    incr:   next := mine + 1 };
    spin: await serving = mine;
          return
  }
  process (T \in 1..2) variables rounds = 0; {
    start: while (rounds < 2) {
      call acquire();
    cs: skip; \* critical section
    leave: bump(serving);
      rounds := rounds + 1
    }
  }
} *)
Mutex == ~(pc[1] = "cs" /\ pc[2] = "cs")
====
`;
    const scene = present(await tla(text, "CONSTANT Atomic = FALSE INVARIANT Mutex"));
    expect([...new Set(nextOf(scene, 0))]).toEqual(["start", "take", "incr", "spin", "cs"]);
    const all = present(scene.memory).frames.flatMap(({ processes }) => processes);
    expect(all).toContainEqual(expect.objectContaining({ words: "in acquire", locals: "mine = 0, rounds = 0" }));
    expect(linesOf(scene).find(({ text }) => text.includes("Atomic"))?.note).toBe("with Atomic = FALSE");
    expect(scene.memory?.cells).toEqual(["next", "serving"]);
  });

  it("says why each process waits in a deadlock", async () => {
    const text = String.raw`
---- MODULE M ----
EXTENDS Naturals
N == 3
(* --algorithm Phil
variables fork = [i \in 0..N-1 |-> "free"], meals = 0;
process Philosopher \in 0..N-1
begin
Think:
  while TRUE do
    Left:
      await fork[self] = "free";
      fork[self] := "taken";
    Right:
      await fork[(self + 1) % N] = "free";
      fork[(self + 1) % N] := "taken";
    Eat:
      if meals < 1 then
        meals := meals + 1;
      end if;
      fork[self] := "free" || fork[(self + 1) % N] := "free";
  end while;
end process;
end algorithm; *)
====
`;
    const scene = present(await tla(text, ""));
    for (const { wait } of lastOf(scene).processes) expect(wait).toMatch(/^waits because fork\[.*\] is "taken"/);
    expect(linesOf(scene).map(({ depth }) => depth)).toEqual([0, 1, 1, 1, 1, 1, 2, 1, 1, 0]);
  });
});

describe("the stage", () => {
  it.each([3, 7])("shows the next line of each of %i processes, in any room", (count) => {
    const scene = sceneAfter(example("bakery").replace("N = 2", `N = ${count}`), "x86", "11111222");
    for (const [width, height] of [
      [960, 540],
      [960, 380],
      [390, 600],
      [100, 100],
    ] as const) {
      const stage = stageOf(scene, { width, height });
      const { cards, panel, views } = present(stage.layout);
      const boxes = [...cards, panel];
      expect(boxes.filter((one, at) => boxes.slice(0, at).some((other) => overlaps(one, other)))).toEqual([]);
      if (height < 380) continue;
      for (const [at, { processes }] of present(scene.memory).frames.entries())
        for (const [card, { line }] of processes.entries()) {
          const { first, end } = present(views[at]?.[card]);
          expect(first <= line && line < end, `${width} × ${height}`).toBe(true);
        }
    }
  });

  it("keeps the cells that were used, if not all fit", () => {
    const names = [..."abcdefgh"];
    const text = `spec S
      ${names.map((name) => `var ${name}: 1..5 -> bool = [_: false]`).join("\n")}
      process P(i in 1..2) { go: h[5] := true }`;
    const svg = formatSceneSvg(sceneAfter(text, undefined, "1"));
    expect(svg).toContain(">h[5]<");
    expect(svg).toMatch(/>and \d+ more</);
  });
});
