import { correcting, type Diagnostic, type Hint } from "../../base/diagnostic.js";
import { isInside } from "../../base/source.js";
import { suggest } from "../../base/suggest.js";
import { bareLocal, notAValue, UNKNOWN_NAME, unknownName } from "../errors/names.js";
import { boundText, shortText } from "../errors/quote-expression.js";
import { outsideVariantTest } from "../errors/variant-tests.js";
import type * as ast from "../syntax/ast.js";
import { INSTEAD_OF_CALL, INSTEAD_OF_NEXT } from "../syntax/errors.js";
import { declarationStatements, declarationsOf, expressionsIn, namesIn } from "../syntax/visit.js";
import { builtinNamed, builtins, FLUSHED } from "./builtin-names.js";
import type { NameContext, NameResolver } from "./scope.js";
import { type AnySymbol, type BindingSymbol, isValue } from "./symbols.js";

/** Returns the error to report now. Undefined if another one covers the name, or type inference reports it. */
export function unknownValue(r: NameResolver, context: NameContext, e: ast.ExprNode<"name">): Diagnostic | undefined {
  const advise = (hint: string): Diagnostic => unknownName(e.span, e.text, undefined, hint);
  const tested = findTested(r, e);
  if (tested !== undefined) return outsideVariantTest(e, tested);
  const ended = findEnded(r, context, e.text);
  if (ended !== undefined) {
    const keep = "to keep its value, use a local `var`";
    r.reportLost(ended, advise(`\`${e.text}\` ends with the block that binds it: ${keep}`));
    return undefined;
  }
  if (isAssignedAbove(r, e)) return undefined;
  const enumeration = findEnumeration(r, e);
  if (enumeration !== undefined) return enumeration.first === e ? advise(enumeration.hint) : undefined;
  for (const process of r.processes.values()) {
    const local = process.locals.find((l) => l.name === e.text);
    if (local !== undefined) return bareLocal(e.span, local, process);
  }
  if (e.text === FLUSHED.name) return advise("declare it. The built-in `flushed` needs a model with `memory`");
  const builtin = builtinNamed(e.text);
  if (builtin !== undefined) return notAValue(e.span, builtin);
  const isSent = isMessage(r, e);
  const candidates = [...context.scope.visible()]
    .filter((symbol) => isValue(symbol) && !(isSent && symbol.kind === "channel"))
    .map((symbol) => symbol.name);
  const suggestion = foreignValue(e.text) ?? suggest(e.text, [...candidates, "true", "false", "none"]);
  const advice = parameterHint(r, context, e.text) ?? valueHint(e.text);
  const fallback = isSent && suggestion === undefined ? messageHint(e.text) : undefined;
  return unknownName(e.span, e.text, suggestion, advice ?? fallback);
}

/** Returns the nearest name with this text that an earlier `is` of the same declaration binds. */
function findTested({ spec }: NameResolver, e: ast.ExprNode<"name">): ast.Name | undefined {
  const expressions = spec.declarations.filter(({ span }) => isInside(e.span, span)).flatMap(expressionsIn);
  const names = expressions.flatMap((each) => (each.kind === "is" ? namesIn(each.pattern) : []));
  return names.findLast(({ text, span }) => text === e.text && span.start < e.span.start);
}

/** True after `x := e` in the same declaration, where the error about `x` is reported. */
function isAssignedAbove(r: NameResolver, e: ast.ExprNode<"name">): boolean {
  const statements = r.spec.declarations.filter(({ span }) => isInside(e.span, span)).flatMap(declarationStatements);
  const targets = statements.flatMap((s) => (s.kind === "assign" && shortText(s.target) === e.text ? [s.target] : []));
  return r.diagnostics.some(
    ({ code, span }) => code === UNKNOWN_NAME && targets.some((target) => target.span === span),
  );
}

/** True if the expression is the whole message of a `send`. */
function isMessage({ spec }: NameResolver, e: ast.Expr): boolean {
  return spec.declarations
    .flatMap(declarationStatements)
    .some((statement) => statement.kind === "send" && statement.message === e);
}

function messageHint(name: string): string {
  const variant = `make it a variant of the channel's type, as in \`type Message = ${name} | other\``;
  return `${variant}; if messages carry no data, send \`true\` to a channel \`of bool\``;
}

export function reportUnknownFunction(r: NameResolver, context: NameContext, e: ast.ExprNode<"call">): void {
  const isFunction = ({ kind }: AnySymbol) => ["definition", "variant", "procedure"].includes(kind);
  const own = [...context.scope.visible()].filter(isFunction).map((symbol) => symbol.name);
  const candidates = [...builtins.keys(), ...own];
  const { span, text } = e.callee;
  r.report(unknownName(span, text, foreignFunction(text) ?? suggest(text, candidates), functionHint(text)));
}

/** Returns what to write for a function of other languages that has no name here. */
function functionHint(name: string): string | undefined {
  if (/^(subseq|slice|take|drop)$/i.test(name))
    return "for the elements at positions a to b, write `s[a..b]`; positions start at 1, and b is included";
  if (/^(choose|choice|random|rand|randint|oneof)$/i.test(name))
    return "to try each element of a set, write the statement `pick x in S { … }`";
  if (/^(is_?)?empty$/i.test(name)) return "for a sequence or a channel, write `s == []`; for a set, `s == {}`";
  if (name === "values") return "write `[f[k] for k in domain(f)]`; in the set `range(f)`, equal values count once";
  if (name === "count") return "to count, write `sum(1 for x in S when p)`; `size` counts equal values once";
  if (/^(fetch_?(add|sub|or)|futex(_?wait|_?wake(_?all)?)?|newFutex)$/i.test(name))
    return 'for `fetchAdd`, `fetchOr`, `futexWait` and `futexWake`, write `import "atomics.steps"`';
  if (/^(cas|swap|xchg|compare_?and_?(swap|set)|test_?and_?set)$/i.test(name))
    return 'for `cas(x, old, new)` and `swap(x, new)`, write `import "atomics.steps"`';
  if (name === "next") return INSTEAD_OF_NEXT;
  if (name === "taken") return "write `taken A` without parentheses, and `taken A or taken B` for several actions";
  return /^abs$/i.test(name) ? "for the distance of two numbers, write `max(a - b, b - a)`" : undefined;
}

/** Finds the name in an earlier block of the same process or procedure. */
function findEnded(r: NameResolver, context: NameContext, name: string): BindingSymbol | undefined {
  const { start, end } = context.routine?.declaration.span ?? { start: 0, end: 0 };
  return [...r.boundBefore.keys()]
    .filter((symbol) => symbol.kind === "binding")
    .findLast((symbol) => symbol.name === name && symbol.node.span.start > start && symbol.node.span.end < end);
}

/** Returns the type that `const Node = {a, b}` is meant as, and its first name. */
function findEnumeration(r: NameResolver, e: ast.Expr): { first: ast.Expr | undefined; hint: string } | undefined {
  for (const { name, value } of declarationsOf(r.spec.declarations, "const")) {
    if (value.kind !== "set" || value.elements.length < 2 || !value.elements.includes(e)) continue;
    if (value.elements.some((each) => each.kind !== "name" || r.globals.has(each.text))) continue;
    const hint = `to declare these names, write \`type ${name.text} = ${value.elements.map(boundText).join(" | ")}\``;
    return { first: value.elements[0], hint };
  }
  return undefined;
}

/** Returns how to bind the parameter of a process outside all processes. Other hints write it, as in `P(i) at cs`. */
function parameterHint(r: NameResolver, context: NameContext, name: string): string | undefined {
  const owner = [...r.processes.values()].find(({ parameter }) => parameter?.name === name);
  if (owner?.declaration.parameter === undefined || context.process !== undefined) return undefined;
  const set = shortText(owner.declaration.parameter.set) ?? "S";
  return `it is the parameter of \`${owner.name}\`: bind it here, as in \`forall ${name} in ${set}: …\``;
}

/** Returns what to write for a name of other languages. */
function valueHint(name: string): Hint | undefined {
  if (/^(null|nil|undefined)$/i.test(name))
    return correcting("for a missing value, write `none`, and declare the type as `T?`", "replace", "none");
  if (name === "taken") return "`taken` needs an action or a process after it: `taken A(p, _)`";
  if (["await", "call"].includes(name)) return INSTEAD_OF_CALL;
  if (name === "timeout") return "a timeout is a branch that can be taken at any time: `either { … } or timeout { … }`";
  if (["Nat", "Int"].includes(name)) return "a set of numbers must be finite: write a range, such as `0..9`";
  return ["self", "pid", "_pid", "this"].includes(name)
    ? "a process refers to itself by its parameter: `i` in `process P(i in S)`. Pass it to a procedure that needs it"
    : undefined;
}

function foreignValue(name: string): string | undefined {
  if (/^nothing$/i.test(name)) return "none";
  return name === "BOOLEAN" ? "bool" : undefined;
}

function foreignFunction(name: string): string | undefined {
  const equivalents: Readonly<Record<string, string>> = {
    Cardinality: "size",
    card: "size",
    length: "len",
    Len: "len",
    Append: "append",
    Head: "head",
    Tail: "tail",
    first: "head",
    maximum: "max",
    minimum: "min",
    SUBSET: "powerset",
    F: "eventually",
    G: "always",
    DOMAIN: "domain",
    keys: "domain",
  };
  return Object.hasOwn(equivalents, name) ? equivalents[name] : undefined;
}
