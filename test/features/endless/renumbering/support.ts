import { remarksOf, toListedCheck } from "../../../../src/check/report/remarks/remarks.js";
import { present } from "../../../../src/core/base/present.js";
import type { CheckResult } from "../../../../src/core/contracts/result.js";
import { compile } from "../../../../src/index.js";
import { textOf } from "../../../support/models.js";

/** @param more further declarations */
export function specNamed(name: string, more = "", constants: Record<string, string> = {}) {
  const text = textOf(`test/features/endless/renumbering/specs/${name}.steps`);
  return present(compile(`${text}\n${more}`, { constants }).model);
}

export function codesOf(result: CheckResult): string[] {
  return remarksOf(result).map(({ code }) => code);
}

export function timeless(result: CheckResult): CheckResult {
  return { ...toListedCheck(result), seconds: 0 };
}
