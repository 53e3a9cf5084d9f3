import { describe, expect, test } from "vitest";
import { error } from "../../../../src/core/base/diagnostic.js";
import { proposeFixes } from "../../../../src/core/base/editor/propose-fixes.js";
import { Source } from "../../../../src/core/base/source.js";
import { parse } from "../../../../src/core/language/syntax/parse.js";
import { rules } from "../../../../src/core/language/syntax/recovery/choose-repairs.js";
import type { CommonMistake } from "../../../../src/core/language/syntax/recovery/mistake-patterns.js";

/* Each row of the tables of foreign phrases has an example. It must lead to the message of that row. */

const mistakes = rules().flatMap((rule): readonly CommonMistake[] => (typeof rule === "function" ? [] : rule));

/** Returns the errors of an example as a declaration, and as a statement of an action and of a process. */
function messages(example: string): readonly string[] {
  return [`spec S\n${example}\n`, `spec S\naction A {\n  ${example}\n}\n`, example].flatMap((text) =>
    parse(new Source("spec.steps", text)).diagnostics.map(({ code, message }) => `${code} ${message}`),
  );
}

/** Matches the message of a row, whatever it repeats of the text. */
function wanted({ replacements: [first = ""], code, message }: CommonMistake): RegExp {
  const shown = /«(.*)»/.exec(first)?.[1] ?? first;
  const pieces = message.replace("$ours", () => shown).split(/\$\w+\|?/);
  return new RegExp(`^${code} ${pieces.map((piece) => piece.replace(/[.*+?^${}()|[\]\\]/g, "\\$&")).join(".+")}$`);
}

describe("phrases of other languages", () => {
  test("there are many, each with an example of its own", () => {
    expect(mistakes.length).toBeGreaterThan(200);
    const examples = mistakes.map(({ example }) => example);
    expect(examples.filter((example, index) => examples.indexOf(example) !== index)).toEqual([]);
  });

  test("each correction has a known kind", () => {
    for (const { code, correction, example } of mistakes) {
      const found = error(code, { start: 0, end: 0 }, "", { correction });
      expect(() => proposeFixes(found, new Source("", "")), example).not.toThrow();
    }
  });

  test.each(mistakes)("$example", (mistake) => {
    expect(messages(mistake.example)).toContainEqual(expect.stringMatching(wanted(mistake)));
  });
});
