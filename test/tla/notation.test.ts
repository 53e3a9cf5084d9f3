import { expect, it } from "vitest";
import { check, formatReport, formatTrace, formatValue, type Trace } from "../../src/index.js";
import { compileTla } from "../../src/tla/index.js";
import type { Datum } from "../../src/values/datum.js";
import { notationOf } from "../../src/values/notation.js";
import { present } from "../../src/values/value.js";
import { step } from "../support/results.js";

const string = (text: string): Datum => ({ string: text });
const record = (fields: Record<string, Datum>): Datum => ({ record: Object.entries(fields) });
const seq = (...items: Datum[]): Datum => ({ seq: items });
const map = (...entries: [Datum, Datum][]): Datum => ({ function: entries });

/** A trace of one variable. Step n has the argument `actors[n]`. */
function traceOf(name: string, values: readonly Datum[], actors: readonly Datum[] = []): Trace {
  const stepTo = (at: number) => (at === 0 ? undefined : step("Next", actors.slice(at - 1, at)));
  return {
    language: "tla",
    variables: [{ name, role: "variable", process: undefined }],
    states: values.map((value, at) => ({ step: stepTo(at), values: [value], shows: [] })),
  };
}

it.each<[Datum, string]>([
  [{ set: [false, true] }, "{FALSE, TRUE}"],
  [seq(1, seq()), "<<1, <<>>>>"],
  [record({ a: 1, b_2: string('say "\\"\n') }), String.raw`[a |-> 1, b_2 |-> "say \"\\\"\n"]`],
  [record({ "a b": 1 }), '("a b" :> 1)'],
  [map([0, { variant: "p" }], [2, -1]), "(0 :> p @@ 2 :> -1)"],
  [map(), "<<>>"],
])("writes %j as %s", (value, text) => expect(notationOf("tla").text(value)).toBe(text));

it.each<[Datum, Datum, string]>([
  [seq(record({ f: false }), 0), seq(record({ f: true }), 0), "x[1].f: FALSE → TRUE"],
  [map([seq(1, 2), 0]), map([seq(1, 2), 1]), "x[1, 2]: 0 → 1"],
  [map([seq(1), 0]), map([seq(1), 1]), "x[<<1>>]: 0 → 1"],
  [record({ "1": 0 }), record({ "1": 1 }), 'x["1"]: 0 → 1'],
  [record({ a: 1 }), record({ b: 1 }), "x: [a |-> 1] → [b |-> 1]"],
])("shows the change from %j to %j", (before, after, text) => {
  expect(formatTrace(traceOf("x", [before, after]))).toContain(text);
});

it("lists every key of a long function, and leaves the notation of other calls alone", () => {
  const long = map(...Array.from({ length: 20 }, (_, key): [Datum, Datum] => [key, false]));
  const text = formatTrace(traceOf("x", [long])).replace(/\s+/g, " ");
  expect(text).toContain(`x = ${notationOf("tla").text(long)}`);
  expect(formatValue(true)).toBe("true");
});

it("writes ITF without types, for values of any form", () => {
  const values = [string("idle"), seq(1), record({ "#set": true })];
  const { "#meta": meta, states } = JSON.parse(formatTrace(traceOf("x", values), { format: "itf" }));
  expect(meta.varTypes).toBeUndefined();
  expect(states.map(({ x }: { x: unknown }) => x)).toEqual([
    "idle",
    [{ "#bigint": "1" }],
    { "#map": [["#set", true]] },
  ]);
});

const ping = record({ type: string("ping"), from: 1, to: 2 });

it.each<[string, Datum, Datum]>([
  ["a set", { set: [] }, { set: [ping] }],
  ["a bag", seq(), map([ping, 1])],
  ["a queue for each process", seq(seq(), seq()), seq(seq(), seq(ping))],
])("draws a message in %s as an arrow", (_, empty, full) => {
  const diagram = formatTrace(traceOf("network", [empty, full, empty], [1, 2]), { format: "mermaid" });
  expect(diagram).toContain("p1->>p2: [type |-#62; #34;ping#34;");
});

it.each([String.raw`[type |-> "ping"] \in msgs`, String.raw`\E m \in msgs : m.type = "ping"`])(
  "shows a message as received if the guard %s finds it",
  async (guard) => {
    const text = String.raw`---- MODULE Ping ----
VARIABLES msgs, seen
Send(p) == msgs' = {[type |-> "ping"]} /\ UNCHANGED seen
HasMail == ${guard}
Notice(p) == HasMail /\ seen' = TRUE /\ UNCHANGED msgs
Spec == msgs = {} /\ seen = FALSE /\ [][Send(1) \/ Notice(2)]_<<msgs, seen>>
Unseen == ~seen
====`;
    const config = { name: "Ping.cfg", text: "SPECIFICATION Spec INVARIANT Unseen" };
    const model = present(compileTla(text, { name: "Ping.tla", config }).model);
    expect(formatReport(await check(model))).toContain('receives [type |-> "ping"] from msgs');
  },
);
