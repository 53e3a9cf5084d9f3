import { ORDERS } from "../../core/base/channel-order.js";
import { present } from "../../core/base/present.js";
import { Refusal } from "../../core/language/lower/time/errors.js";
import { AccessWalk } from "../../core/model/analysis/accesses.js";
import { readsOf } from "../../core/model/analysis/live-locals.js";
import type { Builder } from "../../core/model/build/terms.js";
import type { Block, Expr, Model, Statement, StatementNode } from "../../core/model/ir.js";
import { slotsWrittenIn } from "../../core/model/program/program.js";
import { BOOL, patternOf, setOf } from "../../core/model/terms.js";
import { hasStatement, withChildren } from "../../core/model/visit.js";
import { whyOrderMatters } from "../../speed/symmetry/loop-order.js";
import { isOverdue } from "../shared/delayed-messages.js";

/*
 * Says when a step is enabled, as a plain expression: `enabled` would rule out renumbering. A guard has to be exact. If
 * it is true too often, time stops. If it is true too seldom, a bound is lost.
 *
 *     n += 1  when n < 3  send n to c     →     let m = n + 1: m < 3 and len(c) < max
 */

/** Which branches count: those that receive nothing, those that receive an overdue message, or all. */
type Sought = "unreceiving" | "overdue" | "any";

/** The part of a branch that is behind. */
interface Past {
  readonly sought: Sought;
  /** By slot, the new value. Undefined if no expression has it. */
  readonly changed: ReadonlyMap<number, Expr | undefined>;
  /** The transfers of each channel with a `max`, unless a loop has made some. */
  readonly transfers: readonly { readonly slot: number; readonly key: Expr | undefined; readonly by: number }[];
}

/** Each choice copies the rest of its step. */
const MAX_STATEMENTS = 20_000;

export function isFalse(expr: Expr): boolean {
  return expr.kind === "literal" && expr.value === false;
}

export class Guards {
  #work = 0;
  readonly #model: Model;

  constructor(readonly t: Builder) {
    this.#model = t.model;
  }

  of(body: Block, sought: Sought): Expr {
    this.#work = 0;
    return this.t.renamed(this.#block(body, { sought, changed: new Map(), transfers: [] }));
  }

  any(cases: readonly Expr[]): Expr {
    const open = cases.filter((each) => !isFalse(each));
    return open.length === 0 ? this.t.truth(false) : this.t.join("or", ...open);
  }

  both(left: Expr, right: Expr): Expr {
    return right.kind === "literal" ? (right.value ? left : right) : this.t.join("and", left, right);
  }

  #mayBlock(statement: Statement): boolean {
    if (statement.kind === "send") return present(this.#model.channels[statement.channel]).max !== undefined;
    return statement.kind === "pick" ? !statement.isOfLoop : statement.kind === "when" || statement.kind === "receive";
  }

  #block(whole: Block, past: Past): Expr {
    const { t } = this;
    const isDelayed = (each: Statement) => each.kind === "receive" && !!this.#model.channels[each.channel]?.delay;
    if (past.sought === "overdue" && !hasStatement(whole, isDelayed)) return t.truth(false);
    const end = whole.findLastIndex((statement) => hasStatement([statement], (each) => this.#mayBlock(each)));
    const [first, ...rest] = whole.slice(0, end + 1);
    if (first === undefined || first.kind === "goto") return t.truth(past.sought !== "overdue");
    this.#work += 1;
    if (this.#work > MAX_STATEMENTS) throw new Refusal("hiddenWait", first);
    if (!this.#matters(first, rest)) return this.#block(rest, past);
    return t.at(first.span, () => this.#statement(first, rest, past));
  }

  #matters(statement: Statement, rest: Block): boolean {
    const isDeciding = (each: Statement): boolean => each.kind === "goto" || this.#mayBlock(each);
    if (statement.kind === "let" || hasStatement([statement], isDeciding)) return true;
    const read = new Set<number>();
    const access = ({ slot, mode }: { slot: number; mode: string }) =>
      mode === "assign" || mode === "send" || read.add(slot);
    new AccessWalk(this.#model, { access }).visitBlock(rest);
    return slotsWrittenIn([statement], this.#model).some((slot) => read.has(slot));
  }

  #statement(statement: Statement, rest: Block, past: Past): Expr {
    const { t } = this;
    const read = (expr: Expr): Expr => this.#read(expr, past);
    const through = (block: Block): Expr => t.renamed(this.#block([...block, ...rest], past));
    const unlessFalse = (body: Expr, around: (body: Expr) => Expr): Expr => (isFalse(body) ? body : around(body));
    switch (statement.kind) {
      case "when":
        return unlessFalse(through([]), (after) => this.both(this.#read(statement.condition, past, "wait"), after));
      case "let":
        return unlessFalse(through([]), (body) =>
          t.node("let", BOOL, { pattern: statement.pattern, value: read(statement.value), body }),
        );
      case "assign": {
        const value = read(t.updated(t.place({ slot: statement.slot, path: [] }), statement.path, statement.value));
        const { binding, value: name } = t.name(present(t.variables[statement.slot]).type);
        const after = this.#block(rest, { ...past, changed: new Map(past.changed).set(statement.slot, name) });
        return unlessFalse(after, (body) => t.node("let", BOOL, { pattern: patternOf(binding), value, body }));
      }
      case "if": {
        const [then, otherwise] = [through(statement.then), through(statement.else)];
        return isFalse(then) && isFalse(otherwise) ? then : t.if(read(statement.condition), then, otherwise);
      }
      case "match": {
        const arms = statement.arms.map(({ pattern, body }) => ({ pattern, body: through(body) }));
        if (arms.every(({ body }) => isFalse(body))) return t.truth(false);
        return t.node("match", BOOL, { subject: read(statement.subject), arms });
      }
      case "either":
        return this.any(statement.branches.map(through));
      case "pick":
        return unlessFalse(through(statement.body), (body) => this.#quantified("exists", statement, body, past));
      case "for":
        return this.#loop(statement, rest, past);
      case "send":
      case "receive":
        return this.#transfer(statement, rest, past);
      case "assert":
      case "goto":
        return through([]);
    }
  }

  #quantified(
    quantifier: "exists" | "forall",
    { binders }: StatementNode<"pick" | "for">,
    body: Expr,
    past: Past,
  ): Expr {
    const sets = binders.map((binder) => ({ ...binder, set: this.#read(binder.set, past) }));
    return this.t.node("quantifier", BOOL, { quantifier, binders: sets, body, site: undefined });
  }

  /** Iterations that share nothing can all begin in the same state. */
  #loop(loop: StatementNode<"for">, rest: Block, past: Past): Expr {
    const written = slotsWrittenIn(loop.body, this.#model);
    const changed = new Map([...past.changed, ...written.map((slot) => [slot, undefined] as const)]);
    const transfers = past.transfers.filter(({ slot }) => !written.includes(slot));
    if (hasStatement(loop.body, ({ kind }) => kind === "goto" || kind === "receive"))
      throw new Refusal("hiddenWait", loop);
    const after = this.#block(rest, { ...past, changed, transfers });
    if (isFalse(after) || !hasStatement(loop.body, (each) => this.#mayBlock(each))) return after;
    if (whyOrderMatters(loop, { model: this.#model })) throw new Refusal("hiddenWait", loop);
    const each = this.#block(loop.body, { ...past, sought: past.sought === "overdue" ? "any" : past.sought });
    return this.both(this.#quantified("forall", loop, each, past), after);
  }

  #transfer(statement: StatementNode<"send" | "receive">, rest: Block, past: Past): Expr {
    const { t } = this;
    const { slot, max, order, delay, message } = present(this.#model.channels[statement.channel]);
    if (statement.kind === "receive" && past.sought === "unreceiving") return t.truth(false);
    const earlier = past.transfers.filter((each) => each.slot === slot);
    const isCounted = earlier.length > 0 || !past.changed.has(slot);
    if (statement.kind === "send" ? max !== undefined && !isCounted : past.changed.has(slot))
      throw new Refusal("hiddenWait", statement);
    const key = statement.key && this.#read(statement.key, past);
    const mailbox = (): Expr =>
      t.place({ slot, path: key ? [{ kind: "key", key: t.renamed(key), span: t.span }] : [] });
    const transfers = isCounted
      ? [...past.transfers, { slot, key, by: statement.kind === "send" ? 1 : -1 }]
      : past.transfers;
    const after = (sought = past.sought): Expr =>
      t.renamed(this.#block(rest, { sought, changed: new Map(past.changed).set(slot, undefined), transfers }));
    if (statement.kind === "send") {
      if (max === undefined) return after();
      // A `duplicating` channel also has the branch that removes the message.
      const changes = earlier.map(({ key: other, by }) =>
        key && other ? t.if(t.equal(t.renamed(key), t.renamed(other)), t.number(by), t.number(0)) : t.number(by),
      );
      const length = changes.reduce((sum, change) => t.plus(sum, change), t.len(mailbox()));
      return this.both(t.less(length, t.number(max)), after());
    }
    const accepts = (offered: Expr): Expr => {
      const isLate = () => this.both(isOverdue(offered, t), after("any"));
      const body = delay && past.sought === "overdue" ? this.any([isLate(), after()]) : after();
      return t.ifMatches(offered, statement.pattern, body, t.truth(false));
    };
    if (ORDERS[order].isQueue)
      return this.both(t.less(t.number(0), t.len(mailbox())), t.let(t.builtin("head", message, mailbox()), accepts));
    // `range` leaves out `none`.
    if (message.kind !== "option") return t.quantify("exists", t.builtin("range", setOf(message), mailbox()), accepts);
    return t.quantify("exists", t.positions(mailbox()), (index) => t.let(t.element(mailbox(), index), accepts));
  }

  /** Returns the value that an expression has after `past`, in terms of the state before the step. */
  #read(expr: Expr, past: Past, role?: "wait"): Expr {
    // No statement sees a loss, so none could restart the count of a step that the loss disables.
    if (past.sought === "unreceiving") {
      const read = readsOf(role ? withoutTestsForRoom(expr) : [expr], this.#model);
      if (this.#model.channels.some(({ slot, lossy }) => lossy && read.has(slot)))
        throw new Refusal("readsLossy", expr);
    }
    const substitute = (part: Expr): Expr => {
      if (![...readsOf([part], this.#model)].some((slot) => past.changed.has(slot))) return part;
      if (part.kind === "call" && this.#model.definitions[part.definition]?.result === undefined)
        return substitute(this.t.inlined(part));
      const value = part.kind === "variable" ? past.changed.get(part.slot) : part.kind === "call" ? undefined : part;
      if (value === undefined) throw new Refusal("hiddenWait", expr);
      return value === part ? withChildren(part, substitute) : value;
    };
    return substitute(expr);
  }
}

/** Returns the parts of a condition, without the lengths in the conjuncts that a shorter mailbox keeps true. */
function withoutTestsForRoom(expr: Expr): readonly Expr[] {
  if (expr.kind === "and") return [expr.left, expr.right].flatMap(withoutTestsForRoom);
  if (expr.kind !== "compare" && expr.kind !== "equal") return [expr];
  const { left, right } = expr;
  const isEmpty = right.kind === "seq" ? right.elements.length === 0 : right.kind === "literal" && right.value === 0;
  const isRoom = expr.kind === "compare" ? expr.operator.startsWith("<") : isEmpty && !expr.negated;
  const mailbox =
    left.kind === "builtin" && left.name === "len"
      ? left.arguments[0]
      : isEmpty && expr.kind === "equal"
        ? left
        : undefined;
  const [whole, ...keys] = mailbox?.kind === "apply" ? [mailbox.target, mailbox.key] : [mailbox];
  return isRoom && whole?.kind === "variable" ? [right, ...keys] : [expr];
}
