import { expect, it } from "vitest";
import { formatBasis } from "../../../../src/check/report/verdict/basis.js";
import { check } from "../../../../src/features/assembly/check.js";
import { codesOf, specNamed } from "./support.js";

it.each([
  ["named_deadlock", [true, false]],
  ["hidden_deadlock", [false, true]],
  ["optional_loop", [true, false]],
  ["tripwire", [true, true]],
])("%s keeps `holds within`, and only its true claims hold beyond", async (name, expected) => {
  // Without it, a spec that deadlocks is finite.
  const more = name === "hidden_deadlock" ? "action Jump { when a == 5  a += 3 }" : "";
  const { claims } = await check(specNamed(name, more));
  expect(claims.map(({ status }) => status)).toEqual(["holds within", "holds within"]);
  expect(claims.map(({ holdsWithout }) => holdsWithout !== undefined)).toEqual(expected);
});

it("an error beyond the constraint leaves all claims as they are", async () => {
  const result = await check(specNamed("tripwire", "action Test { assert open != 9 }"));
  expect(result.renumbering).toBeUndefined();
});

it("an endless search ends, and names only what grows", async () => {
  const result = await check(specNamed("guard"));
  expect(result).toMatchObject({ status: "holds", exact: false, cut: undefined, renumbering: { growing: ["now"] } });
  expect(codesOf(result)).toEqual(["no overflow assumed"]);
  expect(formatBasis(result)).toContain("after renumbering");
});
