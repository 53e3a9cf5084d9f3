import { describe, expect, it } from "vitest";
import { Source } from "../../../../src/core/base/source.js";
import { check, compile } from "../../../../src/index.js";
import { format } from "../../../../src/tools/editor/format/print.js";
import { modelOf } from "../../../support/spec.js";

const spec = (rest: string, [send, get] = ["", ""]) => `spec Post
var taken: bool = false
channel post of 1..2 max 1
action Send(n in 1..2)${send} { pick m in {3 - n} { send m to post } }
process P(i in {7}) {
  var got: 0..2 = 0
  get${get}:  receive k from post
        got := k
  keep: taken := got == 2
}
done when true
invariant Free: not taken
${rest}`;

async function stepsOf(text: string) {
  const { claims } = await check(modelOf(text));
  return claims.at(-1)?.trace?.states.flatMap(({ step }) => step ?? []) ?? [];
}

const [send, get] = [' says "{m} for {n}"', ' says "one" if k == 1 else "{i} has {got}"'];

describe("a narration", () => {
  it("sees the names of the inline form", async () => {
    const steps = await stepsOf(spec(`narration { Send${send}  P.get${get} }`));
    expect(steps.map(({ says }) => says)).toEqual(["2 for 1", "7 has 2", undefined]);
    expect(steps).toEqual(await stepsOf(spec("", [send, get])));
  });

  it("may precede its steps", async () => {
    const steps = await stepsOf(spec("").replace("var", `narration { Send${send} }\nvar`));
    expect(steps[0]?.says).toBe("2 for 1");
  });

  it("marks steps and names their participants, also for a whole process", async () => {
    const steps = await stepsOf(
      spec(`narration {
        Send marks "lie" if m != n  by "office"
        P marks "late" if taken  by "clerk {i}"  says "over" if taken
        P.get by "door"
      }`),
    );
    expect(steps.map(({ says, mark, actor }) => [says, mark, actor])).toEqual([
      [undefined, "lie", "office"],
      [undefined, undefined, "door"],
      ["over", "late", "clerk 7"],
    ]);
  });

  it("names no participant for a step with an error in the set of a parameter", async () => {
    const text = 'spec S  action A(v in {0}, w in {1 div v}) { skip }  narration { A by "clerk {v}" }';
    const { faults } = await check(modelOf(text));
    expect(faults.map(({ step }) => [step?.name, step?.actor])).toEqual([["A", undefined]]);
  });

  it.each([
    'model m { compare "" view taken ends not taken  fails Free }',
    'model m { compare "" view taken  states 3 }',
    "action ends { skip }  property Q: eventually taken ends  model m { }",
  ])("tells a variable `taken` from the operator in %s", (rest) => expect(compile(spec(rest)).diagnostics).toEqual([]));

  it("leaves its words free as names", () => {
    const text = "spec S  var by: bool = true  action narration { by := not by }  def marks = by";
    expect(compile(`${text}  step invariant compare: marks or taken narration`).diagnostics).toEqual([]);
  });

  it.each([
    ['narration { Sent says "" }', "E0218", "Sent"],
    ['narration { get says "" }', "E0218", "get"],
    ['narration { P.gets says "" }', "E0205", "gets"],
    ['narration { Send.get says "" }', "E0205", "get"],
    ['narration { Send says "b" }', "E0201", 'says "b"'],
    ['narration { P by "a" } narration { P by "b" }', "E0201", 'by "b"'],
    ['narration { P.keep says "{n}" }', "E0203", "n"],
    ['narration { P.keep marks "" if got }', "E0301", "got"],
    ['narration { P.keep says "{got\'}" }', "E0606", "got'"],
    ['model a { compare "" with b }', "E0650", "b"],
    ['model a { compare "" view taken2 }', "E0203", "taken2"],
    ['model a { compare "" view post ends 1 }', "E0301", "1"],
  ])("refuses %s", (rest, code, place) => {
    const { diagnostics, source } = compile(spec(rest, [send, ""]));
    expect(diagnostics.map(({ code, span }) => [code, span && source.slice(span)])).toEqual([[code, place]]);
  });

  it("is formatted in columns, with its comments", () => {
    const text = `spec S
narration {
  // first
  A    says "a" if p
       else "b"
       marks "c"

  P.L1 by "d"
}
model m {
  fails I
  compare "t" with n view x[1] ends p
  states 3
}
`;
    for (const given of [text, text.replace(/ +/g, " ")]) expect(format(new Source("", given))).toMatchObject({ text });
  });
});

it("a model declares its comparison", () => {
  const { chosen } = modelOf(
    spec('model a { compare "Alike" with b view P(7).got ends taken; fails Free } model b { }'),
  );
  expect(chosen?.comparison).toEqual({ title: "Alike", model: "b", view: "P(7).got", ends: "taken" });
  expect(chosen?.expectations).toHaveLength(1);
});
