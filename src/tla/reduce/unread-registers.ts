import { isSwitchedOff } from "../../core/base/shortcuts.js";
import type { Definition, Expr, Named, Spec } from "../core.js";
import { type Call, callsIn, type Key, keyFinder } from "../engine/registers/keys.js";
import { aroundSearch, bodyOf, reachedFrom, searchedIn, UNREAD_WRITE } from "../evaluate/index.js";
import { isUseOf } from "./patterns.js";

/*
 * Finds the registers that only their own counting reads. A `TLCSet` of one becomes an operator that evaluates its
 * value, for the errors in it, and stores nothing: see docs/internals/tla-evaluation.md.
 */

/** The largest literal of a count. No search of the interpreter is long enough to overflow such a sum. */
const MAX_STEP = 16;

/** Changes the tree of a spec that has just been loaded. */
export function dropUnreadWrites(spec: Spec): void {
  const exprsOf = (named: readonly (Named | undefined)[]) => named.flatMap((each) => each?.expr ?? []);
  const constants = spec.constants.flatMap(({ definition }) => definition?.body ?? []);
  const searched = reachedFrom(exprsOf(searchedIn(spec)));
  if (callsIn(searched, "TLCSet").length === 0 || isSwitchedOff("unread-registers")) return;
  const all = reachedFrom([...searched, ...exprsOf([...aroundSearch(spec), spec.symmetry]), ...constants]);
  // A subexpression name like `Count!2` gives a read a second place.
  if ([...all].some((expr) => expr.kind === "call" && expr.target.name.endsWith("!…"))) return;
  const keysOf = keyFinder(all);
  const [writes, reads] = [callsIn(all, "TLCSet"), callsIn(all, "TLCGet", "TLCGetOrDefault")];
  const keys = new Map([...writes, ...reads].map((call) => [call, keysOf(call.args[0])]));
  if ([...keys.values()].some((each) => each?.some((key) => String(key).startsWith("all")) ?? true)) return;
  const keysIn = (calls: readonly Call[]): Key[] => calls.flatMap((call) => keys.get(call) ?? []);

  const counts = new Map(writes.map((write) => [write, ownReadsOf(write.args[1], write)]));
  const ownReads = new Set([...counts.values()].flatMap((each) => each ?? []));
  const observed = new Set(keysIn(reads.filter((read) => !ownReads.has(read))));
  const counted = new Set(keysIn([...ownReads]));
  for (const key of keysIn(writes.filter((write) => counts.get(write) === undefined)))
    if (counted.has(key)) observed.add(key);

  // Reading a register that has no value yet is an error.
  const started = new Set<Key>();
  const start = (expr: Expr, depth: number): void => {
    const isName = expr.kind === "call" && expr.args.length === 0 && depth < MAX_STEP;
    const inner = expr.kind === "and" ? expr.items : [(isName && bodyOf(expr)) || []].flat();
    for (const each of inner) start(each, depth + 1);
    if (inner.length > 0) return;
    for (const key of keysIn(callsIn(reachedFrom([expr]), "TLCGet"))) if (!started.has(key)) observed.add(key);
    const isLoop = expr.kind === "forall" && expr.binders.length === 1;
    const [write] = callsIn([isLoop ? expr.body : expr], "TLCSet");
    if (write && (!isLoop || isUseOf(write.args[0], expr.binders[0]?.names[0])))
      for (const key of keysIn([write])) started.add(key);
  };
  for (const expr of exprsOf([...spec.assumptions, spec.specification ?? spec.init])) start(expr, 0);
  for (const key of counted) if (!started.has(key)) observed.add(key);

  // A write that stays may be one that reads, so all its registers keep their values.
  const isUnread = (key: Key): boolean => !observed.has(key) && (typeof key === "number" || key.startsWith("s:"));
  for (let size = -1; size !== observed.size;) {
    size = observed.size;
    for (const write of writes)
      if (!keysIn([write]).every(isUnread)) for (const key of keysIn([write])) observed.add(key);
  }
  for (const write of writes) {
    if (!keysIn([write]).every(isUnread)) continue;
    for (const read of counts.get(write) ?? []) Object.assign(read, { kind: "integer", value: 0 });
    if (!searched.has(write)) continue;
    const target = write.target as Definition;
    Object.assign(write, { target: { ...target, body: { ...target.body, name: UNREAD_WRITE } } });
  }
}

/** Returns the reads of its own register in the value of a write. Undefined unless it is a count with small steps. */
function ownReadsOf(value: Expr | undefined, write: Call): readonly Call[] | undefined {
  if (value?.kind === "integer") return value.value <= MAX_STEP ? [] : undefined;
  const [[read], [sum]] = [callsIn([value], "TLCGet"), callsIn([value], "+")];
  if (read !== undefined) {
    const [key, own] = [read.args[0], write.args[0]];
    if (key?.kind === "call") return key.args.length === 0 && isUseOf(own, key.target) ? [read] : undefined;
    return key && own && "value" in key && "value" in own && key.value === own.value ? [read] : undefined;
  }
  const parts = value?.kind === "if" ? [value.then, value.else] : sum?.args;
  const [first, second] = (parts ?? []).map((part) => ownReadsOf(part, write));
  const isDoubled = sum !== undefined && first?.length && second?.length;
  return first && second && !isDoubled ? [...first, ...second] : undefined;
}
