import type { Interval, MatchResult, Node, Semantics } from "ohm-js";
import { observeMemory } from "../../../base/memory-observer.js";
import type { Expr, Spec } from "../ast.js";
import grammar from "../grammar.js";
import { dropChildren, type Input, type MatchNode, withShrinking } from "../long-texts.js";
import { declarations } from "./declarations.js";
import { binders, expressions, patterns, stepReferences } from "./expressions.js";
import { declarationOf, exprOf, fileOf, nameOf, patternOf, spanOf, statementOf, typeOf } from "./ohm-nodes.js";
import { runOf } from "./runs.js";
import { blocks, statements } from "./statements.js";
import { types } from "./types.js";

let semantics: Semantics | undefined;

/** The rules whose trees are built during the match of a long text. No action may read the children of their nodes. */
const EARLY_RULES = new Map<string, (node: Node) => object>([
  ["Declaration", declarationOf],
  ["Statement", statementOf],
  ["Expr", exprOf],
  ["Operand", exprOf],
  ["Pattern", patternOf],
  ["Type", typeOf],
]);

/** Such a node becomes a leaf that has its tree. */
const leaves = {
  _terminal(this: Node) {
    observeMemory();
    return this._node.tree;
  },
};

/** Internals of ohm-js 17.5.0. */
interface NodeSemantics extends Semantics {
  _getSemantics(): { wrap(node: MatchNode, source: Interval): Node };
}

function buildEarly(node: MatchNode, input: Input, start: number): void {
  const build = EARLY_RULES.get(node.ruleName);
  if (build === undefined) return;
  semantics ??= createSemantics();
  node.tree = build((semantics as NodeSemantics)._getSemantics().wrap(node, input.interval(start)));
  node.ruleName = "_terminal";
  dropChildren(node);
}

/** Matches a text for `buildSpec` or `buildExpr`. */
export function matchForTree(text: string, rule: "Spec" | "Expr"): MatchResult {
  return withShrinking({ onNode: buildEarly }, () => grammar.match(text, rule));
}

function createSemantics(): Semantics {
  return grammar
    .createSemantics()
    .addOperation("type()", { ...types, ...leaves })
    .addOperation("pattern()", { ...patterns, ...leaves })
    .addOperation("binders()", binders)
    .addOperation("stepReference()", stepReferences)
    .addOperation("expr()", { ...expressions, ...leaves })
    .addOperation("block()", blocks)
    .addOperation("statement()", { ...statements, ...leaves })
    .addOperation("declaration()", {
      ...declarations,
      ...leaves,
      Run(_head, _lines, _close) {
        return runOf(this);
      },
    })
    .addOperation("spec()", {
      Spec(keyword, name, list): Spec {
        const partOf = keyword.ctorName === "PartOf" ? fileOf(name) : undefined;
        const all = list.child(0).children.map(declarationOf);
        const runs = all.filter((each) => each.kind === "run");
        return {
          ...(partOf ? { name: { text: "", span: partOf.span }, partOf } : { name: nameOf(name) }),
          doc: undefined,
          declarations: all.filter((each) => each.kind !== "run"),
          ...(runs.length > 0 && { runs }),
          comments: [],
          span: spanOf(this),
        };
      },
    });
}

/** Builds the tree of a match that started at `Spec`, without documentation and comments. */
export function buildSpec(match: MatchResult): Spec {
  semantics ??= createSemantics();
  return semantics(match).spec();
}

/** Builds the tree of a match that started at `Expr`. */
export function buildExpr(match: MatchResult): Expr {
  semantics ??= createSemantics();
  return semantics(match).expr();
}
