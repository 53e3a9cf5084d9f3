import { CallError } from "../core/base/call-error.js";
import { parseSets } from "../core/base/config-expectations.js";
import { isError } from "../core/base/diagnostic.js";
import { present } from "../core/base/present.js";
import { Source } from "../core/base/source.js";
import { locateDiagnostic } from "../core/base/sources/locate.js";
import {
  type Combination,
  combinationError,
  listCombinations,
  type Refused,
} from "../core/contracts/language/combinations.js";
import { notationOf } from "../core/contracts/notation.js";
import type { Gap } from "../core/contracts/remarks/gap.js";
import { catchFault } from "../core/contracts/transition-system.js";
import type { CompileTlaOptions, ListingOptions, TlaCompilation } from "./compile.js";
import { constantHooks } from "./engine/orbits.js";
import { datumCode } from "./engine/query.js";
import { Evaluator, reachedFrom } from "./evaluate/index.js";
import { type LoadOptions, loadSpec } from "./modules/index.js";
import { Heap } from "./values/index.js";

/*
 * Lists the combinations of `--each` and `with N in …` for a module. To evaluate the set in `--each N=1..4`, it loads
 * the module as with `--const N=1..4`, and reads `N`. It evaluates no assumption.
 */

const AT_ONE_VALUE: Gap = {
  code: "values not checked",
  reason: "the saved search has only one of the configuration's several values",
  repair: "Check again without the checkpoint.",
};

/** Compiles a module whose constants may have several values. `compile` takes all given constants. */
export function withCombinations(
  options: LoadOptions & ListingOptions & Pick<CompileTlaOptions, "isStored">,
  compile: (constants: LoadOptions["constants"]) => TlaCompilation,
): TlaCompilation {
  const { name, text, config, constants, each, isStored } = options;
  const blank = () => ({ model: undefined, models: [], source: new Source(name ?? "spec", text), diagnostics: [] });
  const openOf = (sets: Combination) => Object.entries(sets).filter(([key]) => !Object.hasOwn(constants ?? {}, key));
  // To TLC, the sets are comments.
  const written = options.pluscal === "tlc" ? {} : readSets(config);
  if (isStored && Object.keys(each ?? {}).length === 0) {
    const stored = compile(constants);
    if (written instanceof CallError || openOf(written).length === 0 || stored.model === undefined) return stored;
    return { ...stored, model: { ...stored.model, misreadings: [...(stored.model.misreadings ?? []), AT_ONE_VALUE] } };
  }
  if (written instanceof CallError) return { ...blank(), diagnostics: [written.diagnostic] };
  const open = openOf({ ...written, ...each });
  if (open.length === 0) return compile(constants);

  const combinations = listTlaCombinations(options, Object.fromEntries(open));
  if ("diagnostics" in combinations) return { ...blank(), ...combinations };
  if (options.isListing) return { ...blank(), combinations };
  let compiled = compile(constants);
  for (const values of compiled.model && !options.varying?.length ? [] : combinations) {
    compiled = compile({ ...constants, ...values });
    if (!compiled.isAssumptionFalse) break;
  }
  return { ...compiled, model: compiled.model && { ...compiled.model, combinations }, combinations };
}

function readSets(config: LoadOptions["config"]): Combination | CallError {
  try {
    return parseSets(config);
  } catch (error) {
    if (error instanceof CallError) return error;
    throw error;
  }
}

/** `sets`: the text of a set for each constant. Each diagnostic has its source. */
export function listTlaCombinations(options: LoadOptions, sets: Combination): readonly Combination[] | Refused {
  return listCombinations(
    Object.keys(sets),
    (name, given, open) => evaluateSet(name, open, { ...options, constants: { ...options.constants, ...given } }, sets),
    notationOf("tla").text,
  );
}

function evaluateSet(name: string, open: readonly string[], options: LoadOptions, sets: Combination) {
  // `F=F` makes a model value, which stands in for the value of F.
  const standIns = Object.fromEntries(open.map((each) => [each, each]));
  const constants = { ...options.constants, ...standIns, [name]: present(sets[name]) };
  const { spec, source, diagnostics } = loadSpec({ ...options, constants });
  if (spec === undefined) {
    const errors = diagnostics.filter(isError).map((each) => ({ source, ...locateDiagnostic(each, source) }));
    const own = new Source("--each", `${name}=${sets[name]}`);
    return { diagnostics: errors.map((each) => (each.source?.text === own.text ? { ...each, source: own } : each)) };
  }

  const target = present(spec.names.get(name));
  const call = { kind: "call", target, args: [], span: target.span } as const;
  const others = open.filter((each) => each !== name).map((each) => spec.names.get(each));
  if ([...reachedFrom([call])].some((expr) => expr.kind === "call" && others.includes(expr.target))) return undefined;

  const heap = Heap.create(spec.order);
  const evaluator = new Evaluator(spec, heap, { hooks: constantHooks });
  return catchFault(
    () => ({ value: datumCode({ evaluator, heap }, evaluator.term(call))() }),
    ({ message }) => ({
      diagnostics: [combinationError(`\`${sets[name]}\` gives \`${name}\` no values: ${message}`).diagnostic],
    }),
  );
}
