import { expect } from "vitest";
import { type CheckOptions, type CheckResult, type ClaimResult, check, compile } from "../../src/index.js";
import { diskIfForced } from "./forced-archive.js";
import { byGroup } from "./remarks.js";

/** The `refines` or `step refines` claim of a spec, by both engines unless one is named: their results are equal. */
export async function refined(spec: string, abstract: string, options: CheckOptions = {}): Promise<ClaimResult> {
  const read = (): string => abstract;
  const { model, diagnostics } = compile(spec, { name: "a.steps", read });
  if (model === undefined) throw new Error(diagnostics.map(({ code, message }) => `${code} ${message}`).join("\n"));
  const claims = model.claims.flatMap(({ kind, name }) => (kind.endsWith("refines") ? [name] : []));
  const by = (engine: "reference" | "generated"): Promise<CheckResult> =>
    check(model, { continue: true, engine, ...diskIfForced(), ...options, claims });
  const { claims: found, faults, findings } = byGroup(await by("reference"));
  if (options.engine === undefined) {
    const { engine, ...compiled } = await by("generated");
    expect(byGroup(compiled)).toMatchObject({ claims: found, faults, findings });
    expect(engine).toEqual({ name: "generated", refused: undefined });
  }
  const claim = found.find(({ kind }) => kind.endsWith("refines"));
  if (claim === undefined) throw new Error("there is no such claim");
  return claim;
}

/** The status of `refines A` for the declarations of two specs, with the steps of a finite counterexample. */
export async function refinementVerdict(
  ours: string,
  theirs: string,
  mappings = "",
  options: CheckOptions = {},
): Promise<string> {
  const claim = `refines A from "a.steps"${mappings && ` with { ${mappings} }`}`;
  const { status, trace } = await refined(`spec C\n${ours}\n${claim}`, `spec A\n${theirs}`, options);
  if (trace === undefined) return status;
  return trace.loop === undefined ? `${status} after ${trace.states.length - 1}` : `${status} by fairness`;
}
