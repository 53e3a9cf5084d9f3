import { describe, expect, it } from "vitest";
import { strictStatusOfCheck } from "../../../../src/check/report/strict.js";
import { check } from "../../../../src/features/assembly/check.js";
import { codesOf, specNamed } from "./support.js";

describe("no doubt is lost", () => {
  it.each([
    ["spin", "busy wait", "fails"],
    ["vacuous", "left side never true", "fails"],
    ["undone", "change never visible", "fails"],
    ["far_full", "senders wait", "incomplete"],
    ["forced", "fair branch only stutters", "fails"],
    ["no_flag", "depends on atomicity", "holds"],
    ["no_flag_tight", "depends on atomicity", "incomplete"],
  ])("%s has `%s`", async (name, code, strict) => {
    const result = await check(specNamed(name));
    expect(result.renumbering).toBeDefined();
    expect(codesOf(result)).toContain(code);
    expect([result.status, strictStatusOfCheck(result, [])]).toEqual(["holds", strict]);
  });
});
