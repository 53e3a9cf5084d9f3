import { correcting, didYouMean, type Extra, type Hint, suggestionHint } from "../../core/base/diagnostic.js";
import { libraryModule } from "../library/index.js";
import type * as ast from "../syntax/ast.js";
import { parseModules } from "../syntax/parse.js";
import type { Context } from "./context.js";
import { codes, quote } from "./problems.js";
import type { InstanceName, Module } from "./scope.js";

/** The modules in which a hint looks for a name, in this order. */
const COMMON_MODULES = "Naturals Integers Sequences FiniteSets TLC Bags Functions FiniteSetsExt SequencesExt".split(
  " ",
);

/** What users of other languages write. */
const HABITS: ReadonlyMap<string, Hint> = new Map([
  ["true", correcting("write `TRUE`", "replace", "TRUE")],
  ["false", correcting("write `FALSE`", "replace", "FALSE")],
  ["True", correcting("write `TRUE`", "replace", "TRUE")],
  ["False", correcting("write `FALSE`", "replace", "FALSE")],
  ["Bool", "write `BOOLEAN`"],
  ["Boolean", correcting("write `BOOLEAN`", "replace", "BOOLEAN")],
  ["String", correcting("write `STRING`", "replace", "STRING")],
  ["&&", correcting("write `/\\` for a conjunction", "replace", "/\\")],
  ["&", "write `/\\` for a conjunction"],
  ["||", correcting("write `\\/` for a disjunction", "replace", "\\/")],
  ["|", "write `\\/` for a disjunction"],
  [":=", "an action gives a variable its next value with `x' = e`"],
  ["/", "write `\\div` to divide integers and round down, or `\\` for the difference of sets"],
  ["++", "write `\\o` to join sequences, or `\\cup` to unite sets"],
  ["\\subset", "write `\\subseteq`, which is also true for equal sets"],
  ["\\supseteq", "swap the sets, and write `\\subseteq`"],
]);

export function reportUnknown(context: Context, name: ast.Name, isInstance = false): void {
  const { module, problems, unknown, loader } = context;
  const { text, span } = name;
  const later = context.isQuiet ? undefined : findDeclaration(context, text);
  if (unknown.has(text) || (module.isIncomplete && later === undefined)) return;
  unknown.add(text);
  const own = context.defining.find((each) => each.name.text === text);
  if (own?.kind === "operator") {
    const list = own.parameters.length === 0 ? "" : `(${own.parameters.map(() => "_").join(", ")})`;
    problems.report(codes.unknown, span, `${quote(text)} is used in its own definition`, {
      hint: `for a recursive operator, write \`RECURSIVE ${text}${list}\` above the definition`,
    });
  } else if (later !== undefined && later.span.start > span.start) {
    problems.report(codes.unknown, span, `${quote(text)} is used above its declaration`, {
      hint: hintOnOrder(context, name, later),
      notes: [{ message: `${quote(text)} is declared here`, span: later.span }],
    });
  } else {
    const extra = (): Extra => (context.isQuiet ? {} : { hint: hintFor(context, text, isInstance) });
    const what = isInstance ? "instance" : text === "-." ? "prefix operator" : /^\w/.test(text) ? "name" : "operator";
    const untranslated = context.isQuiet ? undefined : loader.untranslatedIn(module);
    if (untranslated !== undefined && what === "name") problems.addAll(untranslated);
    else problems.report(codes.unknown, span, `unknown ${what} ${quote(text)}`, extra);
  }
}

/** The declarations that a translation of PlusCal makes cannot move. */
function hintOnOrder(context: Context, { span: use }: ast.Name, later: ast.Name): Hint {
  const moveUp = "move the declaration up: TLA+ reads a module from top to bottom";
  const moveDown = "put this definition below the algorithm and its translation";
  const { start } = later.span;
  const places = [...context.loader.algorithms.values()].flatMap(({ place }) => place ?? []);
  const place = places.find((each) => each.start <= start && start < each.end);
  if (place === undefined) return moveUp;
  if (use.start < place.start) return moveDown;
  if (context.module.syntax.units.some((unit) => unit.kind === "variables" && unit.names.includes(later)))
    return `\`define\` cannot use the locals of a process or procedure: ${moveDown}`;
  // `vars` is the first definition after those of `define`.
  const generated = findDeclaration(context, "vars")?.span.start ?? place.end;
  return use.start < generated && generated <= start ? moveDown : moveUp;
}

export function reportUnknownMember({ module, problems }: Context, instance: InstanceName, name: ast.Name): void {
  if (instance.isIncomplete) return;
  const prefix = `${instance.name}!`;
  const other = [...module.instantiated].find((each) => each.name === instance.module);
  const hint = (): Hint | undefined => {
    if (other?.locals.has(name.text)) return `it is \`LOCAL\` in \`${instance.module}\``;
    if (other?.names.has(name.text)) return "an instance replaces constants and variables, so use what replaces it";
    const members = visibleNames(module).filter((each) => each.startsWith(prefix));
    return suggestionHint(
      name.text,
      members.map((each) => each.slice(prefix.length)),
    );
  };
  const message = `the instance \`${instance.name}\` has no definition ${quote(name.text)}`;
  problems.report(codes.unknown, name.span, message, () => ({ hint: hint() }));
}

function visibleNames(module: Module): readonly string[] {
  return [...module.names.keys(), ...(module.outer === undefined ? [] : visibleNames(module.outer))];
}

function namesOf(unit: ast.Unit): readonly ast.Name[] {
  if (unit.kind === "constants") return unit.declarations.map(({ name }) => name);
  if (unit.kind === "variables") return unit.names;
  return unit.kind !== "module" && "name" in unit && unit.name !== undefined ? [unit.name] : [];
}

const declared = new WeakMap<readonly ast.Unit[], ReadonlyMap<string, ast.Name>>();

function findDeclaration({ units }: Context, text: string): ast.Name | undefined {
  for (const list of units) {
    const names = declared.getOrInsertComputed(
      list,
      () => new Map(list.flatMap(namesOf).map((name) => [name.text, name])),
    );
    if (names.has(text)) return names.get(text);
  }
  return undefined;
}

function hintFor({ module }: Context, text: string, isInstance: boolean): Hint | undefined {
  const names = visibleNames(module);
  if (isInstance) {
    const instances = names.filter((name) => module.find(name)?.kind === "instance");
    return suggestionHint(text, instances) ?? `define it first: \`${text} == INSTANCE ${text}\``;
  }
  const library = COMMON_MODULES.find((each) => isDefinedIn(each, text));
  if (library !== undefined) {
    if (module.syntax.extends.length > 0) return correcting(`add \`${library}\` to \`EXTENDS\``, "extend", library);
    return correcting(`add \`EXTENDS ${library}\` below the module's first line`, "import", library);
  }
  const hider = [...module.extended, ...module.instantiated].find(({ locals }) => locals.has(text));
  if (hider !== undefined) return `it is \`LOCAL\` in \`${hider.name}\``;
  const member = names.find((name) => name.endsWith(`!${text}`));
  if (member !== undefined) return didYouMean(member);
  if (HABITS.has(text) || !/^\w/.test(text)) return HABITS.get(text);
  const words = names.filter((name) => /^\w+$/.test(name));
  return suggestionHint(text, words) ?? `declare or define it above, or write \`"${text}"\` for a string`;
}

const exportsOf = new Map<string, ReadonlySet<string>>();

function isDefinedIn(library: string, text: string): boolean {
  const names = exportsOf.getOrInsertComputed(library, () => {
    const units = parseModules(libraryModule(library) ?? "", 0).modules[0]?.units ?? [];
    const exported = units.filter((unit) => !("isLocal" in unit && unit.isLocal));
    return new Set(exported.flatMap(namesOf).map((name) => name.text));
  });
  return names.has(text);
}
