import { present } from "../../base/present.js";
import { isInside } from "../../base/source.js";
import type { BindingSymbol, ProcedureSymbol, ResolvedSpec, Routine } from "../names/symbols.js";
import { typeText } from "../print/types.js";
import type * as ast from "../syntax/ast.js";
import { takeName } from "../syntax/fresh-names.js";
import { branchNamesOf } from "../syntax/narration.js";
import { blocksOf, declarationStatements, labelsIn, variantsIn } from "../syntax/visit.js";
import { TypeDescriber } from "../typing/describe-types.js";
import type { Type, TypedSpec } from "../typing/typed-spec.js";
import { Unifier } from "../typing/unify.js";
import type { FixBuilder } from "./fixes.js";
import { boundText } from "./quote-expression.js";
import { callText } from "./suggested-uses.js";

/* The parts of hints that add labels and locals. A user can follow all hints of one run at once, word for word. */

export type Body = Routine["declaration"];

/** The changes that a hint lists, and the fix that makes them. */
export interface Repair {
  readonly changes: readonly string[];
  readonly fix: FixBuilder;
}

export class RepairWriter {
  readonly resolved: ResolvedSpec;
  readonly #taken: Set<string>;
  /** The names that no label can have. Two bodies can have the same label. */
  readonly #nonLabels: readonly string[];
  readonly #takenIn = new Map<Body, Set<string>>();

  constructor(
    readonly typed: Pick<TypedSpec, "resolved" | "variantFields" | "bindingType" | "signature" | "typeOf">,
    readonly describe = new TypeDescriber(new Unifier()),
  ) {
    this.resolved = typed.resolved;
    const { globals, symbolOf, processes, spec } = typed.resolved;
    const locals = [...processes.values()].flatMap((process) => process.locals);
    const statements = spec.declarations.flatMap(declarationStatements);
    const labels = statements.flatMap((s) => (s.kind === "label" ? s.name.text : []));
    const branches = statements.flatMap(branchNamesOf);
    const symbols = [...globals.values(), ...symbolOf.values(), ...locals];
    this.#nonLabels = [...symbols.map(({ name }) => name), ...branches.map(({ text }) => text)];
    this.#taken = new Set([...this.#nonLabels, ...labels]);
  }

  /** Returns a name that neither the spec nor an earlier hint has: `newKey` for "new" and "key". */
  newName(first: string, second = ""): string {
    return takeName(camelCase(first, second), this.#taken);
  }

  /** Returns a name for the result of a call: `getResult`. */
  resultName({ name }: ProcedureSymbol): string {
    return this.newName(name.replace(/.*\./, ""), "result");
  }

  /** Returns a label for the start of a body, or for the step after a call. */
  newLabel(body: Body, callee?: string): string {
    return this.newLabelAt(body, callee === undefined ? "start" : camelCase("after", callee));
  }

  /** Returns a label that the body around a node does not have. */
  newLabelAt(node: ast.Node, stem: string): string {
    const body = present(bodyAround(node, this.resolved));
    const own = labelsIn(body.body).map(({ name }) => name.text);
    const taken = this.#takenIn.getOrInsertComputed(body, () => new Set([...this.#nonLabels, ...own]));
    return takeName(stem, taken);
  }

  /** True if no other name in the body of the binding is spelt like it, so that it can become a local. */
  isUnique(symbol: BindingSymbol): boolean {
    const { span } = bodyAround(symbol.node, this.resolved) ?? symbol.node;
    return ![...this.resolved.symbolOf.values()].some(
      (other) =>
        other !== symbol && other.kind === "binding" && other.name === symbol.name && isInside(other.node.span, span),
    );
  }

  /** Returns the name of the local that takes the place of a binding. */
  localName(symbol: BindingSymbol): string {
    return this.isUnique(symbol) ? symbol.name : this.newName(symbol.name);
  }

  /** Returns `var name: T = e`. A type without literals becomes optional. */
  localText(name: string, type: Type | undefined, written?: ast.TypeExpr): string {
    if (type === undefined || /\b_\b/.test(this.describe.text(type))) return `var ${name}: T = …`;
    const value = this.#firstValueText(type);
    if (!value.includes("…"))
      return `var ${name}: ${written ? typeText(written) : this.describe.text(type)} = ${value}`;
    const optional = written?.kind === "namedType" ? `${typeText(written)}?` : undefined;
    return `var ${name}: ${optional ?? this.describe.text({ kind: "option", of: type })} = none`;
  }

  resultText(name: string, procedure: ProcedureSymbol): string {
    return this.localText(name, this.typed.signature.get(procedure)?.result, procedure.declaration.result);
  }

  /** Returns a value of the type, with `…` for each part that has no literal. */
  #firstValueText(written: Type, outer: readonly Type[] = []): string {
    const type = this.describe.types.prune(written);
    if (outer.includes(type)) return "…";
    const first = (part: Type): string => this.#firstValueText(part, [...outer, type]);
    switch (type.kind) {
      case "int":
        return type.instant ? "now" : "0";
      case "range":
        return boundText(type.low);
      case "record":
        return `{${type.fields.map((field) => `${field.name}: ${first(field.type)}`).join(", ")}}`;
      case "tuple":
        return `(${type.items.map(first).join(", ")})`;
      case "function":
        return first(type.value) === "none" ? "[]" : `[_: ${first(type.value)}]`;
      case "variants": {
        const [variant] = variantsIn(type.declaration).toSorted((a, b) => a.fields.length - b.fields.length);
        return variant ? callText(variant.name.text, (this.typed.variantFields.get(variant) ?? []).map(first)) : "…";
      }
      default:
        return FIRST_VALUES[type.kind];
    }
  }
}

function camelCase(first: string, second: string): string {
  const plain = second.replace(/.*\./, "");
  return `${first}${plain.charAt(0).toUpperCase()}${plain.slice(1)}`;
}

const FIRST_VALUES = { bool: "false", option: "none", set: "{}", seq: "[]", symmetric: "…", unknown: "…" };

export function declareText(locals: readonly string[], body: Body): string {
  return `declare \`${locals.join("  ")}\` at the start of \`${body.name.text}\``;
}

export function replaceText(old: string, text: string): string {
  return `replace \`${old}\` with \`${text}\``;
}

export function renameTexts(renamed: ReadonlyMap<string, string>): readonly string[] {
  return [...renamed].flatMap(([old, name]) => (old === name ? [] : `use \`${name}\` for this \`${old}\``));
}

export function joinChanges(changes: readonly string[]): string {
  return changes.length < 2 ? changes.join("") : `${changes.slice(0, -1).join(", ")}, and ${changes.at(-1)}`;
}

export function bodyAround({ span }: ast.Node, { spec }: Pick<ResolvedSpec, "spec">): Body | undefined {
  const bodies = spec.declarations.filter((d) => d.kind === "process" || d.kind === "procedure");
  return bodies.find((d) => isInside(span, d.span));
}

/** Returns the statements around a node, the innermost first, each with the rest of its block. */
export function levelsAround(node: ast.Node, { statements }: ast.Block): readonly (readonly ast.Statement[])[] {
  const index = statements.findIndex(({ span }) => isInside(node.span, span));
  if (index < 0) return [];
  const inner = blocksOf(present(statements[index])).flatMap((block) => levelsAround(node, block));
  return [...inner, statements.slice(index)];
}

/** Returns a statement and those after it in the blocks around it, up to a label, a `goto` or a `return`. */
export function restOfStep(statement: ast.Statement, { body }: Body): readonly ast.Statement[] {
  const rest = [statement, ...levelsAround(statement, body).flatMap((level) => level.slice(1))];
  const end = rest.findIndex(({ kind }) => ["label", "goto", "return"].includes(kind));
  return end < 0 ? rest : rest.slice(0, end + 1);
}

/** Returns the uses of the names that a label before the statement would end. */
export function usesAcross(
  statement: ast.Statement,
  body: Body,
  { symbolOf, lostNames }: ResolvedSpec,
): readonly { readonly use: ast.Node; readonly symbol: BindingSymbol }[] {
  const rest = restOfStep(statement, body);
  const before = { start: present(body.body.statements[0]).span.start, end: statement.span.start };
  return [...symbolOf].flatMap(([use, symbol]) => {
    if (symbol.kind !== "binding" || symbol.isLasting || !isInside(symbol.node.span, before)) return [];
    if (lostNames.has(symbol)) return [];
    return rest.some(({ span }) => isInside(use.span, span)) ? [{ use, symbol }] : [];
  });
}
