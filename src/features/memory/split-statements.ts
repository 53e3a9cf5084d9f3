import { present } from "../../core/base/present.js";
import { withAnyBounds } from "../../core/language/lower/range-checks.js";
import { placeOf } from "../../core/model/analysis/cells.js";
import { temporariesWithin } from "../../core/model/analysis/scopes.js";
import type { Pause } from "../../core/model/analysis/settings.js";
import { type Builder, blockOf } from "../../core/model/build/terms.js";
import type { Access, Block, Expr, Pattern, Sighting, Statement, StatementNode } from "../../core/model/ir.js";
import { isUpdate } from "../../core/model/short-forms.js";
import { patternOf } from "../../core/model/terms.js";
import { bindingsOf, statementsIn, withChildren, withParts } from "../../core/model/visit.js";
import { isAtomicAccess } from "./accesses.js";
import { POSITION } from "./log.js";
import { elementTypeIn, firstOf, hasSymmetricPart, inEveryOrder, writeLoop } from "./loops.js";
import type { Replay } from "./replay.js";
import { addSighting, asLost } from "./sightings.js";
import type { ExpressionSplitter } from "./split-expressions.js";

/** Rewrites the statements of one split step. */
export class StatementSplitter {
  readonly t: Builder;
  readonly replay: Replay;

  constructor(
    readonly reader: ExpressionSplitter,
    readonly pauses: readonly Pause[],
  ) {
    this.t = reader.t;
    this.replay = reader.replay;
  }

  block(block: Block): Block {
    return block.flatMap((statement) =>
      this.t.at(statement.span, () => blockOf((out) => out.push(...this.#statement(statement, out)))),
    );
  }

  /** Appends the reads of the statement to `out`, and returns what follows them. So do the methods that it calls. */
  #statement(statement: Statement, out: Statement[]): Block {
    const { t, replay, reader } = this;
    if (this.pauses.some(({ before }) => before === statement)) out.push(...replay.pauseOnce());
    if (isAtomicAccess(statement)) return this.#atomic(statement, out);
    switch (statement.kind) {
      case "goto":
        return [...replay.log.clear(), statement];
      case "assign":
        return this.#assign(statement, out);
      case "when": {
        const condition = reader.awaited(statement.condition, out);
        return [replay.wait(condition, { ...statement, condition: this.#now(statement.condition) })];
      }
      case "assert": {
        const access = reader.accesses.inStatement(statement) > 0 ? replay.beforeRead(true) : [];
        const seen = this.#atOnce(statement);
        const kept = access.length > 0 ? [replay.milestone("kept")] : [];
        return reader.isStable(statement.condition) ? [seen] : replay.once([...access, seen, ...kept]);
      }
      case "send":
        return replay.effect([...replay.beforeWrite(), this.#withValues(statement, out)]);
      case "receive":
        return this.#receive(statement, out);
      case "either": {
        const choose = (at: number): Block => replay.choose([t.check(t.number(at), POSITION)]);
        return [{ ...statement, branches: statement.branches.map((each, at) => [...choose(at), ...this.block(each)]) }];
      }
      case "pick":
        return this.#pick(statement, out);
      case "for":
        return this.#for(statement, out);
      case "let":
      case "if":
      case "match":
        return [this.#withValues(statement, out)];
    }
  }

  /** The access is an effect. A later part repeats its assignments to temporaries and frames, from the log. */
  #atomic(access: StatementNode<"if">, out: Statement[]): Block {
    const { t, replay, reader } = this;
    const { cells, process } = reader.accesses;
    const own = temporariesWithin(access.then, cells.model);
    const writes = statementsIn(access.then).filter((each) => each.kind === "assign");
    const replayed = writes.filter((each) => !own.has(each.slot) && cells.isReplayed(each, process));
    // The only key that they keep is that of the running member.
    const keys = cells.model.processes[process]?.parameter ? 1 : 0;
    const places = [...new Map(replayed.map(({ slot, path }) => [slot, { slot, path: path.slice(0, keys) }])).values()];
    const values = places.map((place) => t.place(place));
    out.push(...replay.effect([...replay.beforeWrite(), ...reader.store.drained(), access], values));
    const types = values.map(({ type }) => type);
    const logged = replay.recall(types, out);
    return places.map((place, at) => t.statement("assign", { ...place, value: present(logged[at]), implicit: "fill" }));
  }

  #withValues(statement: Statement, out: Statement[]): Statement {
    const evaluate = (expr: Expr): Expr => this.reader.value(expr, out);
    return withParts(statement, evaluate, (inner) => this.block(inner));
  }

  #atOnce(statement: Statement): Statement {
    return withParts(statement, this.reader.store.see, (inner) => inner);
  }

  /** Returns a copy that reads all its cells anew, and at once. */
  #now(expr: Expr): Expr {
    return this.reader.store.see(this.t.renamed(expr));
  }

  #assign(written: StatementNode<"assign">, out: Statement[]): Block {
    const { t, replay, reader } = this;
    const { cells, process } = reader.accesses;
    if (cells.isGhost(written.slot)) return replay.effect([this.#atOnce(written)], [], asLost([written.slot]));
    const place = reader.located(written, out);
    const value = reader.value(withTarget(written, t.place(place)), out);
    const assignment = { ...written, ...place, value };
    if (cells.shared.has(written.slot)) return this.#write(assignment);
    return cells.isReplayed(written, process) ? [assignment] : replay.effect([assignment]);
  }

  /** Writes each cell of the target. The keys and the value are evaluated. */
  #write(write: StatementNode<"assign">): Block {
    const { t, replay, reader } = this;
    const sighting: Sighting = { kind: "write", slot: write.slot, path: write.path, value: write.value };
    if (!reader.accesses.cells.hasParts(write))
      return replay.effect([...replay.beforeWrite(), ...reader.store.store(write)], [], [sighting]);
    const { span } = write;
    const { type } = t.place(write);
    const out: Statement[] = [];
    const whole = t.bind(t.check(write.value, type), out);
    addSighting(sighting, out);
    const writePart = (access: Access): Block =>
      this.#write({ ...write, path: [...write.path, access], value: t.into(whole, access) });
    if (type.kind === "record")
      return [...out, ...type.fields.flatMap((_, field) => writePart({ kind: "field", field, span }))];
    const next = (key: Expr, result: Expr, body: Statement[]): Expr => {
      body.push(...writePart({ kind: "key", key, span }));
      return result;
    };
    writeLoop({ set: t.allKeys(type), initial: t.truth(true), next }, replay, out);
    return out;
  }

  #receive(statement: StatementNode<"receive">, out: Statement[]): Block {
    const { t, replay } = this;
    const pattern = t.renamed(statement.pattern);
    const received = this.#valuesOf(pattern);
    const receive = this.#withValues({ ...statement, pattern }, out);
    out.push(...replay.effect([...replay.beforeWrite(), receive], received));
    const types = received.map(({ type }) => type);
    const values = replay.recall(types, out);
    return bindingsOf(statement.pattern).map((name, at) =>
      t.statement("let", { pattern: patternOf(name), value: present(values[at]), isParameter: true, isRecalled: true }),
    );
  }

  #pick(statement: StatementNode<"pick">, out: Statement[]): Block {
    const { t, replay, reader } = this;
    const { pattern, set: written, rest } = firstOf(statement.binders);
    const hasElement = (set: Expr): Expr => t.quantify("exists", set, () => t.truth(true));
    const pickFrom = (set: Expr): Block => {
      const isExact = pattern.kind === "binding" && set !== written;
      const values = isExact ? [t.check(t.use(pattern.binding), elementTypeIn(set.type))] : this.#valuesOf(pattern);
      const choice = statement.isOfLoop ? replay.follow(values) : replay.choose(values);
      const body = this.block(rest.length > 0 ? [{ ...statement, binders: rest }] : statement.body);
      const pick = { ...statement, binders: [{ patterns: [pattern], set }], body: [...choice, ...body] };
      if (statement.isOfLoop) return [pick];
      const empty = { ...statement, binders: [{ patterns: [t.renamed(pattern)], set: this.#now(written) }], body: [] };
      return [replay.wait(hasElement(set), t.branch(hasElement(this.#now(written)), [], [empty])), pick];
    };
    if (reader.isStable(written)) return pickFrom(written);
    const set = statement.isOfLoop ? reader.value(written, out) : reader.awaited(written, out);
    return reader.holdingAs(written, set, out, pickFrom);
  }

  #for(statement: StatementNode<"for">, out: Statement[]): Block {
    const { t, replay } = this;
    const { pattern, set: written, rest } = firstOf(statement.binders);
    return this.reader.holding(written, out, (set): Block => {
      const body = this.block(rest.length > 0 ? [{ ...statement, binders: rest }] : statement.body);
      if (!hasSymmetricPart(set.type)) return [{ ...statement, binders: [{ patterns: [pattern], set }], body }];
      const pending = replay.temporaries.take(set.type);
      // Taking an element is then a part of its own. Otherwise the loop would avoid the elements at which it blocks.
      const mayBlock = statementsIn(statement.body).some(
        (each) => each.kind !== "when" && this.reader.accesses.mayBlock(each),
      );
      const taken = mayBlock ? replay.once([...replay.beforeRead(false), replay.milestone("kept")]) : [];
      const iterate = (each: Expr): Block => [t.bindPattern(pattern, each), ...taken, ...body];
      return [pending.put(set), ...inEveryOrder(pending, iterate, replay)];
    });
  }

  #valuesOf(pattern: Pattern): readonly Expr[] {
    return bindingsOf(pattern).map((name) => this.t.check(this.t.use(name), withAnyBounds(name.type)));
  }
}

/** Returns the assigned value. In that of `n[k] += 1`, `target` replaces `n[k]`, so that `k` is read only once. */
function withTarget({ value, span, implicit }: StatementNode<"assign">, target: Expr): Expr {
  const replace = (part: Expr): Expr => (placeOf(part) ? { ...target, span: part.span } : withChildren(part, replace));
  const inSum = (part: Expr): Expr => {
    if (part.kind === "check") return withChildren(part, inSum);
    return isUpdate(part) && part.span === span ? { ...part, left: replace(part.left) } : part;
  };
  // Among written assignments, only an increment has a value with the span of the statement.
  return implicit ? value : inSum(value);
}
