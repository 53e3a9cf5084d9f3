import { describe, expect, it } from "vitest";
import { adviseOnSize } from "../../src/check/report/advice/large-search.js";
import { present } from "../../src/core/base/present.js";
import { compile } from "../../src/features/assembly/steps/compile.js";
import { checked, failing } from "../features/time/support.js";
import { modelOf } from "../support/spec.js";

/** Returns the pieces of code in the hint of the only error. */
function codeOfHint(text: string): string[] {
  const { diagnostics } = compile(`spec S\n${text}`);
  expect(diagnostics.map(({ code }) => code)).toEqual(["E0135"]);
  return Array.from(diagnostics[0]?.hint?.matchAll(/`(.*?)`/g) ?? [], ([, code]) => present(code));
}

const failuresOf = async (text: string) => failing(await checked(`spec S\n${text}\ndone when true`));

describe("a hint on time has a working form, which keeps the bug", () => {
  it("for a clock", async () => {
    const [declaration, test] = codeOfHint("clock now\nvar n: bool = true");
    expect(await failuresOf(`${declaration}\ninvariant Young: not (${test})`)).toEqual(["Young"]);
  });

  it.each(["10s", "10ms", "10min"])("for the unit of %s", async (duration) => {
    const [ticks] = codeOfHint(`const TTL = ${duration}`);
    const spec = `const TTL = ${ticks}  var start: time = now  invariant Young: now < start + TTL`;
    expect([ticks, await failuresOf(spec)]).toEqual(["10", ["Young"]]);
  });

  it.each([
    "either { receive _ from replies } or after 3s { skip }",
    "either { receive _ from replies } or after Limit { skip }",
    "after 3s",
  ])("for `%s`", async (wait) => {
    const head = "const Limit = 3\nchannel replies of bool, delay 4\n";
    const [declaration, start, guard] = codeOfHint(`${head}process P {\n wait: ${wait}\n}`);
    const spec = (delay: number) => `${head.replace("4", String(delay))}${declaration}
      process P { ask: send true to replies  ${start}
        wait: either { receive _ from replies  goto done } or { ${guard} }
        late: skip }
      invariant Patient: not P at late`;
    expect([await failuresOf(spec(4)), await failuresOf(spec(2))]).toEqual([["Patient"], []]);
  });

  it.each(["5", "5s"])("for `~> q within %s`", async (bound) => {
    const [declaration, begin, end, claim] = codeOfHint(`property P: true ~> false within ${bound}\n`);
    const spec = (ticks: number) => `${declaration}
      process P { ask: since := ${begin}  answer within ${ticks}: since := ${end} }\n${claim}`;
    expect([await failuresOf(spec(6)), await failuresOf(spec(5))]).toEqual([["InTime"], []]);
  });
});

it.each([
  ["now", "time = now"],
  ["t", "time = now"],
  ["(2 + now) - 1", "time = now"],
  ["max(t, now) + 1", "time = now"],
  ["min(now - t, 3)", "int = 0"],
])("the hint that keeps `%s` in a local declares a `%s`", (value, declared) => {
  const { diagnostics } = compile(`spec S  var t: time = now  process P { a: let x = ${value}  b: when x == x }`);
  expect(diagnostics.map(({ hint }) => hint)).toContainEqual(expect.stringContaining(`var x: ${declared}`));
});

async function adviceOn(text: string): Promise<string> {
  return adviseOnSize(await checked(text, { maxStates: 3 }), modelOf(text)).join("\n");
}

describe("a check that is cut off", () => {
  const lease = (clock: string, type: string) => `spec S  ${clock}
    var expiry: ${type} = now  var holders: 0..2 = 0
    action Grant { when now >= expiry and holders < 2  expiry := now + 20  holders += 1 }
    invariant One: holders <= 1`;

  it("finds a clock that is written by hand", async () => {
    const advice = await adviceOn(lease("var now: int = 0  action Tick { now += 1 }", "int"));
    expect(advice).toContain("If `now` is physical time, remove it and Tick.");
    expect(failing(await checked(lease("", "time")))).toEqual(["One"]);
  });

  it.each([
    "action Write { n += 1 }  action Read { when m < n  m += 1 }",
    "action Draw { when n < m + 2  n += 1 }  action Serve { when m < n  m += 1 }",
    "action Up { n += 1 }  action Reset { when n > m + 2  n := 0 }",
  ])("takes no other counter for a clock: %s", async (actions) => {
    expect(await adviceOn(`spec S  var n: int = 0  var m: int = 0  ${actions}`)).not.toContain("physical");
  });

  it("names the longest span of a timed spec", async () => {
    expect(await adviceOn(lease("", "time"))).toContain("`expiry` has the longest span, 20 ticks.");
    const slow = lease("channel wire of bool, delay 30", "time");
    expect(await adviceOn(slow)).toContain("`wire` has the longest span, 30 ticks.");
  });
});
