import { describe, expect, test } from "vitest";
import { type Diagnostic, isError } from "../../../../src/core/base/diagnostic.js";
import { present } from "../../../../src/core/base/present.js";
import { check } from "../../../../src/features/assembly/check.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { followHints } from "./procedures/follow-hints.js";
import { readCase, rowsOf, specOf } from "./procedures/prelude.js";

function errorsOf(text: string): readonly Diagnostic[] {
  return compile(text.replaceAll("•", " ")).diagnostics.filter(isError);
}

/** Requires that the spec compiles, and has no error in a step. Returns the claims that fail, a deadlock included. */
async function failuresOf(text: string): Promise<readonly string[]> {
  const { model, diagnostics } = compile(text);
  expect(
    diagnostics.filter(isError).map(({ message }) => message),
    text.slice(-400),
  ).toEqual([]);
  const { faults, claims } = await check(present(model), { engine: "reference" });
  expect(faults).toEqual([]);
  return claims.filter(({ status }) => status === "fails").map(({ name }) => name);
}

describe("one round of following the hints", () => {
  test.each(rowsOf("repairs.txt"))("%s", async (row) => {
    const [codes, body = "", declarations] = row.split(" ¦ ");
    const text = specOf(body, declarations);
    const errors = errorsOf(text);
    expect(errors.map(({ code }) => code).join(" "), errors.map(({ hint }) => hint).join("\n")).toBe(codes);
    expect(await failuresOf(followHints(text, errors))).toEqual([]);
  });

  test.each([
    ["lost_update.steps", "get.load", "Counted"],
    ["charged_twice.steps", "charge.card", "Once"],
  ])("shows the bug that the call in %s would hide", async (name, step, claim) => {
    const text = readCase(name);
    const errors = errorsOf(text);
    expect(errors).toMatchObject([{ code: "E0519", message: expect.stringContaining(`in the step \`${step}\``) }]);
    expect(await failuresOf(followHints(text, errors))).toEqual([claim]);
  });

  test.each(["def unlock(o: Order) {", "procedure unlock(o: Order) { free:"])(
    "runs a first saga, with %s",
    async (head) => {
      const text = readCase("saga_as_typed.steps");
      expect(errorsOf(text).map(({ hint }) => hint)).toEqual([
        expect.stringMatching(/put a label before its first statement.*`def` in place of `procedure`/),
        "write `match status[o] { new: { … }, running: { … }, _: { … } }`",
        "write `result: result`",
      ]);
      const repaired = text
        .replace("procedure unlock(o: Order) {", head)
        .replace(/ => (goto \w+)/g, ": { $1 },")
        .replace(", result }", ", result: result }");
      // Its servers wait for ever after the last order.
      expect(await failuresOf(repaired)).toEqual(["deadlock"]);
    },
  );
});
