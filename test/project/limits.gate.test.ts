import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { type Limit, limits } from "../../src/core/base/limits.js";
import { root } from "../support/command.js";

/* `-u` writes the table of docs/limits/sizes.md. */

const path = join(root, "docs/limits/sizes.md");

function row({ name, value, beyond }: Limit): string {
  return `| ${name} | ${value.toLocaleString("en")} | ${beyond} |`.replaceAll("](", "](../");
}

it("docs/limits/sizes.md has the limits of the code", async () => {
  const text = readFileSync(path, "utf8");
  const table = ["| what | limit | beyond it |", "| --- | ---: | --- |", ...Object.values(limits).map(row)].join("\n");
  const updated = text.replace(/^\| what \| limit[\s\S]*?\n(?!\|)/m, () => `${table}\n`);
  expect(text).toContain("\n| what | limit |");
  await expect(updated).toMatchFileSnapshot(path);
});
