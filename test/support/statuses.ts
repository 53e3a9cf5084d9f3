import { expect } from "vitest";
import { type CheckOptions, type CheckResult, check, compile } from "../../src/index.js";
import { byGroup } from "./remarks.js";

/** Checks a spec with both engines, which must agree on its claims. `abstract`: the text that a `refines` reads. */
export async function checkWithBoth(text: string, abstract = "", options: CheckOptions = {}): Promise<CheckResult> {
  const { model, diagnostics } = compile(text, { read: () => abstract });
  if (model === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  const reference = await check(model, { continue: true, engine: "reference", ...options });
  const compiled = await check(model, { continue: true, engine: "generated", ...options });
  expect(statusesOf(compiled)).toEqual(statusesOf(reference));
  expect(byGroup(compiled).findings).toEqual(byGroup(reference).findings);
  return compiled;
}

/** Returns the status of each claim by its name. */
export function statusesOf({ claims }: CheckResult): Record<string, string> {
  return Object.fromEntries(claims.map(({ name, status }) => [name, status]));
}
