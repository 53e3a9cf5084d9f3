import { present } from "../../base/present.js";
import { isInside } from "../../base/source.js";
import { briefText, datumText, keyText } from "../../contracts/datum-text.js";
import { isInternal, shownName } from "../../contracts/scopes.js";
import { recordAccesses } from "../../contracts/step-accesses.js";
import type { StepAccess, TraceStep } from "../../contracts/trace-step.js";
import type { Expr, Model } from "../../model/ir.js";
import { toDatum } from "../../model/values/datum.js";
import { same, type Value } from "../../model/values/value.js";
import { shownAt, wordsOf } from "../../model/values/words.js";
import { isPlace } from "../semantics/access.js";
import type { RunningProcess } from "../semantics/branches.js";
import { evaluate } from "../semantics/expressions.js";
import type { Assignment, Frame, Place, Read } from "../semantics/frame.js";
import { findUnread } from "./unread.js";

/*
 * Describes a branch by what it read and assigned. The texts have these forms:
 *
 *   reads number[1] = 0        a value from before the step
 *   j := 2                     the last assignment to a place
 *   got := db (0)              a copy of another place, also with a number added or subtracted
 *   vote[1] := 2 (was 1)       it replaces a value that an earlier statement has read, or one that is not blank
 *   changes log[1]             a long value, or many parts of one variable
 */

/** Characters of a value. */
const MAX_VALUE = 40;
/** Reads, and assignments, that are listed for one variable. */
const MAX_PARTS = 4;
/** More reads of a variable are omitted. Such a loop may run as compiled code, which records no values. */
const MAX_READS = 1000;

interface Effect<Use = Read | Assignment> {
  readonly use: Use;
  /** `number[1]` */
  readonly name: string;
  /** Its position among the uses of the branch. */
  readonly at: number;
  /** The value that an assignment overwrites, unless that is blank or goes into the new one. */
  readonly lost?: Value | undefined;
}

interface EffectText {
  readonly text: string;
  readonly isSummary?: true;
}

/** Returns the `accesses` of a step, and its `effects` if `hasTexts` is true. Under `memory`, a read has a text. */
export function describeEffects(frame: Frame, running: RunningProcess | undefined, hasTexts: boolean) {
  const names = new PlaceNames(frame.program.model, running);
  const uses = frame.accesses?.uses() ?? [];
  const { reads, writes } = selectUses(uses, names, parametersIn(frame));
  const all: Effect[] = [...reads.values(), ...writes.values()].sort((one, other) => one.at - other.at);
  const cells = [...reads.values()].filter(({ use }) => names.isCell(use));
  const texts = hasTexts ? formatEffects(frame, reads, writes, names) : new Map<Effect, EffectText>();
  if (cells.length <= MAX_PARTS)
    for (const read of cells) texts.set(read, { text: formatRead(read, names) ?? `reads ${read.name}` });
  // A local that an assignment reads shows in its result. Any other can have decided what the step does.
  const isAssigning = new Uint8Array(uses.length);
  for (const [at, use] of uses.entries())
    if (use.kind === "write") isAssigning.fill(1, Math.max(0, at - use.reads), at + 1);
  const kept = all.filter(
    (effect) => texts.has(effect) || !names.isOwn(effect.use) || (hasTexts && !isAssigning[effect.at]),
  );
  const unread = findUnread(uses, frame);
  const recorded = recordAccesses(
    kept.map((effect) => {
      const { text, ...form } = texts.get(effect) ?? {};
      const isOfEmptiness = effect.use.kind === "read" && unread.has(effect.use.slot);
      return [{ ...accessOf(effect, names), ...form, ...(isOfEmptiness && { isOfEmptiness }) }, text];
    }),
  );
  const readSpans = [...new Set(cells.map(({ use }) => use.span))].map(({ start, end }) => ({ start, end }));
  return { ...recorded, ...(readSpans.length > 0 && { readSpans }) };
}

/** Words the access of a part of a split step: `reads x = 0`, or `writes x`, whose value the changes show. */
export function describeAccess(step: TraceStep, part: Frame, running: RunningProcess): string | undefined {
  const { effects = [], accesses = [], buffered = [] } = step;
  const reads = effects.filter((_, at) => accesses[at]?.kind === "read");
  if (reads.length > 0) return reads.join(", ");
  const names = new PlaceNames(part.program.model, running);
  const write = part.accesses
    ?.uses()
    .find((use) => use.kind === "write" && !names.isInternal(use) && names.isCell(use));
  const place = buffered[0]?.place ?? (write && names.along(write).at(-1));
  return place && `writes ${place}`;
}

function accessOf({ use, name }: Effect, names: PlaceNames): StepAccess {
  const keys = use.path.map((part) => (typeof part === "string" ? { string: part } : toDatum(part)));
  const source = use.kind === "write" ? sourceOf(use, name, names)?.join("") : undefined;
  const seen = use.kind === "read" && use.isView && { seen: toDatum(use.value) };
  return {
    kind: use.kind,
    variable: present(names.model.variables[use.slot]).name,
    keys,
    ...(source && { source }),
    ...seen,
  };
}

function formatEffects(
  frame: Frame,
  reads: Map<string, Effect<Read>>,
  writes: ReadonlyMap<string, Effect<Assignment>>,
  names: PlaceNames,
) {
  const texts = new Map<Effect, EffectText>();
  for (const own of byVariable(writes.values())) {
    const isMany = own.length > MAX_PARTS;
    for (const write of isMany ? own.slice(0, 1) : own) {
      const text = isMany ? undefined : describeAssignment(write, reads, names);
      const place = isMany ? names.variableOf(write.use) : write.name;
      texts.set(write, text === undefined ? { text: `changes ${place}`, isSummary: true } : { text });
    }
  }
  // A process has assigned its own locals in earlier steps, so they are listed only if nothing else is.
  const shared = [...reads.values()].filter(({ use }) => !names.isOwn(use));
  const isIdle =
    texts.size + shared.length === 0 && !frame.trail?.some((event) => "message" in event || "call" in event);
  for (const own of byVariable(isIdle && !names.model.memory ? reads.values() : shared)) {
    // The last read decides a quantifier that ends early.
    const omitted = own.length > MAX_PARTS ? own.splice(1, own.length - 2) : [];
    for (const read of own) {
      const text = formatRead(read, names);
      if (text) texts.set(read, { text });
    }
    const [first] = omitted;
    if (first) texts.set(first, { text: `reads ${names.variableOf(first.use)} in ${omitted.length} more places` });
  }
  return texts;
}

/** Returns `TraceStep.known`, without the cells whose read is an access of the part. */
export function describeKnown(
  freeReads: readonly Read[],
  part: Frame,
  running: RunningProcess | undefined,
): Pick<TraceStep, "known"> {
  if (freeReads.length === 0) return {};
  const names = new PlaceNames(part.program.model, running);
  const format = (read: Read): string => `${names.along(read).at(-1)} = ${names.valueText(read) ?? "…"}`;
  const known = new Set(freeReads.map(format));
  for (const use of part.accesses?.uses() ?? [])
    if (use.kind === "read" && !names.isInternal(use)) known.delete(format(use));
  return known.size > 0 ? { known: [...known] } : {};
}

/** Undefined for a long value. */
function formatRead({ use, name }: Effect<Read>, names: PlaceNames): string | undefined {
  const value = names.valueText(use);
  return value && `reads ${name} ${names.isLabel(use) ? "at" : "="} ${value}`;
}

/** Names a part of a variable by the values of its keys: `forks[2]`. */
export function describePlace(place: Expr, frame: Frame, running: RunningProcess | undefined): string | undefined {
  const recording = frame.startTrail();
  evaluate(place, recording);
  const read = recording.accesses?.lastRead;
  return read && new PlaceNames(frame.program.model, running).along(read).at(-1);
}

/** Returns the parameters that the calls of a branch show: `rpc.s`. */
function parametersIn({ trail = [] }: Frame): readonly string[] {
  const calls = trail.flatMap((event) => (event.kind === "call" ? event.call : []));
  return calls.flatMap(({ procedure, parameters }) => parameters.map(({ name }) => `${procedure}.${name}`));
}

/** Returns the first read and the last assignment of each place, by its name. */
function selectUses(uses: readonly (Read | Assignment)[], names: PlaceNames, parameters: readonly string[]) {
  const [reads, writes] = [new Map<string, Effect<Read>>(), new Map<string, Effect<Assignment>>()];
  const overwritten = new Map<string, Value>();
  const counts: number[] = [];
  for (const { kind, slot } of uses) if (kind === "read") counts[slot] = (counts[slot] ?? 0) + 1;
  /** The places that contain an assigned one. */
  const changed = new Set<string>();
  /** The variables that were assigned without an effect. */
  const replaced = new Set<string>();
  for (const [at, use] of uses.entries()) {
    if (names.isInternal(use)) continue;
    if (use.kind === "read" && present(counts[use.slot]) > MAX_READS) continue;
    const outer = names.along(use);
    const name = present(outer.at(-1));
    const isFirst = !changed.has(name) && !outer.some((each) => writes.has(each) || replaced.has(each));
    if (use.kind === "write" && (use.implicit === "blank" || (use.implicit && parameters.includes(name)))) {
      replaced.add(name);
    } else if (use.kind === "write") {
      // The read in `n := n + 1` adds nothing, unless it is an access.
      if ((reads.get(name)?.at ?? -1) >= at - use.reads && !names.isCell(use)) reads.delete(name);
      else if (isFirst && !isBlank(use.old)) overwritten.set(name, use.old);
      writes.set(name, { use, name, at, lost: overwritten.get(name) });
      for (const each of outer) changed.add(each);
    } else if (isFirst && !reads.has(name)) reads.set(name, { use, name, at });
  }
  return { reads, writes };
}

/** True for the usual initial values, and for truth values. */
function isBlank(value: Value): boolean {
  return typeof value === "boolean" || ["none", "0", "{}", "[]"].includes(shortText(value) ?? "");
}

function byVariable<Each extends Effect>(effects: Iterable<Each>): Iterable<Each[]> {
  const groups = Map.groupBy(effects, (effect) => effect.use.slot);
  return groups.values();
}

/** Removes the read that the text includes from `reads`. Undefined for a long value. */
function describeAssignment(
  { use, name, lost }: Effect<Assignment>,
  reads: Map<string, Effect<Read>>,
  names: PlaceNames,
) {
  const value = names.valueText(use);
  if (value === undefined) return undefined;
  const [source, offset] = sourceOf(use, name, names) ?? [];
  if (source !== undefined) {
    if (same(reads.get(source)?.use.value ?? null, use.lastRead?.value ?? null)) reads.delete(source);
    return `${name} := ${source}${offset} (${value})`;
  }
  const before = reads.has(name) ? reads.get(name)?.use.value : lost;
  const isNamed = reads.has(name) && names.isCell(use);
  const old = before === undefined || isNamed || names.isOwn(use) ? undefined : names.valueText(use, before);
  if (!isNamed) reads.delete(name);
  return `${name} := ${value}${old === undefined ? "" : old === value ? " (unchanged)" : ` (was ${old})`}`;
}

/** Returns the other place that an assignment copies, and what it adds. */
function sourceOf({ lastRead, expr }: Assignment, name: string, names: PlaceNames) {
  if (lastRead === undefined || names.isInternal(lastRead) || names.isOfCaller(lastRead, expr)) return undefined;
  const offset = offsetOfCopy(expr, names.model);
  const source = offset === undefined ? name : present(names.along(lastRead).at(-1));
  return source === name ? undefined : ([source, offset] as const);
}

/** Returns ` + 1` for `seen + 1`, an empty text for `seen`, and undefined if the expression is no such copy. */
function offsetOfCopy(expr: Expr, model: Model): string | undefined {
  if (expr.kind === "check") return offsetOfCopy(expr.operand, model);
  if (expr.kind !== "arithmetic") return isPlace(expr, model) ? "" : undefined;
  const { left, operator, right } = expr;
  const isOffset = (operator === "+" || operator === "-") && right.kind === "literal" && isPlace(left, model);
  return isOffset ? ` ${operator} ${right.value}` : undefined;
}

/** The branches out of a state, and neighbouring states, share most values. */
const shortTexts = new WeakMap<object, { readonly text: string | undefined }>();

/** Undefined for a long value. */
function shortText(value: Value): string | undefined {
  if (value === null || typeof value !== "object") return datumText(value);
  return shortTexts.getOrInsertComputed(value, () => {
    const text = briefText(toDatum(value), 10 * MAX_VALUE);
    return { text: text.length > MAX_VALUE ? undefined : text };
  }).text;
}

/** Names places as the running process does: `j` for its own local, and `P(2).j` for that of another. */
class PlaceNames {
  constructor(
    readonly model: Model,
    readonly running: RunningProcess | undefined,
  ) {}

  isInternal({ slot }: Place): boolean {
    return isInternal(present(this.model.variables[slot]));
  }

  /** Undefined for a long value. */
  valueText(use: Read | Assignment, value = use.value): string | undefined {
    const text = shortText(value);
    if (text === undefined || wordsOf(this.model).ofSlot(use.slot).words === undefined) return text;
    return datumText(shownAt(use, value, this.model));
  }

  isLabel({ slot }: Place): boolean {
    return this.model.variables[slot]?.role.kind === "pc";
  }

  /** True if a process under `memory` uses a place that is not its own local. */
  isCell(place: Place): boolean {
    return this.model.memory !== undefined && this.running !== undefined && !this.isOwn(place);
  }

  isOwn(place: Place): boolean {
    const { running } = this;
    if (running === undefined || this.#processOf(place) !== running.process) return false;
    const [member] = place.path;
    if (running.instance === undefined) return true;
    return member !== undefined && typeof member !== "string" && same(member, running.instance);
  }

  /** True for a local of a caller, which stands in a procedure's expression in place of a parameter. */
  isOfCaller(place: Place, { span }: Expr): boolean {
    if (!this.isOwn(place)) return false;
    const declared = present(this.model.variables[place.slot]).span;
    return present(this.running).process.labels.some(({ copyOf }) =>
      copyOf?.calls.some(({ declaration }) => isInside(span, declaration) && !isInside(declared, declaration)),
    );
  }

  variableOf(place: Place): string {
    if (this.isLabel(place)) return present(this.#processOf(place)).name;
    return this.isOwn(place) ? present(this.along(place)[0]) : present(this.model.variables[place.slot]).name;
  }

  /** Returns the names from the variable to the place: `node`, `node[1]`, `node[1].term`. */
  along(place: Place): readonly string[] {
    const process = this.#processOf(place);
    const path = place.path.map((part) => (typeof part === "string" ? `.${part}` : `[${keyText(toDatum(part))}]`));
    let name = shownName(present(this.model.variables[place.slot]));
    if (process !== undefined) {
      const member = process.parameter && path.shift()?.slice(1, -1);
      const owner = member === undefined ? process.name : `${process.name}(${member})`;
      const local = name.slice(process.name.length + 1);
      name = this.isLabel(place) ? owner : this.isOwn(place) ? local : `${owner}.${local}`;
    }
    const names = [name];
    for (const part of path) names.push(names.at(-1) + part);
    return names;
  }

  #processOf({ slot }: Place) {
    const { role } = present(this.model.variables[slot]);
    return "process" in role ? this.model.processes[role.process] : undefined;
  }
}
