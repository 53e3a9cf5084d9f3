import { type Memo, type Probe, ProbeKind } from "../memo/index.js";
import { apply, contains, domainOf, fromInteger, tupleLength, UNSET, type Value } from "../values/index.js";
import { value } from "./compile.js";
import { type Code, type Context, deferred, located, type StateCells } from "./context.js";
import { is, part, type Term } from "./scope.js";
import { type Place, placeOf, primed, resolve } from "./unfold.js";

/*
 * Logs the reads of the state while a site records. `x[k].f`, `e \in x[k]` and `DOMAIN x` read only that much of `x`.
 */

/** Returns the probe whose answer decides the value of a variable. Undefined if reads that are logged decide it. */
export function probeOf(state: StateCells, index: number): Probe | undefined {
  if (state.probes !== undefined) return state.probes[index];
  return state.patches?.[index] ? state.base?.probes?.[index] : undefined;
}

export function noteVariable(state: StateCells, index: number, memo: Memo): void {
  const probe = probeOf(state, index);
  if (probe !== undefined) memo.note(probe);
}

interface Path {
  readonly place: Place;
  readonly keys: readonly { readonly term: Term; readonly context: Context }[];
}

function pathOf(given: Term, context: Context): Path | undefined {
  const term = resolve(given, context);
  const place = placeOf(term, context);
  if (place !== undefined) return { place, keys: [] };
  if (is(term, "unary") && term.expr.operator === "prime") {
    const inner = primed(context);
    return inner && pathOf(part(term, term.expr.operand), inner);
  }
  const head = is(term, "apply") ? pathOf(part(term, term.expr.function), context) : undefined;
  if (head === undefined || !is(term, "apply")) return undefined;
  return { place: head.place, keys: [...head.keys, { term: part(term, term.expr.key), context }] };
}

/** What is read of the value at the end of a path. */
export type Read =
  | { readonly kind: "value" | "domain" | "length" }
  | { readonly kind: "member"; readonly element: Term };

/**
 * Returns code that runs `plain` if no site is recording. Otherwise it logs the read of `subject`, if that is a part of
 * a variable, and returns the same value. A test of membership returns `TRUE` or `FALSE`.
 */
export function logged<T>(
  subject: Term,
  read: Read,
  context: Context,
  plain: () => T,
  from: (value: Value | boolean) => T,
) {
  const memo = context.memo?.memo;
  const path = memo && pathOf(subject, context);
  if (memo === undefined || path === undefined) return plain;
  const recorded = deferred(() => reader(path, read, subject, context, memo));
  return (): T => {
    if (!memo.isOn) return plain();
    const result = recorded();
    return result === UNSET ? plain() : from(result);
  };
}

/** The code returns `UNSET` if the read is no ordinary one. The plain code then reads the whole variable. */
function reader({ place, keys }: Path, read: Read, subject: Term, context: Context, memo: Memo): () => Value | boolean {
  const { run } = context;
  const { heap } = run;
  const { state, index } = place;
  const codes: Code[] = keys.map((key) => value(key.term, key.context));
  const element = read.kind === "member" ? value(read.element, context) : undefined;
  return () => {
    const item = element?.() ?? UNSET;
    let found = state.values[index] as Value;
    if (found === UNSET) return UNSET;
    let probe = probeOf(state, index);
    let isExact = true;
    const narrow = (kind: ProbeKind, key: Value): void => {
      const child = isExact && probe !== undefined ? memo.child(probe, kind, key) : undefined;
      isExact = child !== undefined;
      probe = child ?? probe;
    };
    try {
      for (const code of codes) {
        const key = code();
        found = apply(heap, found, key);
        narrow(ProbeKind.key, key);
      }
      if (read.kind === "value") return found;
      if (read.kind === "length" && tupleLength(heap, found) < 0) return UNSET;
      const result =
        read.kind === "member"
          ? contains(heap, found, item)
          : read.kind === "domain"
            ? domainOf(heap, found)
            : fromInteger(heap, tupleLength(heap, found));
      narrow(read.kind === "member" ? ProbeKind.member : ProbeKind.domain, item);
      return result;
    } catch (error) {
      throw located(error, run, subject.expr.span);
    } finally {
      if (probe !== undefined) memo.note(probe);
    }
  };
}
