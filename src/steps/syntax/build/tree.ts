import type { MatchResult, Semantics } from "ohm-js";
import type { Expr, Spec } from "../ast.js";
import grammar from "../grammar.js";
import { declarations } from "./declarations.js";
import { binders, expressions, patterns, stepReferences } from "./expressions.js";
import { declarationOf, nameOf, spanOf } from "./ohm-nodes.js";
import { blocks, statements } from "./statements.js";
import { types } from "./types.js";

let semantics: Semantics | undefined;

function createSemantics(): Semantics {
  return grammar
    .createSemantics()
    .addOperation("type()", types)
    .addOperation("pattern()", patterns)
    .addOperation("binders()", binders)
    .addOperation("stepReference()", stepReferences)
    .addOperation("expr()", expressions)
    .addOperation("block()", blocks)
    .addOperation("statement()", statements)
    .addOperation("declaration()", declarations)
    .addOperation("spec()", {
      Spec(_spec, name, list): Spec {
        return {
          name: nameOf(name),
          doc: undefined,
          declarations: list.child(0).children.map(declarationOf),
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
