import { join } from "node:path";
import { expect, test } from "vitest";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { root } from "../../../support/command.js";
import { rowsOf, specOf } from "./procedures/prelude.js";

const LIBRARY = `spec Library
var count: 0..3 = 0
procedure bump() { add: count += 1 }
procedure read(): 0..3 { look: return count }
`;

test("each mistake with procedures, loops and temporaries is refused with its message", async () => {
  const reports = rowsOf("refusals.txt").map((row) => {
    const [body = "", declarations] = row.split(" ¦ ");
    const { model, diagnostics } = compile(specOf(body, declarations), { read: () => LIBRARY });
    expect.soft(model === undefined, row).toBe(true);
    const lines = diagnostics.map(({ code, message, hint }) => `  ${code} ${message}\n${hint ? `    ${hint}\n` : ""}`);
    return `${row}\n${lines.join("")}`;
  });
  await expect(reports.join("\n")).toMatchFileSnapshot(
    join(root, "test/core/language/diagnostics/procedures/messages.txt"),
  );
});
