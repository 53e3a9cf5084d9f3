import { type Hint, suggestionHint } from "../../core/base/diagnostic.js";
import type { Span } from "../../core/base/source.js";
import type { Declaration, Definition, Named, Spec } from "../core.js";
import type * as ast from "../syntax/ast.js";
import { CONFIG_KEYWORDS } from "../syntax/config.js";
import { type Context, describeEntry } from "./context.js";
import { codes, countArguments, quote } from "./problems.js";
import { arityOf } from "./scope.js";
import { Level, levelNames } from "./uses.js";

type Lists = "invariants" | "properties" | "constraints" | "actionConstraints" | "postconditions" | "possible";
type Single = "specification" | "init" | "next" | "view" | "symmetry" | "alias";

/** For each section, what the user can do about a definition of a level that it does not take. */
const REFUSED: Readonly<Record<string, readonly (string | undefined)[]>> = {
  SPECIFICATION: [undefined, undefined, "define `Spec == Init /\\ [][Next]_vars`, or use `INIT` and `NEXT`"],
  INIT: [undefined, undefined, "an initial predicate has no primes", "list it under `SPECIFICATION`"],
  NEXT: [undefined, undefined, undefined, "list it under `SPECIFICATION`"],
  INVARIANT: [
    undefined,
    undefined,
    "define `[][A]_vars` for the action `A` and list that under `PROPERTY`",
    "list it under `PROPERTY`",
  ],
  PROPERTY: [undefined, undefined, "to check an action `A` on every step, write `[][A]_vars`"],
  CONSTRAINT: [undefined, undefined, "list it under `ACTION_CONSTRAINT`", "to check it, list it under `PROPERTY`"],
  ACTION_CONSTRAINT: [undefined, undefined, undefined, "to check it, list it under `PROPERTY`"],
  _POSSIBLE: [undefined, undefined, undefined, "it takes conditions on one state or step"],
  VIEW: [undefined, undefined, "a `VIEW` is a value of one state", "a `VIEW` is a value of one state"],
};

/** Finds the definitions that the sections of a configuration name. `claims` are those of `--claim`. */
export function bindSections(
  context: Context,
  config: ast.Config,
  claims: readonly string[],
  levelOf: (name: Definition | Declaration) => number,
  configSpan: Span,
): Pick<Spec, Lists | Single> {
  const one = (section: string, name: ast.Name | undefined): Named | undefined => {
    const target = name && findDefinition(context, section, name);
    if (name === undefined || target === undefined) return undefined;
    const level = levelOf(target);
    const hint = REFUSED[section]?.[level];
    if (hint !== undefined) {
      const code = section === "INVARIANT" ? codes.invariant : codes.config;
      const message = `\`${section}\` cannot take ${quote(name.text)}, which is ${levelNames[level]}`;
      const notes = [{ message: `${quote(name.text)} is defined here`, span: target.span }];
      context.problems.report(code, name.span, message, { hint, notes });
    }
    if (section === "PROPERTY" && level === Level.state) {
      const message = `${quote(name.text)} is a state predicate, so as a \`PROPERTY\` it is about initial states only`;
      context.problems.report(codes.initialOnly, name.span, message, { hint: "list it under `INVARIANT`" });
    }
    if (section === "SPECIFICATION" && level === Level.state) {
      const isVariable = "body" in target && target.body.kind === "call" && target.body.target.kind === "variable";
      const problem = isVariable ? "is a variable" : "has no next-state action";
      const message = `the specification ${quote(name.text)} ${problem}`;
      const hasClaims = config.invariants.length + config.properties.length > 0;
      const code = isVariable || hasClaims ? codes.config : codes.noNext;
      context.problems.report(code, name.span, message, { hint: REFUSED[section]?.[Level.action] });
    }
    return namedOf(target, name.span);
  };
  const all = (section: string, names: readonly ast.Name[]): Named[] =>
    names.flatMap((name) => one(section, name) ?? []);
  const sections = {
    specification: one("SPECIFICATION", config.specification),
    init: one("INIT", config.init),
    next: one("NEXT", config.next),
    invariants: all("INVARIANT", config.invariants),
    properties: all("PROPERTY", config.properties),
    constraints: all("CONSTRAINT", config.constraints),
    actionConstraints: all("ACTION_CONSTRAINT", config.actionConstraints),
    postconditions: all("POSTCONDITION", config.postconditions),
    possible: all("_POSSIBLE", config.possible),
    view: one("VIEW", config.view),
    symmetry: one("SYMMETRY", config.symmetry),
    alias: one("ALIAS", config.alias),
  };
  const listed = new Set(
    [...config.invariants, ...config.properties, ...config.postconditions].map(({ text }) => text),
  );
  for (const text of new Set(claims)) {
    const entry = context.module.names.get(text);
    // `compileTla` reports a name that is no claim.
    if (listed.has(text) || entry?.kind !== "definition") continue;
    const isInvariant = levelOf(entry) <= Level.state;
    const named = all(isInvariant ? "INVARIANT" : "PROPERTY", [{ text, span: entry.span }]);
    (isInvariant ? sections.invariants : sections.properties).push(...named);
  }
  checkBehaviour(context, config, sections.invariants.length + sections.properties.length > 0, configSpan);
  return sections;
}

function namedOf(target: Definition | Declaration, span: Span): Named {
  const doc = target.kind === "definition" ? target.doc : undefined;
  return { name: target.name, expr: { kind: "call", span, target, args: [] }, doc, span: target.span };
}

function findDefinition(context: Context, section: string, name: ast.Name): Definition | Declaration | undefined {
  const { module, problems, loader } = context;
  const { text, span } = name;
  // An `ALIAS` only shapes traces, and TLC checks a model without it.
  const code = section === "ALIAS" ? codes.noEffect : codes.config;
  const entry = module.names.get(text);
  const untranslated = entry === undefined ? loader.untranslatedIn(module) : undefined;
  if (untranslated !== undefined) problems.addAll(untranslated);
  else if (entry === undefined) {
    problems.report(code, span, `the module \`${module.name}\` has no definition ${quote(text)}`, () => ({
      hint: hintFor(context, section, text),
    }));
  } else if (entry.kind !== "definition" && entry.kind !== "constant") {
    problems.report(code, span, `\`${section}\` needs a definition, but ${quote(text)} is ${describeEntry(entry)}`);
  } else if (arityOf(entry) > 0) {
    const message = `\`${section}\` cannot take ${quote(text)}, which needs ${countArguments(arityOf(entry))}`;
    const names = Array.from({ length: arityOf(entry) }, (_, at) => "xyz"[at] ?? `x${at + 1}`).join(", ");
    const quantifier = section === "NEXT" ? "\\E" : "\\A";
    problems.report(code, span, message, {
      hint: `name a definition without parameters, like \`All == ${quantifier} ${names} \\in S : ${text}(${names})\``,
      notes: [{ message: `${quote(text)} is defined here`, span: entry.span }],
    });
  } else return entry as Definition | Declaration;
  return undefined;
}

function hintFor({ module }: Context, section: string, text: string): Hint | undefined {
  if (text === "TRUE" || text === "FALSE") return "a configuration lists names of definitions, not expressions";
  const names = module.definitions.map(({ name }) => name);
  const member = names.find((name) => name.endsWith(`!${text}`));
  if (member !== undefined) return `give \`${member}\` a name of its own: \`${text} == ${member}\``;
  return suggestionHint(text, [...names, ...[...CONFIG_KEYWORDS].filter((keyword) => keyword !== section)]);
}

function checkBehaviour({ module, problems, loader }: Context, config: ast.Config, isClaimed: boolean, start: Span) {
  const { specification, init, next } = config;
  const extra = init ?? next;
  if (specification !== undefined) {
    if (extra === undefined) return;
    problems.report(codes.config, extra.span, "the configuration has `SPECIFICATION`, and also `INIT` or `NEXT`", {
      hint: "keep only `SPECIFICATION`, which contains both",
    });
  } else if (extra === undefined) {
    const isNeeded = isClaimed || module.declarations.some(({ kind }) => kind === "variable");
    const untranslated = isNeeded || module.assumptions.size === 0 ? loader.untranslatedIn(module) : undefined;
    if (untranslated !== undefined) problems.addAll(untranslated);
    else if (isNeeded) {
      const lines = module.names.has("Spec") ? "`SPECIFICATION Spec`" : "`INIT Init` and `NEXT Next`";
      problems.report(codes.config, start, "the configuration names no behaviour to check", { hint: `add ${lines}` });
    }
  } else if (init === undefined || next === undefined) {
    const [has, lacks, name] = init === undefined ? ["NEXT", "INIT", "Init"] : ["INIT", "NEXT", "Next"];
    const code = init === undefined || isClaimed ? codes.config : codes.noNext;
    problems.report(code, extra.span, `the configuration has \`${has}\`, but no \`${lacks}\``, {
      hint: `add \`${lacks} ${name}\``,
    });
  }
}
