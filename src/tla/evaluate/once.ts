import type { Definition, Expr } from "../core.js";
import { NotInScratch } from "../values/heap.js";
import { show, UNSET, type Value } from "../values/index.js";
import { value } from "./compile.js";
import type { Code, Context, Runtime } from "./context.js";
import { part, type TermOf } from "./scope.js";

/* Effects that take place once in a check: those of constant definitions, and of `TLCCache`. */

/** Wraps the code of a constant definition. */
export function ofConstant(definition: Definition, body: Code, run: Runtime): Code {
  const code = withOwnRandomness(() => definition.span.start, body, run);
  return () => {
    const found = run.gate?.inConstant?.(definition, code) ?? code();
    run.onConstant?.(definition);
    return found;
  };
}

/** Makes random values depend on `salt` alone, so that all threads and all evaluations of a state agree on them. */
function withOwnRandomness(salt: () => number, code: Code, { natives, seed }: Runtime): Code {
  return () => {
    const { random } = natives;
    let state = seed ^ salt();
    natives.random = (bound) => {
      state = (state + 0x9e37_79b9) | 0;
      const mixed = Math.imul(state ^ (state >>> 16), 0x85eb_ca6b);
      return Math.floor(((Math.imul(mixed ^ (mixed >>> 13), 0xc2b2_ae35) >>> 0) / 2 ** 32) * bound);
    };
    try {
      return code();
    } finally {
      natives.random = random;
    }
  };
}

/** Compiles `TLCCache(expression, key)`. As in TLC, all uses of that place in the text share one value for each key. */
export function cachedByKey(term: TermOf<"call">, context: Context): Code {
  const { run } = context;
  const [expression, keyExpr] = term.expr.args as [Expr, Expr];
  const values = run.cachedByKey.getOrInsertComputed(expression, () => new Map<Value, Value>());
  const keyCode = value(part(term, keyExpr), context);
  let key = UNSET;
  const salt = (): number =>
    [...show(run.heap, key)].reduce((hash, sign) => Math.imul(hash, 31) + sign.charCodeAt(0), expression.span.start);
  const code = withOwnRandomness(salt, value(part(term, expression), context), run);
  return () => {
    // A twin would have other values.
    if (run.heap.regions !== undefined) throw new NotInScratch();
    const own = keyCode();
    key = own;
    const found = values.get(own) ?? code();
    values.set(own, found);
    return found;
  };
}
