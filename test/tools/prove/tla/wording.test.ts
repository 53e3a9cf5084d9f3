import { expect, it } from "vitest";
import { FOLD, refuse, refuseUnlisted, SIZE } from "../../../../src/tools/prove/encode/errors.js";
import { Unencodable } from "../../../../src/tools/prove/encode/system.js";
import { extendChoices } from "../../../../src/tools/prove/tla/open-values.js";
import type { Translation } from "../../../../src/tools/prove/tla/translate/translation.js";
import { restateRefusal } from "../../../../src/tools/prove/tla/wording.js";

const translation = {
  text: "",
  sites: [],
  constants: [],
  variables: [],
  actions: [],
  claims: [],
} as unknown as Translation;

it.each([
  [() => refuseUnlisted(SIZE), "`Cardinality` of a set of unbounded size"],
  [() => refuseUnlisted(FOLD), "a sum, a fold or a recursion"],
  [() => refuseUnlisted("a `for` over"), "this operation on a set of unbounded size"],
  [() => refuse("a map", undefined, "sequence in a key"), "a function whose domain has sequences"],
])("a refusal of the encoder is restated by its cause, whatever its words: %#", (refusing, expected) => {
  expect.assertions(1);
  try {
    refusing();
  } catch (error) {
    if (!(error instanceof Unencodable)) throw error;
    expect(restateRefusal({ ...error.diagnostic, message: "other words" }, translation).message).toContain(expected);
  }
});

it.each([
  ["assert", 2],
  ["type", 0],
] as const)("the candidates of a CHOOSE are read from a fault of the kind `%s`, whatever its words", (kind, count) => {
  const fault = { kind, message: 'other words: <<"candidates", 2, {1, 2}>>', span: { start: 0, end: 0 }, parts: [] };
  expect(extendChoices(new Map(), fault)).toHaveLength(count);
});
