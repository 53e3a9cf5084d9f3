import { describe, expect, test } from "vitest";
import { check } from "../../../src/index.js";
import { byGroup } from "../../support/remarks.js";
import { modelOf } from "../../support/spec.js";

/** A design with a constant `Bug`, up to its arm that chooses. `twin` is that arm for one value. */
interface Design {
  readonly text: string;
  readonly arm: string;
  twin(value: number): string;
}

const allocator = (id: string, crash = ""): Design => ({
  text: `type Id = ${id}
    var used: set of Id = {}
    procedure alloc(): Id? {
      var found: Id? = none
      look: if used == Id { return none }
            pick i in Id \\ used { found := i }
      take: if not Bug and found in used { goto look }
            used := used union {found}
      reply: return found
    }
    procedure release(i: Id) { give: used := used \\ {i} }
    process P(p in 1..2) {
      var mine: Id? = none
      ${crash}
      first: ${crash ? "skip" : "alloc()"}
      second: mine := alloc()
      third: if mine != none { release(mine) }
      stop: skip
    }
    linearizable L from free: set of Id = Id {
      release(i) becomes free union {i},
      alloc() when free == {} returns none,`,
  arm: "alloc() pick i in free becomes free \\ {i} returns i",
  twin: (i) => `alloc() when ${i} in free becomes free \\ {${i}} returns ${i}`,
});

const tokens: Design = {
  text: `var issued: 0..3 = 0
    procedure token(): 0..3 {
      var seen: 0..3 = 0
      load: seen := issued
      store: pick t in 1..3 when t > (if Bug then seen else issued) { issued := t  seen := t }
      reply: either { return seen } or { return 0 }
    }
    process P(p in 1..2) { first: token()  second: token() }
    linearizable L from newest: 0..3 = 0 pending max 4 {`,
  arm: "token() pick t in 1..3 when t > newest becomes t returns t pending 0",
  twin: (t) => `token() when ${t} > newest becomes ${t} returns ${t} pending 0`,
};

const queue: Design = {
  text: `var items: set of 1..3 = {}
    procedure put(v: 1..3) { add: items := items union {v} }
    procedure take(): 1..3 {
      var item: 1..3 = 1
      look: pick v in items { item := v }
      drop: if not Bug and item not in items { goto look }
            items := items \\ {item}
            return item
    }
    process Producer { start: put(1)  put(2)  put(3) }
    process Consumer(c in 1..2) { start: take() }
    linearizable L from held: set of 1..3 = {} {
      put(v) becomes held union {v},`,
  // `min` fails unless `when` is evaluated first.
  arm: "take() when held != {} pick v in min(held)..3 when v in held, rest in {held \\ {v}} becomes rest returns v",
  twin: (v) => `take() when ${v} in held becomes held \\ {${v}} returns ${v}`,
};

async function outcomeOf({ text }: Design, arms: string, hasBug: boolean, engine: "reference" | "generated") {
  const model = modelOf(`spec S const Bug = ${hasBug}\n${text}\n${arms} }\ndone when true`);
  const { claims, counts, faults, findings } = byGroup(await check(model, { engine }));
  const claim = claims.find(({ name }) => name === "L");
  expect(faults).toEqual([]);
  expect(findings).not.toContainEqual(expect.objectContaining({ code: "object never read" }));
  return { status: claim?.status, size: hasBug ? claim?.trace?.states.length : counts.states };
}

describe.each([
  [false, "holds"],
  [true, "fails"],
])("if Bug is %s, an arm that chooses %s", (hasBug, status) => {
  test.each(
    Object.entries({
      "an allocator": allocator("1..3"),
      "an allocator with crashes": allocator("1..3", "on crash { goto stop }"),
      "fencing tokens with timeouts": tokens,
      "an unordered queue": queue,
    }),
  )("for %s, like one arm for each value", async (_, design) => {
    const expected = await outcomeOf(design, [1, 2, 3].map(design.twin).join(",\n"), hasBug, "generated");
    expect(expected.status).toBe(status);
    expect(await outcomeOf(design, design.arm, hasBug, "generated")).toEqual(expected);
    expect(await outcomeOf(design, design.arm, hasBug, "reference")).toEqual(expected);
  });

  test("among symmetric values", async () => {
    const design = allocator("symmetric 3");
    expect(await outcomeOf(design, design.arm, hasBug, "generated")).toMatchObject({ status });
  });
});

const counter = (arm: string) =>
  modelOf(`spec S
    procedure down(): 0..2 { a: skip  b: return 1 }
    process P(p in 1..2) { start: down() }
    linearizable L from r: 0..2 = 1 { down() ${arm} }`);

test("a choice that ignores the object is a finding", async () => {
  const { findings } = byGroup(await check(counter("pick v in 0..2 becomes v returns v")));
  expect(findings).toContainEqual(expect.objectContaining({ code: "object never read" }));
});

test.each(["becomes r - 1 returns 1", "pick v in {r - 1} becomes v returns 1"])(
  "an error in the arm `%s` asks for a `when`, which leaves the bug visible",
  async (arm) => {
    expect((await check(counter(arm))).faults[0]?.fault.hint).toContain("give the arm a `when`");
    const { claims } = await check(counter(`when r > 0 ${arm}`));
    expect(claims).toContainEqual(expect.objectContaining({ name: "L", status: "fails" }));
  },
);
