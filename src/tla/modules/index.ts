import { defaultEntriesOf } from "../../core/base/default-config.js";
import { type Diagnostic, inTextOrder } from "../../core/base/diagnostic.js";
import { isStackOverflow } from "../../core/base/limits.js";
import type { PlusCalUsed } from "../../core/base/pluscal.js";
import { present } from "../../core/base/present.js";
import { Source } from "../../core/base/source.js";
import type { Declaration, Definition, Expr, Name, Spec, SpecData, SpecInput } from "../core.js";
import { type Chosen, definedByHand, NO_TRANSLATION } from "../pluscal/algorithm.js";
import type * as ast from "../syntax/ast.js";
import { parseConfig } from "../syntax/config.js";
import { parseExpression } from "../syntax/parse.js";
import { resolveAdditions } from "./additions.js";
import { Constants, type Given } from "./constants.js";
import { type Context, contextOf, definitionOf } from "./context.js";
import { resolve } from "./expressions.js";
import type { TextFile } from "./files.js";
import { type Formulas, listFormulas } from "./formulas.js";
import { Levels } from "./levels.js";
import { Loader, type ModuleFinder } from "./loader.js";
import { internOrder } from "./order.js";
import { Overrides } from "./overrides.js";
import { codes, Problems, TooLarge } from "./problems.js";
import type { Module } from "./scope.js";
import { bindSections } from "./sections.js";

export type { TextFile } from "./files.js";
export { tlcStatusOf } from "./problems.js";

export interface LoadOptions extends TextFile, ModuleFinder {
  readonly config: TextFile;
  readonly constants?: Readonly<Record<string, string>> | undefined;
  readonly claims?: readonly string[] | undefined;
  readonly additions?: SpecInput["additions"];
}

export interface Loaded {
  /** Undefined if there is an error. */
  readonly spec: Spec | undefined;
  readonly diagnostics: readonly Diagnostic[];
  readonly source: Source;
  readonly pluscal: readonly PlusCalUsed[];
  readonly algorithms: ReadonlyMap<string, Chosen>;
}

/** What a query needs besides its `Spec`. */
const sessions = new WeakMap<Spec, { loader: Loader; root: Module; levels: Levels; modelValues: Set<string> }>();

export function loadSpec(options: LoadOptions): Loaded {
  const loaded = loadOnce(options);
  const byHand = loaded.pluscal.flatMap(({ file, checked, translation }) =>
    checked === "algorithm" && translation === "missing" ? [file] : [],
  );
  if (loaded.spec !== undefined || options.pluscal === "algorithm" || byHand.length === 0) return loaded;
  // The algorithm may only illustrate a spec that is written by hand, with the same names.
  const asWritten = loadOnce(options, byHand);
  if (asWritten.diagnostics.some(({ code }) => code === NO_TRANSLATION)) return loaded;
  if (options.pluscal === "tlc") return asWritten;
  const keywords = byHand.flatMap((file) => asWritten.algorithms.get(file)?.untranslated?.[0]?.span ?? []);
  return { ...asWritten, diagnostics: [...asWritten.diagnostics, ...keywords.map(definedByHand)] };
}

/** `byHand` are the files whose algorithms are left out. */
function loadOnce(options: LoadOptions, byHand: readonly string[] = []): Loaded {
  const loader = new Loader({ name: options.name, text: options.text }, { ...options, byHand });
  const spec = guarded(loader.problems, 0, () => load(loader, options));
  // A name that an instance lacks may be one of its translation.
  if (loader.problems.list.some(({ code }) => code === codes.unknown || code === codes.instance))
    loader.problems.addAll(loader.modules.flatMap((module) => loader.untranslatedIn(module) ?? []));
  const source = spec?.source ?? loader.files.source;
  // A translation can repeat an expression of its algorithm.
  const problems = new Problems();
  problems.addAll(loader.problems.list.map((each) => (each.span ? { ...each, span: source.origin(each.span) } : each)));
  return {
    spec,
    diagnostics: inTextOrder(problems.list),
    source,
    pluscal: loader.pluscal,
    algorithms: loader.algorithms,
  };
}

/** Makes a `Spec` again from its `input`, as another thread does. */
export function specOf(input: SpecInput): Spec {
  const findModule = (name: string) => input.modules.find(({ module }) => module === name);
  const { spec, diagnostics } = loadSpec({ ...input, findModule });
  if (spec === undefined) throw new Error(`${input.name}: ${diagnostics.map(({ message }) => message).join("; ")}`);
  return withData(spec, input.data);
}

/** Adds what a spec has read to its input, and the strings in it to its order. */
export function withData(spec: Spec, data: SpecData | undefined): Spec {
  if (data === undefined) return spec;
  return withChanges(spec, { input: { ...spec.input, data }, order: [...spec.order, ...data.strings] });
}

/** Returns a copy in which queries can still be resolved. */
export function withChanges(spec: Spec, changes: Partial<Spec>): Spec {
  const result = { ...spec, ...changes };
  const session = sessions.get(spec);
  if (session !== undefined) sessions.set(result, session);
  return result;
}

/** Resolves an expression in the root module. `source` is the file table with the query as its last file. */
export function resolveQuery(
  spec: Spec,
  text: string,
): { readonly expr: Expr | undefined; readonly diagnostics: readonly Diagnostic[]; readonly source: Source } {
  const session = sessions.get(spec);
  if (session === undefined) throw new Error("the spec is not a result of `loadSpec`");
  const { loader, root, levels, modelValues } = session;
  const problems = new Problems();
  const start = spec.source.nextStart;
  const { expression, diagnostics } = parseExpression(text, start);
  problems.addAll(diagnostics);
  const fallback: Context["fallback"] = (name) => (modelValues.has(name.text) ? modelValueOf(name) : undefined);
  const expr = guarded(problems, start, () => {
    const resolved = expression && resolve({ ...contextOf(loader, root, problems), fallback }, expression);
    levels.problems = problems;
    if (resolved !== undefined) levels.ofExpr(resolved);
    return problems.hasError ? undefined : resolved;
  });
  return { expr, diagnostics: problems.list, source: spec.source.withFile(new Source("query", text)) };
}

export function formulasOf(spec: Spec): Formulas {
  const { loader, root, levels } = present(sessions.get(spec));
  return (
    guarded(new Problems(), 0, () => listFormulas(loader, root, levels)) ?? { definitions: new Map(), theorems: [] }
  );
}

export function guarded<T>(problems: Problems, start: number, run: () => T): T | undefined {
  try {
    return run();
  } catch (problem) {
    if (problem instanceof TooLarge) problems.add(problem.diagnostic);
    else if (isStackOverflow(problem)) {
      problems.report(codes.size, { start, end: start }, "expressions and modules are nested too deeply");
    } else throw problem;
    return undefined;
  }
}

function load(loader: Loader, options: LoadOptions): Spec | undefined {
  const { problems, files } = loader;
  const { name, text, constants = {}, claims = [], additions } = options;
  const configFile = { name: options.config.name, text: options.config.text };
  const start = files.add(configFile, true);
  const { config, interned, diagnostics } = parseConfig(configFile.text, start);
  problems.addAll(diagnostics);
  const root = loader.loadRoot();
  if (root === undefined) return undefined;
  const context = contextOf(loader, root, problems);
  const withAdditions = loader.asPartOf(root, () => resolveAdditions(context, additions ?? {}));
  const overrides = new Overrides(loader, { followsTlc: options.pluscal === "tlc" });
  const levels = new Levels(loader, problems);
  levels.checkAll();
  if (config === undefined || root.isIncomplete) return undefined;

  const modelValues = new Set(
    config.constants.flatMap((each) => (each.kind === "value" ? modelValuesIn(each.value) : [])),
  );
  const isDefault = defaultEntriesOf(configFile) !== undefined;
  const given = Object.entries(constants).map(([key, value]) =>
    resolveGiven(context, key, value, modelValues, isDefault),
  );
  const bound = new Constants(context, levels);
  const configSpan = { start, end: start };
  bound.bind(config.constants, given, configSpan);
  const levelOf = (each: Definition | Declaration): number =>
    bound.replaced.get(each) ?? (each.kind === "definition" ? levels.of(each) : 0);
  const sections = withAdditions(bindSections(context, config, claims, levelOf, configSpan));
  loader.isSealed = true;
  if (problems.hasError) return undefined;

  const { invariants, properties, ...shared } = sections;
  const others = [...root.assumptions, ...Object.values(shared).flat()];
  const spec: Spec = {
    name: root.name,
    input: {
      name,
      text,
      config: configFile,
      modules: loader.read,
      constants: { ...constants },
      claims: [...claims],
      pluscal: options.pluscal ?? "auto",
      ...(options.renewed && { renewed: options.renewed }),
      ...(additions && { additions }),
    },
    source: files.source,
    pluscal: loader.pluscal,
    isCorrected: [...loader.algorithms.values()].some((each) => each.isCorrected),
    notes: [...loader.algorithms.values()].flatMap(({ notes = [] }) => notes),
    order: internOrder(loader, root, [interned, ...given.map((each) => each.interned)]),
    constants: root.declarations.filter(({ kind }) => kind === "constant"),
    variables: root.declarations.filter(({ kind }) => kind === "variable"),
    names: new Map([...root.names].filter((entry): entry is [string, Name] => entry[1].kind !== "instance")),
    assumptions: [...root.assumptions],
    ...sections,
    ...overrides.usedBy({ claims: [...invariants, ...properties], others }),
    checksDeadlock: config.checkDeadlock ?? true,
  };
  sessions.set(spec, { loader, root, levels, modelValues });
  return spec;
}

function modelValuesIn(value: ast.ConfigValue): readonly string[] {
  return value.kind === "set" ? value.items.flatMap(modelValuesIn) : value.kind === "modelValue" ? [value.name] : [];
}

function modelValueOf(name: ast.Name): Definition {
  return definitionOf(name, "", { kind: "modelValue", span: name.span, name: name.text });
}

/** Resolves a value of `--const`. It may use the operators of `Integers`, and an unknown name is a model value. */
function resolveGiven(
  context: Context,
  text: string,
  value: string,
  modelValues: Set<string>,
  hasDefaultConfig: boolean,
): Given & { readonly interned: ast.Interned } {
  const { loader, module, problems } = context;
  const start = loader.files.add({ name: "--const", text: `${text}=${value}` }, false);
  const { expression, interned, diagnostics } = parseExpression(value, start + text.length + 1);
  problems.addAll(diagnostics);
  const fallback: Context["fallback"] = (name, arity) => {
    if (arity > 0) return loader.library("Integers")?.definitions.find((each) => each.name === name.text);
    if (hasDefaultConfig && /^(true|false)$/i.test(name.text)) {
      const hint = `write \`${name.text.toUpperCase()}\``;
      problems.report(codes.unknown, name.span, `\`${name.text}\` would be a model value, not a Boolean`, { hint });
    }
    modelValues.add(name.text);
    return modelValueOf(name);
  };
  const name = { text, span: { start, end: start + text.length } };
  const expr = module.within(() => {
    // As in a configuration, `Nil=Nil` makes a model value.
    module.bind(modelValueOf(name));
    return expression && resolve({ ...context, fallback }, expression);
  });
  return { name, expr, interned };
}
