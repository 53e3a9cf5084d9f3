import { expect, it } from "vitest";
import { joinRemarks, listNew } from "../../../../src/check/remarks/join.js";
import { findingOn } from "../../../../src/core/contracts/finding.js";
import { noteOn } from "../../../../src/core/contracts/note.js";
import { type Remark, remarkOn } from "../../../../src/core/contracts/remark.js";
import { type Caveat, remarksOnCaveat } from "../../../../src/core/contracts/remarks/caveat.js";

const at = (start: number) => ({ start, end: start + 1 });
const onGhost = (claims: string[], start = 1, message = "reads g") =>
  remarkOn("program reads a ghost", { claims, span: at(start), message });
const untaken = (name: string): Remark => findingOn("step never taken", { name, span: at(1) });

it("keeps the order of the first list, and appends only what is new", () => {
  const [a, b, c] = [untaken("A"), untaken("B"), untaken("C")];
  expect(joinRemarks([b, a], [a, c, b])).toEqual([b, a, c]);
});

it("makes one remark of two that differ only in their claims", () => {
  expect(joinRemarks([onGhost(["A"])], [onGhost(["B", "A"])])).toEqual([onGhost(["A", "B"])]);
});

it("keeps a remark on a further claim, and two that the later list has on the same claims", () => {
  const later = [onGhost(["B"], 2), onGhost(["B"], 3)];
  expect(joinRemarks([onGhost(["A"])], later)).toEqual([onGhost(["A"]), ...later]);
});

it.each([[["B"]], [["A", "B"]]])("a remark on %j is covered only at the same place", (claims) => {
  const [here, elsewhere] = [onGhost(claims, 1, "other words"), onGhost(claims, 2)];
  expect(listNew([here, elsewhere], [onGhost(["A", "B"])])).toEqual([elsewhere]);
});

it("tells apart the growing parts of one variable", () => {
  const growth = (part: string): Remark => noteOn("variable grows", { name: "s", part, message: "", span: at(1) });
  expect(listNew([growth("s.a"), growth("s.b")], [growth("s.a")])).toEqual([growth("s.b")]);
});

it("takes an unreached label for the untaken step that it is under a constraint", () => {
  expect(listNew([findingOn("label never reached", { name: "A", span: at(1) })], [untaken("A")])).toEqual([]);
});

it("does not take a note for the remark with its trace", () => {
  const about = { span: at(1), message: "a race" };
  const later = [remarkOn("possible hidden race", { ...about, claims: ["A"], evidence: { claims: [], faults: [] } })];
  expect(listNew(later, [untaken("A"), noteOn("possible hidden race", { ...about, name: "A" })])).toEqual(later);
});

it("keeps the remarks of one search for each caveat", () => {
  const caveat = (code: Caveat["code"], reason: string) =>
    remarksOnCaveat({ code, claims: [], faults: [], undecided: { claims: ["A"], reason } });
  const [crash, call] = [caveat("crash at done", "first"), caveat("hidden race", "first")];
  expect(joinRemarks(crash, [...caveat("crash at done", "later"), ...call])).toEqual([...crash, ...call]);
});
