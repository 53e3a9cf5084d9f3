import { fileURLToPath } from "node:url";
import { decide } from "../../check/decide/decide.js";
import { requireWholeSteps } from "../../core/base/whole-steps.js";
import type { Outline } from "../../core/contracts/outline.js";
import { pluralize } from "../../core/report/phrases.js";
import { languageOf } from "../../speed/language.js";
import { CHECK_RULES, COUNT, type Rule, refuseInvalid, SPEC_RULES, SpecError } from "../check-file.js";
import { compileAnyFile, type SpecOptions } from "../compile-file.js";
import { isIdleVariable } from "../data-variables.js";
import { CallError } from "../errors.js";
import { graphOf } from "./bounds.js";
import { type Coverage, coverageOf, type UncoveredStep } from "./coverage.js";
import { chooserOf, type Driver, refuseInvalidDriver } from "./driver.js";
import { listSome, quote, Undetermined } from "./errors.js";
import { ConformanceError } from "./failure.js";
import { follow, Stalled } from "./follow.js";
import type { GraphOptions } from "./graph.js";
import { isObject, toMembers } from "./plain-values.js";
import { progressOf } from "./progress.js";
import { repeat } from "./replay.js";
import { Subject } from "./run.js";
import { shrink } from "./shrink.js";
import { now } from "./time-limit.js";
import { Tour, type TourOptions } from "./tour.js";
import { type Conformance, wayOfTests } from "./verdict.js";

export interface TestOptions
  extends TourOptions,
    Pick<SpecOptions, "model" | "constants" | "root" | "config" | "library" | "allowRead" | "allowWrite" | "env"> {
  /** The most states whose steps are tested, the nearest first. */
  readonly maxStates?: number | undefined;
  /** The time after which no further step is taken. */
  readonly seconds?: number | undefined;
  /** Milliseconds for each call of the driver, or `Infinity`. Default 1000. */
  readonly timeout?: number | undefined;
  /** Returns true to leave out a call from a state, for example because of a known bug. */
  readonly skip?: ((step: Pick<UncoveredStep, "action" | "args" | "from">) => boolean) | undefined;
  /** Makes only these calls. A `ConformanceError` lists them. */
  readonly replay?: readonly string[] | undefined;
  /** Receives the warnings about `env`. Default: `console.warn`. */
  readonly onNotice?: ((text: string) => void) | undefined;
}

interface Passed extends Conformance {
  readonly coverage: Coverage;
}

const TIMEOUT_MS = 1000;

const RULES: Readonly<Record<keyof TestOptions, Rule>> = {
  ...SPEC_RULES,
  maxSteps: COUNT,
  maxStates: COUNT,
  attempts: COUNT,
  onNotice: CHECK_RULES.onNotice,
  skip: ["a function", (value) => typeof value === "function"],
  pairs: ["a boolean", (value) => typeof value === "boolean"],
  seconds: ["a positive number", (value) => typeof value === "number" && value > 0],
  seed: ["a whole number from 0 to 4294967295", (value) => typeof value === "number" && value >>> 0 === value],
  timeout: ["whole milliseconds, or Infinity", (n) => n === Infinity || (COUNT[1](n) && Number(n) < 2 ** 31)],
  replay: ["an array of calls", (value) => Array.isArray(value) && value.every((each) => typeof each === "string")],
};

/**
 * Runs a program along paths that cover every step of a model, and then along random long ones. Compares it with the
 * spec after each step.
 *
 * @param spec a `.steps` file, a TLA+ module or configuration, or a compiled model
 * @throws ConformanceError if the program differs from the spec
 * @throws SpecError if the spec has errors
 * @throws CallError if a file cannot be read, if the model is too large, or if one of its steps ends in an error
 * @throws TypeError for an invalid driver or option, or if a pass would not be about all that the spec says
 */
export async function testProgram<System>(
  spec: string | URL | Outline,
  driver: Driver<System>,
  options: TestOptions = {},
): Promise<Coverage> {
  refuseInvalid("", options, RULES);
  const model = await load(spec, options);
  const run = async (): Promise<Passed> => {
    const coverage = await runTest(model, driver, options, true).catch((error) => {
      if (error instanceof Stalled) return runTest(model, driver, options, false);
      throw error;
    });
    return { status: "matches", report: coverage.report, coverage };
  };
  const { status, result } = await decide({ model }, wayOfTests<Passed>(), { run });
  if (status !== "holds") throw new TypeError(result.report.trimEnd());
  return result.coverage;
}

async function runTest(model: Outline, driver: Driver, options: TestOptions, mayHurry: boolean): Promise<Coverage> {
  const { maxSteps, maxStates, seconds, timeout = TIMEOUT_MS, skip, replay } = options;
  withHint(() => requireWholeSteps(model, "a test driver"));
  const hasBudget = (maxSteps ?? maxStates ?? seconds) !== undefined;
  const engine = languageOf(model).engine(model, []);
  const calls = engine.calls();
  refuseInvalidDriver(driver, calls);
  const begin = now();
  const isPast = (share: number): boolean => seconds !== undefined && now() - begin > 1000 * share * seconds;
  const isCut = (expanded: number): boolean => expanded >= (maxStates ?? Infinity) || (expanded > 0 && isPast(0.5));
  const isSkipped: GraphOptions["isSkipped"] =
    skip &&
    (({ name, args }, values) => {
      const answer: unknown = skip({ action: name, args: toMembers(args), from: toMembers(values) });
      if (isObject(answer)) throw new TypeError("the option `skip` must return true or false, and no promise");
      return Boolean(answer);
    });
  const extent = { choose: chooserOf(driver, calls), isSkipped, isCut: hasBudget || replay ? isCut : undefined };
  const graph = withHint(() => graphOf(engine, calls, extent, hasBudget ? "ignored" : replay ? "replay" : "fallback"));
  const subject = new Subject(graph, driver, timeout);
  const tour = new Tour(graph);
  if (replay === undefined) {
    const plan = tour.planTest(options, () => isPast(1));
    const failed = await follow(subject, plan, mayHurry, progressOf(tour, begin));
    if (failed === undefined) return refuseVacuous(subject, tour);
    const { run, isRepeatable } = await shrink(failed, begin, timeout);
    throw new ConformanceError(run, isRepeatable);
  }
  const run = await repeat(subject, tour, replay);
  if (run.failure !== undefined) throw new ConformanceError(run, undefined);
  return { ...refuseVacuous(subject, tour), report: `The replay of ${pluralize(tour.steps, "step")} has passed.` };
}

async function load(spec: string | URL | Outline, options: TestOptions): Promise<Outline> {
  if (typeof spec === "string" || spec instanceof URL) {
    const isUrl = typeof spec !== "string" || spec.startsWith("file:");
    const { model, diagnostics, source } = await compileAnyFile(isUrl ? fileURLToPath(spec) : spec, options);
    if (model === undefined) throw new SpecError(diagnostics, source);
    const { onNotice = (text) => console.warn(`everystep: ${text}`) } = options;
    for (const { message } of diagnostics.filter(isIdleVariable)) onNotice(message);
    return model;
  }
  if (spec?.claims === undefined) throw new TypeError("the spec must be a path, a URL or a compiled model");
  const unused = Object.keys(SPEC_RULES).find((name) => Reflect.get(options, name) !== undefined);
  if (unused !== undefined) throw new TypeError(`the option \`${unused}\` needs a file, and this model is compiled`);
  return spec;
}

/** A test runner shows only the message of an error. */
function withHint<T>(compute: () => T): T {
  try {
    return compute();
  } catch (error) {
    if (error instanceof CallError) error.message += `; ${error.diagnostic.hint}`;
    throw error;
  }
}

/** A test that passes without its calls would look like one that has found nothing. */
export function refuseVacuous({ hasObserved, called, refused, undetermined }: Subject, tour: Tour): Coverage {
  if (!hasObserved) throw new TypeError("the driver's `observe` never returned a variable");
  const variables = listSome([...undetermined].map(quote)) || "the state";
  const coverage = coverageOf(tour, variables);
  const never = tour.isCut ? [] : [...refused].filter((name) => !called.has(name));
  if (never.length === 0 && (coverage.covered > 0 || coverage.reasons.ambiguous === 0)) return coverage;
  const problem = never.length > 0 ? `the test could never call ${listSome(never.map(quote))}` : "no step is covered";
  const hint = "observe more, or read the variables in `start`, or the choices in the actions";
  throw new Undetermined(`${problem}, because the observed values do not determine ${variables}`, hint);
}
