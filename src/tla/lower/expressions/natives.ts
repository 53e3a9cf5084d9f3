import { OutOfWork, withinUnits } from "../../../core/base/meter.js";
import { present } from "../../../core/base/present.js";
import { unlessThrown } from "../../../core/base/unless-thrown.js";
import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import { part, type TermOf } from "../../evaluate/index.js";
import { isLazy as staysLazy } from "../../evaluate/sets.js";
import { nativeOf, UNREAD_WRITE } from "../../library/index.js";
import { force, type Value } from "../../values/index.js";
import { requireSymmetricNative } from "../symmetry/events.js";
import { ALWAYS, not } from "../terms/index.js";
import { storable } from "../values/access.js";
import { tabulated } from "../values/cases.js";
import { FOLDS, type Operator } from "../values/folds.js";
import { OPERATIONS } from "../values/library.js";
import { boolean, NOTHING, type Symbolic } from "../values/symbolic.js";
import type { Frame } from "./frame.js";
import { withValues } from "./keys.js";
import { folded } from "./sets.js";

/** The units of core/base/meter.ts for one row of a table. `Permutations` of nine values takes seconds. */
const UNITS_OF_ROW = 1 << 17;

function operator({ expr: { parameters, body }, scope }: TermOf<"lambda">, frame: Frame): Operator {
  return (...values) => storable(frame.run, frame.value({ expr: body, scope: withValues(scope, parameters, values) }));
}

/** An operator without symbolic code becomes a table of the results of the evaluator. */
export function native(term: TermOf<"native">, frame: Frame): Symbolic {
  const { run } = frame;
  const { module, name, args, span } = term.expr;
  const key = `${module}!${name}`;
  if (key === "TLC!Assert") {
    run.fail(not(frame.truth(part(term, present(args[0])))));
    return boolean(run, ALWAYS);
  }
  if (name === UNREAD_WRITE || (name === "TLCSet" && frame.context.run.gate?.dropsWrites))
    return storable(run, frame.value(part(term, present(args[1])))) === NOTHING ? run.failed() : boolean(run, ALWAYS);
  const found = nativeOf(module, name);
  if (found?.hasEffect) return run.failed();
  const fold = FOLDS[key];
  const takesCode = found?.arguments.some((kind) => kind === "deferred" || kind === "operator");
  if (found === undefined || found.access !== undefined || (takesCode && fold === undefined))
    throw new Unsupported(`\`${name}\``, span);
  const operators: Operator[] = [];
  const values: Symbolic[] = [];
  args.forEach((expr, at) => {
    if (expr.kind === "lambda") operators.push(operator({ expr, scope: term.scope }, frame));
    else if (found.arguments[at] === "lazy") values.push(frame.lazy(part(term, expr)));
    else values.push(storable(run, frame.value(part(term, expr))));
  });
  if (values.includes(NOTHING)) return run.failed();
  const watched = (result: Symbolic): Symbolic => {
    if (frame.context.run.watch !== undefined) requireSymmetricNative(run.heap, term.expr, [...values, result]);
    return result;
  };
  if (fold !== undefined) return watched(fold(run, operators as [Operator, Operator, Operator], ...values));
  const compute = (...operands: Value[]): Value => found.run(frame.context.run.natives, ...operands);
  // It shows an interval by its bounds, and a symbolic set does not tell whether it is one.
  if (key === "TLC!ToString" && staysLazy(part(term, present(args[0])), frame.context))
    throw new Unsupported("`ToString` of a set", span);
  const row = (...operands: Value[]): Value => {
    const evaluate = (): Value => force(run.heap, compute(...operands));
    const result = unlessThrown([OutOfWork], () => withinUnits(UNITS_OF_ROW, evaluate));
    if (result === undefined) throw new Unsupported(`\`${name}\` of such large values`, span);
    return result;
  };
  return watched(folded(values, frame, compute) ?? OPERATIONS[key]?.(run, ...values) ?? tabulated(run, values, row));
}
