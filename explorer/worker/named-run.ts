import type { SpecInput, Walk } from "../types.js";
import type { Context } from "./calls.js";
import { compileSpec, specError, stepperOf } from "./compile.js";
import { placeIn, type SpecError } from "./spec-error.js";

/** A declaration `run` of the spec, after following it. */
export interface NamedRun {
  readonly name: string;
  readonly doc: string | undefined;
  /** Why it does not fit, each with its line. Empty if it fits. */
  readonly errors: readonly SpecError[];
  /** Explains the error, as by the guards that were false. */
  readonly details: readonly string[];
}

interface RunRequest {
  readonly spec: SpecInput;
  /** Tried in this order. */
  readonly names: readonly string[];
}

/** Follows the first of these runs that the model has. The walk ends where the run stops fitting. */
export async function followRun(
  { spec, names }: RunRequest,
  { signal }: Context,
): Promise<{ readonly run: NamedRun; readonly walk: Walk } | undefined> {
  const stepper = await stepperOf(spec);
  const [declared] = names.flatMap((wanted) => stepper.runs.filter(({ name }) => name === wanted));
  if (declared === undefined) return undefined;
  const { name, doc } = declared;
  const followed = await stepper.follow(name, { signal });
  const { source: table } = await compileSpec(spec);
  const { start = stepper.initialStates(1)[0], steps = [] } = followed.kind === "invalid" ? {} : followed;
  if (start === undefined) return undefined;
  const found = (errors: readonly SpecError[], details: readonly string[] = []) => ({
    run: { name, doc, errors, details },
    walk: { start, steps },
  });
  if (followed.kind === "fits") return found([]);
  if (followed.kind === "invalid") return found(followed.diagnostics.map((each) => specError(each, table, spec)));
  const { source, span } = table.locate(followed.line.span);
  const verdict = followed.reason === "limit" ? "is not decided" : "does not fit";
  const message = `\`${followed.line.text}\` ${verdict}: ${followed.message}`;
  return found([{ message, ...placeIn(source, span, source.name === table.name) }], followed.details);
}
