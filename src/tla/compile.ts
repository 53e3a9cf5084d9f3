import { CallError, exceedsMemory } from "../core/base/call-error.js";
import { defaultEntriesOf } from "../core/base/default-config.js";
import { type Diagnostic, isError } from "../core/base/diagnostic.js";
import type { Renewed } from "../core/base/pluscal.js";
import type { Source, Span } from "../core/base/source.js";
import { locateDiagnostic } from "../core/base/sources/locate.js";
import { findingOn } from "../core/contracts/finding.js";
import type { Combination } from "../core/contracts/language/combinations.js";
import type { Outline } from "../core/contracts/outline.js";
import { type Remark, subjectOf } from "../core/contracts/remark.js";
import { type Gap, gapOfLimit, gapsOfWarnings } from "../core/contracts/remarks/gap.js";
import type { Language } from "../speed/language.js";
import { withCombinations } from "./combinations.js";
import type { DataHost, SpecData } from "./core.js";
import { defaultConfig, withOptionHints } from "./default-config.js";
import { checkAssumptions } from "./engine/conditions.js";
import { dataWarnings, readData, refuseMissingData, settleConstants } from "./engine/data.js";
import { mixedVariables, unknownClaim } from "./engine/errors.js";
import { Machine, type MachineOptions } from "./engine/machine.js";
import { modelOf } from "./engine/model.js";
import { withoutHarmlessRenamings } from "./engine/notes/renamings.js";
import { subscriptWarnings } from "./engine/notes/subscript.js";
import { refuseSharedIdentifiers } from "./engine/process-identifiers.js";
import { checkSymmetry } from "./engine/symmetry.js";
import { Refusal } from "./engine/terms.js";
import { costlyConstants } from "./evaluate/costly-constants.js";
import { compiledConstant } from "./lower/interned/compiled-constant.js";
import { type Loaded, type LoadOptions, loadSpec, withData } from "./modules/index.js";
import { dropUnreadWrites } from "./reduce/unread-registers.js";
import { withRenewed } from "./renewal.js";
import { livenessOf } from "./temporal/liveness.js";
import { unreadModel } from "./unread-model.js";
import { Heap } from "./values/index.js";

export interface CompileTlaOptions
  extends Omit<LoadOptions, "text" | "findModule" | "config">,
    Omit<MachineOptions, "memoises" | "resets" | "hasNewResets" | "busyWaitGoal"> {
  /** Default: the evident behaviour, like `Spec` or `Init` and `Next`, with `constants` and `claims`. */
  readonly config?: LoadOptions["config"] | undefined;
  /** Returns the file of a module that is not built in. Default: there is none. */
  readonly findModule?: LoadOptions["findModule"] | undefined;
  /** Returns the file of a Java class that would replace operators of a module in TLC. A check reports it as unused. */
  readonly findJavaClass?: ((module: string) => string | undefined) | undefined;
  /** Returns the other configurations and modules of the project. A claim that they check gets no note. */
  readonly listSiblings?: (() => readonly LoadOptions["config"][]) | undefined;
  /** Serves the modules Json, CSV and IOUtils. Default: files and the environment are refused. */
  readonly host?: DataHost | undefined;
  /** That of an earlier compilation. It replaces the host, and nothing is written. */
  readonly data?: SpecData | undefined;
  /** True for the texts of a saved run or search, which open even if an algorithm is refused. */
  readonly isStored?: boolean | undefined;
  /** Receives each line of `Print` and `PrintT`, from assumptions and from later checks of the model. */
  readonly onPrint?: ((text: string) => void) | undefined;
}

/** The library does not export these options. */
export interface ListingOptions {
  /** Further sets of values, as of `--each`. */
  readonly each?: Combination | undefined;
  /** True if a model with `combinations` needs only these. */
  readonly isListing?: boolean | undefined;
  /** The constants that a proof varies. Its range includes the model's values, so the model gets the least ones. */
  readonly varying?: readonly string[] | undefined;
}

export interface TlaCompilation {
  /** Present exactly if no diagnostic is an error. */
  readonly model: Outline | undefined;
  /** Always empty: a configuration is one model. */
  readonly models: readonly string[];
  /** The errors or, if there are none, the warnings. */
  readonly diagnostics: readonly Diagnostic[];
  /** The file table: the module, its configuration and all other modules. */
  readonly source: Source;
  /** What the model has read. A check can add to it. */
  readonly data?: SpecData;
  /** The assumption that is false or cannot be evaluated, if that is the error. */
  readonly assumption?: Span;
  /** True if that assumption is false. */
  readonly isAssumptionFalse?: boolean;
  /** Present if `model` has a translation of PlusCal that differs from its algorithm. Check both. */
  readonly renewed?: Renewed<TlaCompilation>;
  /** Present if the configuration has `with N in …`. `model` has its own values, or else the first allowed ones. */
  readonly combinations?: readonly Combination[];
}

/** Does the work of `compileTla`. The model gets this language. */
export function compileWith(
  language: Language,
  text: string,
  given: CompileTlaOptions & ListingOptions,
): TlaCompilation {
  const { findModule = () => undefined, config = defaultConfig(text, given).config } = given;
  const options = { ...given, findModule, config };
  return withCombinations({ ...options, text }, (constants) =>
    compileVersions(language, text, { ...options, constants }),
  );
}

type Options = CompileTlaOptions & Pick<LoadOptions, "config" | "findModule">;

function compileVersions(language: Language, text: string, options: Options): TlaCompilation {
  const { config, host, isStored = false } = options;
  const loaded = loadSpec({ ...options, text });
  const needsOptions = loaded.spec === undefined && defaultEntriesOf(config) !== undefined;
  const diagnostics = needsOptions ? withOptionHints(loaded.diagnostics, text, options) : loaded.diagnostics;
  const compilation = compileLoaded(language, { ...loaded, diagnostics }, options);
  const doubts = new Map([...loaded.algorithms].flatMap(([file, { doubt }]) => (doubt ? [[file, doubt]] : [])));
  if (doubts.size === 0 || options.renewed !== undefined) return compilation;
  // Only the first of two checks prints and writes.
  const quiet = { ...options, onPrint: undefined, host: host && withoutWrites(host) };
  const compileAnew = (renewed: readonly string[]) => compileVersions(language, text, { ...quiet, renewed });
  const both = withRenewed(compilation, doubts, isStored, compileAnew);
  const { model, renewed } = both;
  if (!model || !renewed) return both;
  return { ...both, model: { ...model, tla: { ...model.tla, differingAlgorithms: renewed.files } } };
}

function withoutWrites(host: DataHost): DataHost {
  return { ...host, read: host.read.bind(host), environment: host.environment.bind(host), write: () => true };
}

function compileLoaded(
  language: Language,
  { spec: loaded, diagnostics, source, algorithms }: Loaded,
  options: CompileTlaOptions,
): TlaCompilation {
  const refuse = (found: readonly Diagnostic[]): TlaCompilation => {
    return { model: undefined, models: [], diagnostics: found.map((each) => locateDiagnostic(each, source)), source };
  };
  if (loaded === undefined) return refuse(diagnostics.filter(isError));
  dropUnreadWrites(loaded);
  try {
    const spec = readData(withData(loaded, options.data), options.host, options);
    const data = spec.input.data && { data: spec.input.data };
    const { countsWitnesses, checksDeadlock, seed, mode, staysInConstraints, symmetry } = options;
    const machine = new Machine(spec, Heap.create(spec.order), {
      countsWitnesses,
      checksDeadlock,
      seed,
      mode,
      staysInConstraints,
      hasFlatKeys: options.hasFlatKeys,
      isOmissionAnError: options.isOmissionAnError,
      isNewestFirst: options.isNewestFirst,
      symmetry,
    });
    const known = ["deadlock", ...[...machine.claims, ...spec.postconditions].map(({ name }) => name)];
    const unknown = spec.input.claims.filter((name) => !known.includes(name));
    if (unknown.length > 0) return refuse(unknown.map((name) => unknownClaim(name, spec)));
    refuseMixtures(machine);
    machine.effects.onPrint = options.onPrint;
    costlyConstants.compile = compiledConstant;
    settleConstants(machine);
    const limits: Gap[] = [];
    const assumption = checkAssumptions(machine, (fault) => limits.push(gapOfLimit(fault, source)));
    const classes = javaClassesOf(machine, options);
    if (assumption !== undefined) {
      const { error, span, isFalse } = assumption;
      const unused = classes.map((each) => ({ message: `${subjectOf(each)} was not used` }));
      const notes = [...error.notes, ...unused, ...spec.moduleNotes.map(({ message }) => ({ message }))];
      return { ...refuse([{ ...error, notes }]), ...data, assumption: span, isAssumptionFalse: isFalse };
    }
    refuseMissingData(machine);
    if (!options.isStored) refuseSharedIdentifiers(machine, exactTranslations(algorithms, options));
    const wrong = checkSymmetry(machine);
    if (wrong !== undefined) return refuse([wrong]);
    livenessOf(machine);
    const warnings = [
      ...withoutHarmlessRenamings(diagnostics, spec),
      ...subscriptWarnings(machine),
      ...dataWarnings(spec, options.host),
    ];
    const misreadings = [...gapsOfWarnings(warnings), ...spec.moduleGaps, ...limits];
    const model = { ...modelOf(machine, classes), language, listSiblings: options.listSiblings, misreadings };
    return { ...refuse(warnings), model, ...data };
  } catch (error) {
    if (error instanceof Refusal) return refuse([error.diagnostic]);
    if (!(error instanceof CallError)) throw error;
    if (exceedsMemory(error)) return { ...refuse(diagnostics), model: unreadModel(loaded, error) };
    return { ...refuse([]), diagnostics: [error.diagnostic] };
  }
}

/** Returns the places of the translations that stand for their algorithms. */
function exactTranslations(algorithms: Loaded["algorithms"], { pluscal = "auto" }: CompileTlaOptions): readonly Span[] {
  return [...algorithms.values()].flatMap(({ state, copy, place }) =>
    place && (copy !== undefined || (state === "current" && pluscal === "auto")) ? [place] : [],
  );
}

/** @throws Refusal if the check needs an `ENABLED` that cannot be evaluated */
function refuseMixtures({ spec, evaluator, behaviour, claims }: Machine): void {
  if (behaviour === undefined) return;
  const assumed = claims.some(({ part }) => part === "liveness") ? behaviour.temporal : [];
  const conjuncts = [behaviour.next, ...claims.flatMap((claim) => claim.conjuncts), ...assumed];
  const constraints = [...spec.constraints, ...spec.actionConstraints].map(({ expr }) => evaluator.term(expr));
  for (const term of [...behaviour.initial, ...conjuncts.map((each) => each.term), ...constraints]) {
    const mixture = evaluator.mixtureIn(term);
    if (mixture !== undefined) throw new Refusal(mixedVariables(mixture));
  }
}

function javaClassesOf({ spec: { name, input, source } }: Machine, { findJavaClass }: CompileTlaOptions) {
  return [{ module: name, name: input.name }, ...input.modules].flatMap((file): Remark[] => {
    const found = findJavaClass?.(file.module);
    const start = source.others.find((each) => each.source.name === file.name)?.start ?? 0;
    return found === undefined ? [] : [findingOn("class not used", { name: found, span: { start, end: start } })];
  });
}
