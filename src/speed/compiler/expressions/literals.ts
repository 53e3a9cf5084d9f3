import type { Expr, Type } from "../../../core/model/ir.js";
import { hasType } from "../../../core/model/values/domain.js";
import { summaryOf } from "../../../core/model/values/evaluation-rules.js";
import type { Value } from "../../../core/model/values/value.js";
import type { FunctionContext } from "../context/function-context.js";
import { pushConstant } from "../values/constants.js";
import { mayInline } from "./calls.js";

/*
 * A table that is written out is stored like a constant, because V8 needs about 50 KB to compile the code of each row.
 * If only some rows are constant, or they are the arms of a `match`, they are stored once the code has become large.
 */

const LITERALS = new Set<Expr["kind"]>(["set", "seq", "entries", "record", "tuple", "variant", "union", "concat"]);
const LONG_LITERAL_NODES = 200;

/** Returns the value of a literal that is to be stored. One with an error gets code, which fails if it is reached. */
export function storedValueOf(expr: Expr, f: FunctionContext): Value | undefined {
  if (!LITERALS.has(expr.kind)) return undefined;
  const { program } = f.context;
  const { free, nodes, hasSites, hasRecursion } = summaryOf(expr, program.model);
  if (free?.size !== 0 || hasSites || hasRecursion) return undefined;
  return nodes < LONG_LITERAL_NODES && mayInline(f) ? undefined : program.evaluateLiteral?.(expr, program);
}

/** Pushes a stored literal, in its own type unless one is given, and returns that type. Else writes no code. */
export function tryPushLiteral(expr: Expr, f: FunctionContext, given?: Type): Type | undefined {
  const value = storedValueOf(expr, f);
  if (value === undefined) return undefined;
  const type = given ?? f.typing.of(expr);
  if (!hasType(value, type)) return undefined;
  pushConstant(value, type, f);
  return type;
}
