import { expect, it } from "vitest";
import { fencesOf, filesOf } from "../../scripts/manual/blocks.mjs";
import { check, remarksOf } from "../../src/index.js";
import { textOf } from "../support/models.js";
import { modelOf } from "../support/spec.js";

const page = textOf("docs/textbook.md");
const vectorOperations = fencesOf(page).find(({ lines }) => lines[0]?.startsWith("def leq"));

/** Whole specs around the lines that the page shows. */
const TRAPS = [
  {
    name: "counter.steps",
    text: `spec Counter
      var inside: int = 0
      process P(i in 0..1) {
        cs: inside += 1  assert inside == 1  inside -= 1
      }`,
  },
  {
    name: "flags.steps",
    text: `spec Flags
      var up: 0..1 -> bool = [_: false]
      fair process P(i in 0..1) {
        ncs:   either { skip } or { goto done }
        raise: up[i] := true
               when not up[1 - i]
        cs:    up[i] := false  goto ncs
      }
      invariant Mutex: not (P(0) at cs and P(1) at cs)`,
  },
  {
    name: "broadcast.steps",
    text: `spec Broadcast
      channel inbox: 1..2 of bool
      process Sender {
        start: for j in 1..2 { send true to inbox[j] }
        end:   skip
        on crash { goto done }
      }
      invariant AllOrNone: Sender at done => inbox[1] == inbox[2]`,
  },
  {
    name: "vectors.steps",
    text: `spec Vectors
      type Node = 1..2
      type Clock = Node -> 0..2
      var V: Node -> Clock = [_: [_: 0]]
      ${vectorOperations?.lines.join("\n")}
      action Write(i in Node) { when V[i][i] < 2  V[i][i] += 1 }
      action Sync(i, j in Node) { V[i] := merge(V[i], V[j]) }
      invariant NoConflict: leq(V[1], V[2]) or less(V[2], V[1])`,
  },
  {
    name: "semaphore.steps",
    text: `spec Semaphores
      import "sync.steps"
      var s: Semaphore = weakSemaphore(1)
      fair process P(i in 1..2) {
        ncs:   either { skip } or { goto done }
        enter: semWait(s, i)
        cs:    skip
        leave: semSignal(s)  goto ncs
      }
      property Served: P(1) at {enter, enter.semWait} ~> P(1) at cs`,
  },
];

const files = [...filesOf(page), ...TRAPS];

/** The verdicts that the page states in words, without a console block. */
const VERDICTS: [file: string, verdict: string, remark?: string][] = [
  ["lock.steps", "fails"],
  ["counter.steps", "holds", "change never visible"],
  ["broadcast.steps", "holds", "no crash within broadcast"],
  ["vectors.steps", "fails"],
  ["semaphore.steps", "holds"],
];

it.each(VERDICTS)("%s %s", async (file, verdict, remark?: string) => {
  const result = await check(modelOf(files.find(({ name }) => name === file)?.text ?? ""));
  expect(result.status).toBe(verdict);
  if (remark !== undefined) expect(remarksOf(result).map(({ code }) => code)).toContain(remark);
});

/** The edits that the page describes in words. */
const EDITS: [file: string, before: string, after: string, verdict: string][] = [
  ["lock.steps", "raise:", "", "holds"],
  ["counter.steps", "inside -= 1", "leave: inside -= 1", "fails"],
  ["flags.steps", "when", "wait: when", "fails"],
  ["broadcast.steps", "send", "tell: send", "fails"],
  ["semaphore.steps", "1..2", "1..3", "fails"],
];

it.each(EDITS)("%s with `%s` changed to `%s` %s", async (file, before, after, verdict) => {
  const parts = files.find(({ name }) => name === file)?.text.split(before) ?? [];
  expect(parts).toHaveLength(2);
  expect(await check(modelOf(parts.join(after)))).toMatchObject({ status: verdict });
});
