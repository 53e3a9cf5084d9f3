import { DEFAULT_CONFIG } from "../core/base/default-config.js";
import { type Diagnostic, isError } from "../core/base/diagnostic.js";
import type { Definition } from "./core.js";
import { isRefinement, isUsedIn, writtenConjuncts } from "./engine/notes/conjuncts.js";
import { guessValues, namesIn } from "./engine/notes/constant-values.js";
import { describeMissing } from "./modules/constants.js";
import { listFormulas } from "./modules/formulas.js";
import { guarded, type LoadOptions, type TextFile } from "./modules/index.js";
import { Levels } from "./modules/levels.js";
import { Loader } from "./modules/loader.js";
import { codes } from "./modules/problems.js";
import { Level } from "./modules/uses.js";

export interface ModuleOptions extends Pick<LoadOptions, "name" | "pluscal" | "claims"> {
  readonly findModule?: LoadOptions["findModule"] | undefined;
}

/**
 * Returns the configuration of a module that has none. Unlike a proposal, it guesses no value, claim or constraint.
 * `behaviour` is empty if the module needs none or has errors, and undefined if the user has to choose.
 */
export function defaultConfig(
  text: string,
  options: ModuleOptions,
): { readonly config: TextFile; readonly behaviour: readonly string[] | undefined } {
  const read = readModule(text, options);
  const behaviour = read?.hasVariables ? evidentBehaviour(read.levels, options.claims ?? []) : [];
  const ofPlusCal = [...(read?.guesses.keys() ?? [])].filter(({ name }) => name === "defaultInitValue");
  const lines = [...(behaviour ?? []), ...ofPlusCal.map(({ name }) => `CONSTANT ${name} = ${name}`), ""];
  const name = `${options.name.replace(/\.tla$/i, "")}.cfg`;
  return { config: { name, text: DEFAULT_CONFIG + lines.join("\n") }, behaviour };
}

function evidentBehaviour(levels: ReadonlyMap<Definition, number>, claims: readonly string[]) {
  const [init, next, named] = ["Init", "Next", "Spec"].map((name) =>
    [...levels.keys()].find((each) => each.name === name),
  );
  const spec = named && levels.get(named) === Level.temporal ? named : undefined;
  const specifications = specificationsIn(levels);
  const only = ([first, other]: readonly Definition[]) =>
    first && !other ? [`SPECIFICATION ${first.name}`] : undefined;
  const usual = spec ?? (init && next);
  if (usual === undefined) return only(specifications);
  const candidates = specifications.filter((each) => !claims.includes(each.name) && !isRefinement(each));
  const isBuiltOfUsual = (each: Definition) => isUsedIn(spec, each) || (isUsedIn(init, each) && isUsedIn(next, each));
  const rivals = definedAfter(usual, levels).filter((each) => candidates.includes(each) || each === next);
  if (rivals.length > 0) return rivals.every(isBuiltOfUsual) ? only(rivals) : undefined;
  return spec ? only([spec]) : (only(candidates.filter(isBuiltOfUsual)) ?? ["INIT Init", "NEXT Next"]);
}

/** Returns the definitions of later modules, like those that extend the module of `first`. */
export function definedAfter(first: Definition, levels: ReadonlyMap<Definition, number>): readonly Definition[] {
  const all = [...levels.keys()];
  return all.slice(all.indexOf(first)).filter(({ module }) => module !== first.module);
}

/** Adapts the errors of a module with a default configuration, which the user cannot edit. */
export function withOptionHints(found: readonly Diagnostic[], text: string, options: ModuleOptions) {
  const read = readModule(text, options);
  const ofModule = found.filter(({ code }) => code !== codes.config && code !== codes.constant);
  if (read === undefined) return ofModule.some(isError) ? ofModule : found;
  return found.map((each) => {
    const [constant, values] = [...read.guesses].find(([{ name }]) => each.message === describeMissing(name)) ?? [];
    if (constant?.arity !== 0) return each;
    const given = `${constant.name}=${values?.[0] ?? "…"}`;
    return { ...each, hint: `give it one, as in \`--const ${/^[\w=]+$/.test(given) ? given : `'${given}'`}\`` };
  });
}

/** Returns the definitions of a form like `Init /\ [][Next]_vars`. */
export function specificationsIn(levels: ReadonlyMap<Definition, number>): readonly Definition[] {
  return [...levels.keys()].filter((each) => {
    const conjuncts = levels.get(each) === Level.temporal ? writtenConjuncts(each.body) : [];
    return conjuncts.some(({ expr }) => expr.kind === "box") && conjuncts.some(({ isAlways }) => !isAlways);
  });
}

/** Resolves a module without a configuration. Undefined if it has errors. */
export function readModule(text: string, options: ModuleOptions) {
  // An algorithm may only illustrate definitions that are written by hand.
  return readOnce(text, options, []) ?? readOnce(text, options, [options.name]);
}

function readOnce(
  text: string,
  { name, findModule = () => undefined, pluscal }: ModuleOptions,
  byHand: readonly string[],
) {
  const loader = new Loader({ name, text }, { findModule, pluscal, byHand });
  return guarded(loader.problems, 0, () => {
    const root = loader.loadRoot();
    if (root === undefined || loader.problems.hasError) return undefined;
    const hasVariables = root.declarations.some(({ kind }) => kind === "variable");
    if (byHand.length > 0 && !hasVariables) return undefined;
    const levels = listFormulas(loader, root, new Levels(loader, loader.problems)).definitions;
    const assumed = [...root.assumptions];
    const guesses = guessValues(
      root.declarations.filter(({ kind }) => kind === "constant"),
      assumed.map(({ expr }) => expr),
      [...levels.keys()].map(({ body }) => body),
      (definition) => loader.homeOf(definition)?.isBuiltIn !== true,
    );
    // Offsets depend on the configuration, so an assumption is recognised by its text.
    const { source } = loader.files;
    const assumptions = assumed.map(({ expr, span }) => ({
      texts: [source.slice(span), source.slice(expr.span)],
      names: namesIn(expr),
    }));
    return { levels, assumptions, guesses, hasVariables };
  });
}
