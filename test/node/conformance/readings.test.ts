import { expect, test } from "vitest";
import { modelOf } from "../../support/spec.js";
import { verdict } from "./support.js";

const SLOTS = "1..2 -> (1..2, bool?)?";
const FULL = "[1: (1, none), 2: (2, none)]";
const PAIRS = "[[1, null], [2, null]]";

test.each([
  [SLOTS, PAIRS, FULL, "[]"],
  ["1..2 -> (seq of int?)?", PAIRS, "[1: [1, none], 2: [2, none]]", "[]"],
  ["1..1 -> (int, (int, int?)?)", "[[1, [2, null]]]", "[1: (1, (2, none))]", "[1: (2, none)]"],
  [`{f: seq of (${SLOTS})}`, `{"f": [${PAIRS}]}`, `{f: [${FULL}]}`, "{f: [[]]}"],
  [`set of (bool, ${SLOTS})`, `[[true, ${PAIRS}]]`, `{(true, ${FULL})}`, "{(true, [])}"],
  [SLOTS, "[[1, null]]", "[]", "[1: (1, none)]"],
  ["1..2 -> bool?", PAIRS, "[]", "[1: true]"],
  ["Maybe?", '{"tag": "None"}', "None", "none"],
  ["Box", '{"tag": "Full", "value": {"a": null}}', "Full(none)", "Full({a: none})"],
])("a logged %s has one reading: %s is %s and not %s", async (type, json, right, wrong) => {
  const verdicts = [right, wrong].flatMap((value) => {
    const model = modelOf(`spec T
      type Maybe = None | Some(n: int)
      type Box = Full(a: {a: int?}?)
      var v: ${type} = ${value}
      action Use(x in {v}) { skip }`);
    return [`"state": {"v": ${json}}`, `"args": {"x": ${json}}`].map((part) =>
      verdict(model, `{"action": "Use", ${part}}`),
    );
  });
  expect(await Promise.all(verdicts)).toEqual(["matches", "matches", "fails 1", "fails 1"]);
});
