import type { Outline } from "../../../core/contracts/outline.js";
import { languageOf } from "../../../speed/language.js";
import type { Declaration, Definition } from "../../../tla/core.js";
import { definedAfter, type ModuleOptions, readModule, specificationsIn } from "../../../tla/default-config.js";
import { isRefinement } from "../../../tla/engine/notes/conjuncts.js";
import { describeMissing } from "../../../tla/modules/constants.js";
import { type LoadOptions, loadSpec, type TextFile } from "../../../tla/modules/index.js";
import { Level } from "../../../tla/modules/uses.js";
import { compileTla } from "./language.js";

type ReadModule = NonNullable<ReturnType<typeof readModule>>;
type Values = ReadonlyMap<Declaration, string | undefined>;

/** Bounds the compilations in search of values that satisfy the assumptions. */
const MAX_ATTEMPTS = 60;
const CLAIM_NAME = /Type|^(?!Ind).*Inv|Safe|Correct|Consisten|Valid|^No(t|[A-Z])|^Never/;
const CONDITION_NAME = /^([Ii]s|[Cc]an|[Hh]as)[A-Z]|(Empty|Full|Idle|Free|Ready|Done|Quiet|Quiescent|Running)$/;
const CONSTRAINT_NAME = /Constraint$|^(Constr|StateBound|StateLimit)$/i;

/**
 * Returns the lines of a configuration for a module: its behaviour, small constants, and the predicates that look like
 * invariants. The other candidates are commented out. There are no lines if the module has errors.
 *
 * @param mayEvaluate false to go by names alone, because assumptions and initial states can take any time
 */
export function proposeConfig(text: string, options: ModuleOptions, mayEvaluate = true): readonly string[] {
  const read = readModule(text, options);
  if (read === undefined) return [];
  const { levels, guesses } = read;
  const definitions = [...levels.keys()];
  const constraints = definitions.filter(
    (each) => levels.get(each) === Level.state && CONSTRAINT_NAME.test(each.name) && !CLAIM_NAME.test(each.name),
  );
  const linesOf = (values: Values): string[] => [
    ...behaviourOf(levels),
    ...[...values].map(([{ name }, value]) =>
      value
        ? `CONSTANT ${name} = ${value}`
        : `\\* Define My${name} in the module, and add: CONSTANT ${name} <- My${name}`,
    ),
    ...definitions.flatMap(replacementOf),
    ...constraints.map(({ name }) => `CONSTRAINT ${name}`),
  ];
  if (!mayEvaluate) {
    const claims = definitions.filter((each) => levels.get(each) === Level.state && CLAIM_NAME.test(each.name));
    return [...linesOf(firstOf(guesses)), ...claims.map(({ name }) => `INVARIANT ${name}`)];
  }
  const configOf = (values: Values) => ({ name: "proposal.cfg", text: linesOf(values).join("\n") });
  const { values, model } = satisfyAssumptions(text, options, read, configOf);
  return [...linesOf(values), ...(model ? invariantsOf(model) : [])];
}

/** Adds values to a configuration for the constants of `--every` that have none. A proof takes them as samples. */
export function withSamples(
  text: string,
  options: ModuleOptions & Pick<LoadOptions, "config" | "constants" | "findModule">,
  names: readonly string[],
): TextFile {
  const { config } = options;
  const diagnostics = names.length === 0 ? [] : loadSpec({ ...options, text }).diagnostics;
  const missing = names.filter((name) => diagnostics.some(({ message }) => message === describeMissing(name)));
  const read = missing.length === 0 ? undefined : readModule(text, options);
  if (read === undefined) return config;
  const open = [...read.guesses].filter(([{ name }, values]) => missing.includes(name) && values.some(mayVary));
  const guesses = new Map(open.map(([constant, values]) => [constant, samplesAmong(values)]));
  const configOf = (values: Values): TextFile => {
    const lines = [...values].map(([{ name }, value]) => `CONSTANT ${name} = ${value}\n`);
    return { ...config, text: `${config.text.trimEnd()}\n${lines.join("")}` };
  };
  return configOf(satisfyAssumptions(text, options, { ...read, guesses }, configOf).values);
}

/** Returns the constants that a module uses as integers or sets. It evaluates nothing. */
export function everyChoicesOf(text: string, options: ModuleOptions): readonly string[] {
  return [...(readModule(text, options)?.guesses ?? [])].flatMap(([{ name }, [best = ""]]) =>
    mayVary(best) ? name : [],
  );
}

/** A model value comes last. It can vary only as the `c` of an `ASSUME c \in S`. */
function samplesAmong(values: readonly string[]): readonly string[] {
  return [...values.filter(mayVary), ...values.filter((each) => !mayVary(each))];
}

function mayVary(value: string): boolean {
  return /^[\d{]/.test(value);
}

function firstOf(guesses: ReadModule["guesses"]): Values {
  return new Map([...guesses].map(([constant, [value]]) => [constant, value]));
}

/** Returns the values that satisfy the most assumptions, and their model if they satisfy all. */
function satisfyAssumptions(
  text: string,
  options: ModuleOptions,
  { assumptions, guesses }: ReadModule,
  configOf: (values: Values) => TextFile,
): { readonly values: Values; readonly model?: Outline } {
  const first = firstOf(guesses);
  // Breadth first: each further attempt changes one constant of the assumption that has failed.
  let [best, satisfied, pending] = [first, -1, [first]];
  const tried = new Set<string>();
  for (let values = pending.shift(); values && tried.size < MAX_ATTEMPTS; values = pending.shift()) {
    const config = configOf(values);
    if (tried.has(config.text)) continue;
    tried.add(config.text);
    const { model, assumption, source } = compileTla(text, { ...options, config });
    if (model !== undefined) return { values, model };
    const failed = assumptions.findIndex(({ texts }) => assumption && texts.includes(source.slice(assumption)));
    if (failed > satisfied) [best, satisfied, pending] = [values, failed, []];
    for (const [constant, others] of guesses) {
      if (!assumptions[failed]?.names.has(constant)) continue;
      for (const other of others) pending.push(new Map(values).set(constant, other));
    }
  }
  return { values: best };
}

function behaviourOf(levels: ReadonlyMap<Definition, number>): readonly string[] {
  const at = (level: number) => [...levels.keys()].filter((each) => levels.get(each) === level);
  const named = (among: readonly Definition[], word: string) =>
    among.find(({ name }) => name === word) ?? among.find(({ name }) => new RegExp(word, "i").test(name));
  const specifications = specificationsIn(levels);
  const usual = named(specifications, "Spec") ?? specifications[0];
  const later = usual ? definedAfter(usual, levels) : [];
  const rivals = specifications.filter((each) => later.includes(each) && !isRefinement(each));
  const specification = named(rivals, "Spec") ?? usual;
  if (specification !== undefined) return [`SPECIFICATION ${specification.name}`];
  const init = named(at(Level.state), "Init") ?? named(at(Level.state), "Start");
  const next = named(at(Level.action), "Next") ?? at(Level.action).at(-1);
  return init && next ? [`INIT ${init.name}`, `NEXT ${next.name}`] : [];
}

/** Replaces what no check can evaluate: `None == CHOOSE v : v \notin S`, and `Ballot == Nat`. */
function replacementOf({ name, body }: Definition): readonly string[] {
  if (body.kind === "choose" && body.binder.set === undefined) return [`CONSTANT ${name} = ${name}`];
  return body.kind === "call" && body.target.name === "Nat" ? [`CONSTANT ${name} = {0, 1, 2}`] : [];
}

/** Comments out a property, and a predicate that is false at the start or is named like a condition. */
function invariantsOf(model: Outline): readonly string[] {
  if (model.tla?.hasOnlyAssumptions) return [];
  const engine = model.language.engine(model, []);
  const starts: unknown[] = [];
  engine.system.initial({ state: (state) => starts.push(state) < 20, fault: () => false });
  const isTrueAtStart = (name: string): boolean => {
    const query = engine.query(name, "condition");
    return (
      "valueIn" in query && starts.map((each) => query.valueIn(each)).every((each) => "value" in each && each.value)
    );
  };
  const notes = languageOf(model).doubts.flatMap((doubt) => doubt.omissions?.(model) ?? []);
  return notes.flatMap(({ details }) => {
    const { name = "", entry } = details ?? {};
    if (entry === undefined) return [];
    const isLikely = (): boolean => CLAIM_NAME.test(name) || (!CONDITION_NAME.test(name) && isTrueAtStart(name));
    return entry.startsWith("INVARIANT") && isLikely() ? entry : `\\* ${entry}`;
  });
}
