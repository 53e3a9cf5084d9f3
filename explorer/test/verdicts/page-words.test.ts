import { expect, it } from "vitest";
import { listErrors } from "../../worker/compile.js";
import { diagnose } from "../../worker/language-service.js";

it.each([
  ["", "a spec begins with `spec Name`"],
  ["spec A\nvar x: bool = true\ninvariant I: x && x || x", "`Shift Alt F` in the editor replaces all such signs"],
  ["spec A\nvar x: bool = true\naction B says “b” { }", "`Shift Alt F` in the editor replaces other quotes"],
])("gives no command of the terminal as the hint for %j", async (text, hint) => {
  const spec = { file: "a.steps", text, model: undefined, constants: {} };
  expect((await listErrors(spec)).map((each) => each.hint)).toContain(hint);
  expect(JSON.stringify((await diagnose(spec)).diagnostics)).not.toContain("`everystep ");
});
