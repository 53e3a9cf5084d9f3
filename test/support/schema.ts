import { readFileSync } from "node:fs";
import { join } from "node:path";
import Ajv from "ajv";
import { root } from "./command.js";

/** Returns what is wrong with a document, a line for each place. Members that the schema does not describe are wrong, too. */
export function violations(
  schema: "check" | "each" | "diagnostics" | "program" | "protocol",
  document: unknown,
): string[] {
  const text = readFileSync(join(root, `docs/${schema}.schema.json`), "utf8");
  const closed = JSON.parse(text, (_, rule) => (rule.properties ? { additionalProperties: false, ...rule } : rule));
  const isValid = new Ajv.default({ allErrors: true, strict: false }).compile(closed);
  isValid(document);
  return (isValid.errors ?? []).map(({ instancePath, message }) => `${instancePath}: ${message}`);
}
