import type { JoinedCode } from "../../../base/joined-code.js";
import { present } from "../../../base/present.js";
import { AccessWalk, type StateAccess, walkAsMember } from "../../../model/analysis/accesses.js";
import { findLive, findObserved, type Slots } from "../../../model/analysis/live-locals.js";
import { crashBlockOf } from "../../../model/crashes.js";
import type * as ir from "../../../model/ir.js";
import { blocksOf, withParts } from "../../../model/visit.js";
import {
  type ClaimedAssignment,
  crashHiddenFromClaim,
  describeJoinedCode,
  notPrivate,
  type Offence,
} from "../../errors/private-code.js";
import { type Context, lookUp } from "../context.js";
import type { GuestCode } from "../places.js";
import { hasNow, NOW_SLOT } from "../time/lower.js";

/*
 * Guest code stands between an entry or a return and the next label, so it runs in a step of another body. Its reader
 * expects that other processes and crashes can come before it. They cannot, and that makes no difference if the code is
 * private: it never blocks, and it commutes with every step of the others and with a crash. This is Lipton's reduction
 * ("Reduction: a method of proving properties of parallel programs", CACM 1975).
 *
 * No error here depends on the claims, because lemmas and queries are added to a spec that has compiled.
 */

interface Privacy {
  readonly process: ir.Process;
  /** The variables that a step of another process or an action reads. */
  readonly observed: Slots;
  /** The variables whose values a step may read after a crash. */
  readonly durable: Slots;
  /** The variables that a claim reads, and that a crash may keep. */
  readonly claimed: Slots;
}

/** Reports the code that is not private. Returns the code that only claims can tell from a step of its own. */
export function checkGuestCode(model: ir.Model, context: Context): readonly JoinedCode[] {
  if (context.guestCode.length === 0) return [];
  const readers = findReaders(model);
  const breakable = model.claims.filter(({ kind }) => kind !== "reachable").map(({ name }) => name);
  const claimed = new Map<GuestCode, readonly ClaimedAssignment[]>();
  const observed = findObserved({ ...model, constraints: [], fairness: [], done: undefined }, []);
  const privacies = new Map<ir.Process, Privacy>();
  const offences = new Map<GuestCode, Offence>();
  const visited = new Set<ir.Statement>();
  // Inner code comes first, so that each lowered statement counts for the innermost written one.
  for (const code of context.guestCode.toReversed()) {
    const process = present(model.processes[lookUp(code.process.declaration, context.processOf)]);
    const privacy = privacies.getOrInsertComputed(process, () => ({
      process,
      observed,
      ...findSurvivors(process, model),
    }));
    const statements = unvisited(code.lowered, visited);
    const assignments = statements.flatMap((each): ClaimedAssignment[] => {
      if (each.kind !== "assign" || each.implicit !== undefined) return [];
      const { name } = present(model.variables[each.slot]);
      // Through `on crash`, a local of a procedure can reach any claim.
      const isReadAtCrash = context.cellsReadAtCrash.has(each.slot);
      const claims = isReadAtCrash ? ["deadlock", ...breakable] : [...(readers.get(each.slot) ?? [])];
      return claims.length === 0 ? [] : [{ variable: name, readers: claims }];
    });
    if (assignments.length > 0) claimed.set(code, assignments);
    // A local of a procedure has no other instant to start with. Like an argument, it gets that of the call.
    const mayReadNow = (each: ir.Statement): boolean =>
      code.statement.kind === "var" && each.kind === "assign" && model.variables[each.slot]?.scope?.kind === "named";
    const found = statements.flatMap((statement) =>
      offencesOf(statement, privacy, model).filter(
        ({ name }) => !(hasNow(model) && name === model.variables[NOW_SLOT]?.name && mayReadNow(statement)),
      ),
    );
    const offence = found.find(({ kind }) => kind !== "claimed");
    if (offence !== undefined) offences.set(code, offence);
    else if (found[0] !== undefined)
      context.warnings.set(code.statement.span.start, crashHiddenFromClaim(code, found[0]));
  }
  context.diagnostics.push(...notPrivate(new Map([...offences].reverse()), context.typed));
  return offences.size > 0 ? [] : describeJoinedCode(new Map([...claimed].reverse()), context.typed, model.source);
}

/** Returns, by slot, the claims that read it. More states cannot break a `reachable`. */
function findReaders(model: ir.Model): ReadonlyMap<number, ReadonlySet<string>> {
  const readers = new Map<number, Set<string>>();
  for (const claim of model.claims.filter(({ kind }) => kind !== "reachable")) {
    const access = ({ slot, mode }: StateAccess): void => {
      if (mode === "read") readers.getOrInsertComputed(slot, () => new Set()).add(claim.name);
    };
    const walk = new AccessWalk(model, { access });
    for (const expr of expressionsOf(claim)) walk.visitExpr(expr);
  }
  return readers;
}

function expressionsOf({ predicate, refinement }: ir.Claim): readonly ir.Expr[] {
  return predicate ? [predicate] : (refinement?.parts.map(({ value }) => value) ?? []);
}

function unvisited(block: ir.Block, visited: Set<ir.Statement>): readonly ir.Statement[] {
  return block.flatMap((statement) => {
    if (visited.has(statement)) return [];
    visited.add(statement);
    return [statement, ...blocksOf(statement).flatMap((inner) => unvisited(inner, visited))];
  });
}

function findSurvivors(process: ir.Process, model: ir.Model): Pick<Privacy, "durable" | "claimed"> {
  const crash = crashBlockOf(process);
  if (crash === undefined) return { durable: new Set(), claimed: new Set() };
  const liveAtCrash = (labels: readonly ir.Label[]): Slots => {
    const start: ir.Label = { name: "crash", body: crash, says: undefined, span: process.span };
    return present(findLive({ ...process, labels: [...labels, start] }, model, () => false).at(-1));
  };
  // A claim reads its variables at every label.
  const { span } = process;
  const observers = model.claims.flatMap(expressionsOf);
  const body = observers.map((value): ir.Statement => ({ kind: "let", span, pattern: { kind: "wildcard" }, value }));
  return {
    durable: liveAtCrash(process.labels),
    claimed: liveAtCrash(process.labels.map((label) => ({ ...label, body }))),
  };
}

/** Does not look into the blocks of the statement. */
function offencesOf(statement: ir.Statement, privacy: Privacy, model: ir.Model): readonly Offence[] {
  const { kind, span } = statement;
  // The assignment of the pending elements reads the same set.
  if (kind === "pick" && statement.isOfLoop) return [];
  if (kind === "pick" && statement.isOfWhen) return [{ kind: "blocks", name: "when", span }];
  if (kind === "when" || kind === "pick" || kind === "receive") return [{ kind: "blocks", name: kind, span }];
  if (kind === "assign" && statement.implicit === "blank") return [];
  const found: Offence[] = [];
  const access = (each: StateAccess, isOwnKey: boolean): void => {
    const { slot, mode } = each;
    const { name, scope } = present(model.variables[slot]);
    const isOwn = privacy.process.locals.includes(slot) && isOwnKey;
    const add = (reason: Offence["kind"]) => found.push({ kind: reason, name, span: each.span });
    if (!isOwn) add("shared");
    if (!isOwn || mode !== "assign") return;
    if (privacy.observed.has(slot)) add("observed");
    // A crash blanks the cells.
    if (scope === undefined && privacy.durable.has(slot)) add("durable");
    if (scope === undefined && privacy.claimed.has(slot)) add("claimed");
  };
  const head = withParts(
    kind === "assert" ? { ...statement, says: undefined } : statement,
    (expr) => expr,
    () => [],
  );
  walkAsMember(model, privacy.process, access).visitBlock([head]);
  return found;
}
