import { expect, it } from "vitest";
import { spanOf } from "../../../src/core/base/editor/positions.js";
import { Source } from "../../../src/core/base/source.js";
import { createLanguageService } from "../../../src/tools/editor/service.js";

const SPEC = `spec Queue
const Size = 2
type Job = 1..Size
type State = idle | busy
var state: Job -> State = [k in Job: idle]
var seen: set of Job = {}
// A worker.
process Worker(j in Job) {
  poll: while true {
    if not (j in seen) {
      seen := seen union {j}
    } // added
    work: var next = busy
    if state[j] == busy { next := idle }
    state[j] := next
  }
}
process Clear {
  start: while true {
           when size(seen) > max(Size, 1) - 1
  clear:   seen := {}
         }
}
invariant Few: size(seen) <= Size
`;

function fixed(text: string): string {
  const service = createLanguageService();
  service.open("a.steps", text);
  const [fix] = service.codeActions("a.steps", { start: { line: 0, character: 0 }, end: { line: 99, character: 0 } });
  return (fix?.edit.changes["a.steps"] ?? []).reduceRight((old, { range, newText }) => {
    const { start, end } = spanOf(new Source("", text), range);
    return old.slice(0, start) + newText + old.slice(end);
  }, text);
}

it.each([
  [":= next", "= next"],
  ["== busy", "= busy"],
  ["== busy", '== "busy"'],
  ["const Size", "Size"],
  ["idle | busy", "idle, busy"],
  ["[k in Job: idle]", "idle"],
  ["set of Job", "set<Job>"],
  ["// A", "# A"],
  ["j in Job", "j: Job"],
  ["union {j}", "union j"],
  ["var next", "let next"],
  ["when size", "await size"],
  ["Few:", "Few"],
  ["Size, 1", "Size 1"],
  ["state[j] :=", "state(j) :="],
  ["state[j] ==", "state[j =="],
  ["size(seen) <=", "size(seen <="],
  ["true {", "true"],
  ["{ next := idle }", "next := idle"],
  ["idle }", "idle"],
  ["next\n  }", "next"],
  ["{}\n         }", "{}"],
  ["\n}\nprocess", "\nprocess"],
  ["}\ninvariant", "}}\ninvariant"],
])("restores %j from %j", (right, wrong) => {
  expect(SPEC).toContain(right);
  expect(fixed(SPEC.replace(right, wrong))).toBe(SPEC);
});

it("keeps words apart", () => {
  expect(fixed(`${SPEC}invariant Sure: !false`)).toBe(`${SPEC}invariant Sure: not false`);
});

it("corrects an error that hides another one", () => {
  const other = SPEC.replace(":= next", "= next");
  expect(fixed(other.replace("idle }", "idle"))).toBe(other);
});

it.each([
  ["union {j}", "+ {j}"],
  ["size(seen) <=", "seen.size <="],
  ["Job = {}", "Job"],
  ["== busy", '== "unheard"'],
  ["<= Size", "<= Size << 1"],
  [":= seen union {j}", "|= seen"],
  ["<= Size", "\u0338< Size"],
  ["size(seen) <= Size", "forall S in {seen}, x in Job: S == x + 1"],
])("has no fix if %j becomes %j", (right, wrong) => {
  const text = SPEC.replace(right, wrong);
  expect(fixed(text)).toBe(text);
});

it.each([
  "const Limit",
  "invariant I: ({1: false, 2: true})[1]",
  "invariant I: ([a |-> 2, b |-> 1]).b == 2",
  "invariant I: seen.size(1) == 0",
  "var round: range(1, 3) = 1",
  "var jobs: seq of Job max 2 = []  action A { jobs.pop() }",
  "var jobs: seq of Job max 2 = []  var last_job: Job = 1  action A { last_job := jobs.pop() }",
  "var n: Job = 1  action A { n =+ 1 }",
  "action A {\n  \\/ seen := {1}\n  \\/ seen := {2}\n}",
  'action A says "{Size +}" { skip }',
  "process Solo { go: skip }  invariant I: Solo(2) at go",
  "procedure ok(): bool { get: return true }  process Solo { go: await ok() }",
])("does not guess the meaning of %j", (wrong) => {
  expect(fixed(SPEC + wrong)).toBe(SPEC + wrong);
});
