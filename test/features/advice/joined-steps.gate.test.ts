import { describe, expect, it } from "vitest";
import { checkClaims } from "../../../src/check/check-claims.js";
import { present } from "../../../src/core/base/present.js";
import { applyEdits } from "../../../src/core/contracts/crash-caveat.js";
import { caveatCodeOf } from "../../../src/core/contracts/remarks/caveat.js";
import { type CompileOptions, check, compile } from "../../../src/index.js";
import { byGroup } from "../../support/remarks.js";

const LOCK = `var owner: 0..2 = 0
procedure acquire(me: 1..2) { take: when owner == 0  owner := me }
procedure release() { give: owner := 0 }
procedure resign(): bool { give: owner := 0  return false }
`;
const STEP_DOWN = "procedure stepDown(var flag: bool) { release()  flag := false }\n";
const ONE_LEADER = "invariant C: not (Node(1).leads and Node(2).leads)";
const RACE = "release()  leads := false";

const nodes = (work: string, rest = ONE_LEADER) => `process Node(i in 1..2) {
  var leads: bool = false
  start: acquire(i)  leads := true
  work: ${work}
}
${rest}\n`;

const FILES: Record<string, string> = {
  "same.steps": `spec Same\n${LOCK}${nodes(RACE, "")}`,
  "one.steps": "spec One\nvar n: 0..2 = 0\naction Up { when n == 0  n := 1 }\naction Down { n := 0 }",
  "down.steps":
    "spec Down\nprocedure stepDown(var o: 0..2, var flag: bool) { flag := free(o) }\nprocedure free(var o: 0..2): bool { g: o := 0  return false }",
};

function modelOf(text: string, options?: CompileOptions) {
  const { model, diagnostics } = compile(text, { read: (path) => present(FILES[path]), ...options });
  if (model === undefined) throw new Error(diagnostics[0]?.message);
  return model;
}

async function examine(text: string, options?: CompileOptions) {
  const model = modelOf(text, options);
  const result = await check(model, { engine: "reference" });
  expect(result.status).toBe("holds");
  const places = byGroup(result).findings.flatMap((each) =>
    each.code === "hidden race" ? model.source.slice(each.span) : [],
  );
  const [race] = byGroup(result).caveats.filter((each) => caveatCodeOf(each) === "hidden race");
  return { ...byGroup(result), places, race, model };
}

describe("code that runs in a step of another body", () => {
  it.each([
    [nodes(RACE), "leads := false"],
    [nodes("leads := resign()"), "leads := resign()"],
    [nodes("let kept = resign()  if not kept { leads := kept }"), "leads := kept"],
    [nodes("for k in 1..1 { release() }  leads := false"), "leads := false"],
    [STEP_DOWN + nodes("stepDown(leads)"), "flag := false"],
    [`def Clear(var flag: bool) { flag := false }\n${nodes("release()  Clear(leads)")}`, "Clear(leads)"],
    [`procedure rest(var flag: bool) { flag := false  r: skip }\n${nodes("owner := 0  rest(leads)")}`, "flag := false"],
    [nodes(RACE, "def Leaders = {k in 1..2: Node(k).leads}\ninvariant C: size(Leaders) < 2"), "leads := false"],
    [nodes(RACE, "invariant C: not (Node(1).leads and Node(2) at {work, release})"), "leads := false"],
    [nodes(RACE, "step invariant C: owner == 0 and owner' == 2 => not Node(1).leads"), "leads := false"],
    [nodes(RACE, 'refines C from "one.steps" with { n = size({k in 1..2: Node(k).leads}) }'), "leads := false"],
    [nodes(RACE, "property C: eventually always (Node(1).leads => owner == 1)"), "leads := false"],
    [`strongly fair ${nodes(RACE, "property C: owner != 1 until Node(1).leads")}`, "leads := true"],
    [nodes(RACE, "invariant C: Node(1).leads => 2 div owner == 2"), "leads := false"],
  ])("hides a race in %j", async (declarations, place) => {
    const text = `spec T\n${LOCK}${declarations}`;
    const { places, race } = await examine(text);
    expect(places).toEqual([place]);
    const { evidence, repair } = present(race);
    const { claims, faults } = present(evidence);
    const repaired = await checkClaims(modelOf(applyEdits(text, present(repair).edits)), { engine: "reference" });
    expect(repaired.status).toBe("fails");
    expect((repaired.faults[0] ?? repaired.claims[1])?.trace).toEqual(present(claims[0] ?? faults[0]).trace);
  });

  it.each([
    nodes("leads := false  release()"),
    nodes(RACE, "invariant C: owner <= 2"),
    nodes(RACE, "invariant C: Node(1).leads == (Node(1) at {work, release})"),
    nodes(RACE, "invariant C: Node(1) at release => Node(1).leads and owner == 1"),
    nodes(RACE, "property C: Node(1).leads ~> not Node(1).leads\nfairness weak: Node(1).work or Node(1).release"),
    nodes("leads := false  release()", "invariant C: owner == 1 or Node(1).leads => Node(1) at {work, release}"),
    `procedure rpc(): bool { call: either reply { return true } or { return false } }
fair process P { var ok: bool = false  start: skip  while not ok { ok := rpc() } }
fairness weak: P.rpc.reply\nproperty C: eventually P.ok`,
  ])("hides nothing in %j", async (declarations) => {
    const { places, race } = await examine(`spec T\n${LOCK}${declarations}`);
    expect([places, race]).toEqual([[], undefined]);
  });

  it("is a note if the claim holds once its `at` names the new label", async () => {
    const claim = "invariant C: Node(1).leads and not Node(1) at release => owner == 1";
    const { places, notes } = await examine(`spec T\n${LOCK}${nodes(RACE, claim)}`);
    expect(places).toEqual([]);
    expect(notes).toMatchObject([{ claims: ["C"], message: expect.stringContaining("would fail with a label") }]);
  });

  it("is found beside a refinement whose abstract spec has the same labels", async () => {
    const { places } = await examine(`spec T\n${LOCK}${nodes(RACE)}step refines Same from "same.steps"`);
    expect(places).toEqual(["leads := false"]);
  });

  it.each([
    ["start: work()", { claims: [{ kind: "deadlock" }], faults: [] }],
    ["start: assert owner == 0  work()", { claims: [], faults: [{ fault: { kind: "assert" } }] }],
  ])("hides the effect of a crash that reads it, with %j", async (start, caveat) => {
    const { places, race } = await examine(
      `spec T\n${LOCK}
procedure work() { var owns: bool = false  begin: acquire(1)  owns := true  free: owner := 0 }
process P { ${start}  end: skip  on crash { if P.work.owns { owner := 0 }  goto start } }`,
      { checksDeadlock: caveat.faults.length === 0 },
    );
    expect(places).toEqual(["owns := true"]);
    expect(race?.evidence).toMatchObject(caveat);
  });

  it("changes no count, and has one result in both engines", async () => {
    const { model, counts, remarks } = await examine(`spec T\n${LOCK}${nodes(RACE)}`);
    expect((await checkClaims(model)).counts).toEqual(counts);
    expect(await check(model, { engine: "generated" })).toMatchObject({ counts, remarks });
  });

  it("is searched with the chosen model, its constants, and labels in imported files", async () => {
    const claim = "invariant C: A + B < 2 or not (Node(1).leads and Node(2).leads)";
    const text = `spec T\nimport "down.steps"\nconst A = 0\nconst B = 0\n${LOCK}${nodes("stepDown(owner, leads)", claim)}
model first { holds C }\nmodel second with A = 1 { holds C }`;
    expect((await examine(text, { model: "second" })).race).toBeUndefined();
    const { places, race } = await examine(text, { model: "second", constants: { B: "1" } });
    expect(places).toEqual(["flag := free(o)"]);
    expect(race?.repair?.advice).toContain("in line 2 of down.steps");
  });

  it("says so if a limit ends the second search", async () => {
    const { model, counts } = await examine(`spec T\n${LOCK}${nodes("leads := false  release()")}`);
    const { status, caveats } = byGroup(await check(model, { engine: "reference", maxStates: counts.states }));
    expect(status).toBe("holds");
    expect(caveats).toMatchObject([
      { code: "hidden race undecided", claims: ["C"], details: { cut: { kind: "max-states" } } },
    ]);
  });
});
