import type { Diagnostic } from "../../base/diagnostic.js";
import type { Span } from "../../base/source.js";
import type * as ast from "../syntax/ast.js";
import { subexpressions } from "../syntax/visit.js";
import { FLUSHED, NOW } from "./builtin-names.js";
import {
  type AnySymbol,
  type ChannelSymbol,
  type DefinitionSymbol,
  type LocalSymbol,
  type ProcessSymbol,
  processNamedBy,
  type ResolvedSpec,
} from "./symbols.js";

/** A part of the state, or an operator over several states, that an expression uses. */
export type Subject =
  | { readonly kind: "variable"; readonly symbol: Extract<AnySymbol, { kind: "variable" }> }
  | { readonly kind: "channel"; readonly symbol: ChannelSymbol }
  /** `isOwn`: by its bare name, inside its process. */
  | { readonly kind: "local"; readonly symbol: LocalSymbol; readonly isOwn: boolean }
  | { readonly kind: "label"; readonly process: ProcessSymbol }
  | { readonly kind: "enabled" }
  | { readonly kind: "flushed" | "now" }
  | { readonly kind: "prime" | "taken"; readonly isPrimed: boolean }
  | ({ readonly kind: "temporal"; readonly operator: string } & UseContext);

/** The context of a subexpression: a `'`, or an expression that makes a value, not a formula, of it. */
interface UseContext {
  readonly isPrimed: boolean;
  readonly isInValue: boolean;
}

const TOP_LEVEL: UseContext = { isPrimed: false, isInValue: false };

export interface Use {
  readonly subject: Subject;
  /** The text of the use, or the name of the definition that contains it. */
  readonly span: Span;
  readonly via: DefinitionSymbol | undefined;
}

/** Returns a diagnostic if a use is not allowed. */
export type Rule = (use: Use) => Diagnostic | undefined;

/** Computes what expressions use, including the definitions they call. */
export class StateUses {
  readonly #ofDefinition = new Map<DefinitionSymbol, readonly Use[]>();

  constructor(
    readonly symbolOf: ReadonlyMap<ast.Node, AnySymbol>,
    readonly recursion: ResolvedSpec["recursion"],
  ) {}

  of(e: ast.Expr): readonly Use[] {
    const found: Use[] = [];
    this.#collect(e, TOP_LEVEL, found);
    return found;
  }

  /** Applies a rule to all uses, and returns at most one diagnostic for each position. */
  check(e: ast.Expr, rule: Rule): readonly Diagnostic[] {
    const reported = new Set<number>();
    return this.of(e).flatMap((use) => {
      const diagnostic = reported.has(use.span.start) ? undefined : rule(use);
      if (diagnostic === undefined) return [];
      reported.add(use.span.start);
      return [diagnostic];
    });
  }

  #collect(e: ast.Expr, context: UseContext, found: Use[]): void {
    found.push(...this.directUses(e, context));
    const formulas = formulaParts(e);
    for (const part of subexpressions(e)) {
      const isPrimed = context.isPrimed || e.kind === "prime";
      this.#collect(part, { isPrimed, isInValue: context.isInValue || !formulas.includes(part) }, found);
    }
  }

  directUses(e: ast.Expr, context = TOP_LEVEL): readonly Use[] {
    const { isPrimed } = context;
    const useOf = (subject: Subject): readonly Use[] => [{ subject, span: e.span, via: undefined }];
    switch (e.kind) {
      case "name":
        return this.#ofSymbol(this.symbolOf.get(e), e.span, context);
      case "call":
        return this.#ofSymbol(this.symbolOf.get(e.callee), e.callee.span, context);
      case "field": {
        const process = processNamedBy(e.target, this);
        if (process === undefined) return [];
        const symbol = process.locals.find((local) => local.name === e.name.text);
        // The names of calls and loops depend on the label.
        return useOf(symbol === undefined ? { kind: "label", process } : { kind: "local", symbol, isOwn: false });
      }
      case "at": {
        const process = processNamedBy(e.process, this);
        return process === undefined ? [] : useOf({ kind: "label", process });
      }
      case "enabled":
        return useOf({ kind: "enabled" });
      case "prime":
      case "taken":
        return useOf({ kind: e.kind, isPrimed });
      case "unary":
      case "binary":
        return isTemporal(e.operator) ? useOf({ kind: "temporal", operator: e.operator, ...context }) : [];
      default:
        return [];
    }
  }

  #ofSymbol(symbol: AnySymbol | undefined, span: Span, context: UseContext): readonly Use[] {
    switch (symbol?.kind) {
      case "variable":
        return [{ subject: { kind: "variable", symbol }, span, via: undefined }];
      case "channel":
        return [{ subject: { kind: "channel", symbol }, span, via: undefined }];
      case "local":
        return [{ subject: { kind: "local", symbol, isOwn: true }, span, via: undefined }];
      case "builtin":
        if (symbol === NOW) return [{ subject: { kind: "now" }, span, via: undefined }];
        return symbol === FLUSHED ? [{ subject: { kind: "flushed" }, span, via: undefined }] : [];
      case "definition":
        return this.#definition(symbol).map(({ subject }) => ({
          subject: inUseContext(subject, context),
          span,
          via: symbol,
        }));
      default:
        return [];
    }
  }

  #definition(symbol: DefinitionSymbol): readonly Use[] {
    const cached = this.#ofDefinition.get(symbol);
    if (cached !== undefined) return cached;
    // Definitions that call each other use the same. Their calls of each other add nothing to it.
    const members = this.recursion.get(symbol.declaration) ?? [symbol];
    for (const member of members) this.#ofDefinition.set(member, []);
    const found = distinct(members.flatMap(({ declaration }) => this.of(declaration.body)));
    for (const member of members) this.#ofDefinition.set(member, found);
    return found;
  }
}

/** Keeps one use of each subject, because all uses within a definition are reported at its name. */
function distinct(uses: readonly Use[]): readonly Use[] {
  const unique: Use[] = [];
  for (const use of uses) if (!unique.some(({ subject }) => isSame(subject, use.subject))) unique.push(use);
  return unique;
}

function isSame(one: Subject, other: Subject): boolean {
  const fields = new Map(Object.entries(other));
  return (
    Object.entries(one).every(([name, value]) => fields.get(name) === value) && fields.size === Object.keys(one).length
  );
}

function isTemporal(operator: ast.UnaryOperator | ast.BinaryOperator): boolean {
  return operator === "always" || operator === "eventually" || operator === "~>" || operator === "until";
}

function inUseContext(subject: Subject, { isPrimed, isInValue }: UseContext): Subject {
  if (subject.kind === "prime" || subject.kind === "taken")
    return { ...subject, isPrimed: subject.isPrimed || isPrimed };
  if (subject.kind !== "temporal") return subject;
  return { ...subject, isPrimed: subject.isPrimed || isPrimed, isInValue: subject.isInValue || isInValue };
}

/** Returns the subexpressions that may be formulas if the expression is one. */
function formulaParts(e: ast.Expr): readonly ast.Expr[] {
  switch (e.kind) {
    case "paren":
      return [e.inner];
    case "unary":
      return e.operator === "-" ? [] : [e.operand];
    case "binary":
      return CONNECTIVES.has(e.operator) ? [e.left, e.right] : [];
    case "quantifier":
    case "let":
      return [e.body];
    case "if":
      return [e.condition, e.then, e.else];
    case "match":
      return e.arms.map(({ body }) => body);
    default:
      return [];
  }
}

const CONNECTIVES: ReadonlySet<ast.BinaryOperator> = new Set(["~>", "until", "<=>", "=>", "or", "and"]);
