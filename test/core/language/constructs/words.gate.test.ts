import { describe, expect, it } from "vitest";
import { check, compile, format, Source } from "../../../../src/index.js";
import { refusal } from "../../../support/meaning.js";

/* Words of the language where a name may stand. */

const letters = `spec Letters
type S = 1..2
type Letter = Ask(from: S, to: S, at: S, seq: S)
channel post of Letter max 1
var seq: S = 1
var place: S -> S = [from in S: from]

action Write(from, to in S) {
  when from != to
  send Ask(from, to, place[to], seq) to post
}
action Read {
  receive Ask(from, to, at, _) from post
  when to != from and at == to
  seq := from
}
process P(i in S) {
  from: place[i] := i
  at:   seq := seq
        goto from
}

invariant Kept: forall to in S: place[to] == to and (P(to) at at or P(to) at from)
reachable Two: seq == 2
`;

describe("`from`, `to`, `at` and `seq`", () => {
  it("are names like others, for both engines", async () => {
    const { model, diagnostics } = compile(letters);
    expect(diagnostics.map(({ message }) => message)).toEqual([]);
    if (model === undefined) throw new Error("no model and no error");
    const results = [await check(model, { engine: "reference" }), await check(model, { engine: "generated" })];
    const [reference, generated] = results.map(({ status, counts, claims }) => [
      status,
      counts,
      claims.map((claim) => [claim.name, claim.status]),
    ]);
    expect(generated).toEqual(reference);
    expect(reference?.[0]).toBe("holds");
  });

  it("stay what they are in the usual layout", () => {
    expect(format(new Source("letters.steps", letters))).toEqual({ text: letters });
  });

  it("no local variable is called `at`, as `P.at` is the place of a process", () => {
    expect(refusal("spec T process P { var at: 0..1 = 0  a: at := 1 } invariant I: P.at < 2")).toEqual([
      "E0117 a local variable cannot be called `at`, which means where a process is",
    ]);
  });
});

const before = "spec T\ntype S = 1..3\ntype M = Ask(a: S) | Two(a: S, b: S)\nvar x: S = 1\nchannel c of M max 1\n";

/** Places where a name is declared or bound, and used; `$` stands for it. */
const places = [
  "const $ = 3\nvar y: 0..9 = $",
  "type C = red | $\nvar y: C = $",
  "var $: S = 1\naction A { when $ == 1  x := $ }",
  "def f(i, $: S) = $ + i",
  "action A(i, $ in S) { x := $ }",
  "process P($ in S) { a: x := $ }",
  "process P { var $: S = 1  a: x := $ }",
  "action A { receive Ask($) from c  x := $ }",
  "action A { receive Two(i, $) from c  x := $ }",
  "action A { receive $ from c  skip }",
  "action A { let $ = x  x := $ }",
  "action A { pick $ in S { x := $ } }",
  "invariant J: forall $ in S: $ < 4",
  "invariant J: {$ + 1 for $ in S} == {2, 3, 4}",
  "invariant J: {$ in S: $ > 1} == {2, 3}",
  "var f: S -> S = [$ in S: $]",
];

describe("a reserved word as a name is refused by that name", () => {
  it.each(places)("%s", (place) => {
    for (const word of ["until", "set", "any", "in", "match", "done", "with", "union"]) {
      const [first] = refusal(`${before}${place.replaceAll("$", word)}\ninvariant I: x < 4\n`);
      expect(first).toBe(`E0117 \`${word}\` is a reserved word and cannot be a name`);
    }
  });
});
