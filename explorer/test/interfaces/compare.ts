import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { needs } from "../../../test/support/command.js";
import { temporaryFolder } from "../../../test/support/files.js";
import { textOf } from "../../../test/support/models.js";
import { chromium, openBrowser } from "../open-browser.js";
import { COLUMNS } from "./columns.js";
import type { Row } from "./rows.js";

const [HEAD = [], ...LINES] = textOf("explorer/test/interfaces/answers.tsv")
  .trimEnd()
  .split("\n")
  .map((line) => line.split("\t"));

/** The answers that are right, by the name of a row and of a column. */
export const ANSWERS = new Map(
  LINES.map((cells) => [cells[0], Object.fromEntries(HEAD.map((name, at) => [name, cells[at]]).slice(1))]),
);

/** Gives each row to each interface. */
export function compareInterfaces(rows: readonly Row[]): void {
  describe.skipIf(chromium === undefined)("each interface", () => {
    needs("command", "library", "validators");
    const opened = openBrowser("/");
    it.each(rows)("answers as the table says for $name", async (row) => {
      const folder = temporaryFolder();
      for (const [name, text] of Object.entries(row.files)) writeFileSync(join(folder, name), text);
      const [file, text] = present(Object.entries(row.files)[0]);
      const input = { ...row, folder, file, text, isTla: file.endsWith(".tla"), opened };
      const answers: Record<string, string> = {};
      for (const { name, answer } of COLUMNS) answers[name] = await answer(input);
      expect(answers).toEqual(ANSWERS.get(row.name));
    });
  });
}
