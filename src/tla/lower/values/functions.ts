import { apply as applyValue, domainOf, force, isStorable, type Value } from "../../values/index.js";
import { ALWAYS, and, atMost, type Guarded, literal, NEVER, type Node, not, or, some } from "../terms/index.js";
import { functionOf, keysOf, keysOfAll, storable } from "./access.js";
import { byOptions, casesOf, oneOf, tabulated } from "./cases.js";
import { same } from "./equality.js";
import { choice } from "./merge.js";
import type { Run } from "./run.js";
import { type Members, NOTHING, type Single, type Symbolic, set, sorted, type Table, table } from "./symbolic.js";

/** Returns the keys that a storable value can be, each with the condition that it is. */
function matches(run: Run, value: Symbolic, keys: ReadonlyMap<Value, unknown>): Guarded<Value>[] {
  if (value.form === "constant") return keys.has(value.value) ? [{ guard: ALWAYS, value: value.value }] : [];
  const all = Array.from(keys.keys(), (key) => ({ guard: same(run, value, run.constant(key)), value: key }));
  return all.filter(({ guard }) => guard !== NEVER);
}

/** Like `\in` for a storable value, but values of different kinds differ. */
export function isAmong(run: Run, value: Single, members: Members): Node {
  if (value.form === "constant") return members.get(value.value) ?? NEVER;
  return some(matches(run, value, members).map((match) => and(match.guard, members.get(match.value) ?? NEVER)));
}

/** Fails outside the domain. */
function keysFor(run: Run, f: Table, key: Symbolic): Guarded<Value>[] {
  const isKey = (option: Single): Node => {
    if (option.form === "constant") return f.entries.get(option.value)?.guard ?? NEVER;
    if (option.form !== "integer" || f.length === undefined) return isAmong(run, option, keysOf(f));
    return and(atMost(literal(1), option.node), atMost(option.node, f.length));
  };
  run.fail(not(byOptions(run, storable(run, key), isKey)));
  return matches(run, key, f.entries);
}

/** `f[key]` */
export function apply(run: Run, f: Symbolic, key: Symbolic): Symbolic {
  const { heap } = run;
  if (f.form === "constant" && !isStorable(heap, f.value))
    return tabulated(run, [key], (value) => force(heap, applyValue(heap, f.value, value)));
  const whole = functionOf(run, f);
  const entry = key.form === "constant" ? whole.entries.get(key.value) : undefined;
  if (entry?.guard === ALWAYS) return entry.value;
  const found = keysFor(run, whole, key);
  return oneOf(
    run,
    found.map(({ guard, value }) => ({ guard, value: whole.entries.get(value)?.value ?? NOTHING })),
  );
}

/** `[f EXCEPT ![k][l] = change(@)]`. A key outside the domain is a warning, so it fails. */
export function except(
  run: Run,
  f: Symbolic,
  path: readonly Symbolic[],
  change: (old: Symbolic) => Symbolic,
): Symbolic {
  const [key, ...rest] = path;
  if (key === undefined) return storable(run, change(f));
  const whole = functionOf(run, f);
  const entries = new Map(whole.entries);
  for (const match of keysFor(run, whole, key)) {
    const { guard, value } = entries.get(match.value) as Guarded<Symbolic>;
    const changed = run.under(match.guard, () => except(run, value, rest, change));
    entries.set(match.value, { guard, value: choice(run, match.guard, changed, value) });
  }
  return table(run, entries, whole.length);
}

export function domain(run: Run, f: Symbolic): Symbolic {
  if (f.form === "constant") return run.computed(() => domainOf(run.heap, f.value));
  return set(run, new Map(keysOf(functionOf(run, f))));
}

/** `key :> value` */
export function singleton(run: Run, key: Symbolic, value: Symbolic): Symbolic {
  return table(
    run,
    sorted(
      run,
      casesOf(run, key).map((each) => [each.value, { guard: each.guard, value }]),
    ),
  );
}

const ABSENT: Guarded<Symbolic> = { guard: NEVER, value: NOTHING };

/** Joins two functions key by key. It fails if their keys clash. */
export function zip(
  run: Run,
  f: Symbolic,
  g: Symbolic,
  join: (a: Guarded<Symbolic>, b: Guarded<Symbolic>) => Guarded<Symbolic>,
): Symbolic {
  const [a, b] = [functionOf(run, f), functionOf(run, g)];
  const keys = keysOfAll(run, [a.entries, b.entries]);
  const result = table(
    run,
    new Map(keys.map((key) => [key, join(a.entries.get(key) ?? ABSENT, b.entries.get(key) ?? ABSENT)])),
  );
  const members = keysOf(functionOf(run, result));
  run.fail(run.clashes.between(members, members));
  return result;
}

/** `f @@ g` */
export function combine(run: Run, f: Symbolic, g: Symbolic): Symbolic {
  return zip(run, f, g, (a, b) => ({ guard: or(b.guard, a.guard), value: choice(run, a.guard, a.value, b.value) }));
}
