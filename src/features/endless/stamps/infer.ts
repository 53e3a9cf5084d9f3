import { hasSortedMailboxes } from "../../../core/base/channel-order.js";
import { isStackOverflow } from "../../../core/base/limits.js";
import { present } from "../../../core/base/present.js";
import type { Span } from "../../../core/base/source.js";
import {
  ANY,
  added,
  checked,
  exactly,
  Family,
  familiesOf,
  isLeaf,
  iterate,
  type Leaf,
  leavesOf,
  maxSizeOf,
  meet,
  meetLeaves,
  negated,
  onlyAt,
  partOf,
  type Shape,
  shapeOfType,
  spoil,
  TooComplex,
  withoutAnchoring,
  zip,
} from "../../../core/language/flow/shapes.js";
import { bitBounds, isBitOperator } from "../../../core/model/bits.js";
import type {
  Binder,
  Binding,
  Block,
  Expr,
  ExprNode,
  Model,
  Pattern,
  Statement,
  Type,
} from "../../../core/model/ir.js";
import type { Program } from "../../../core/model/program/program.js";
import { memberBinders } from "../../../core/model/steps.js";
import { eachChild, subpatternsOf } from "../../../core/model/visit.js";
import type { Rule } from "./rule.js";

const CROSSES_STATES = "it carries a number from one state into another";
const MAX_OFFSET = 32;
/** The most expressions and statements that are visited for all steps, and again for all claims. */
const MAX_WORK = 100_000;

/** `plus - minus`, where `minus` is a stamp. */
interface Difference {
  readonly plus: Shape;
  readonly minus?: Leaf;
}

/** Runs steps and predicates on shapes. That finds the families, and how far one step can move their members. */
export class Inference {
  readonly model: Model;
  /** By slot. */
  readonly stored: readonly Shape[];
  /** The stored numbers to which a step may assign more, or less, than any member had. */
  readonly raised = new Set<Leaf>();
  readonly lowered = new Set<Leaf>();
  /** For each step or predicate, the stamps that it computes. */
  readonly #runs: Leaf[][] = [];
  /** For each of these runs, the stamps on whose ties something depends. */
  readonly #tested: Leaf[][] = [];
  #isTesting = false;
  #store: Shape;
  /** The number of primes and temporal operators around an expression. Each state is numbered differently. */
  #depth = 0;
  #work = 0;
  readonly #names = new Map<number, { readonly shape: Shape; readonly depth: number }>();
  readonly #constants = new Map<number, Shape>();
  readonly #recursing = new Set<number>();

  constructor(
    readonly program: Program,
    readonly options: Pick<Rule, "acceptsRemainders"> = {},
  ) {
    this.model = program.model;
    this.stored = this.model.variables.map(({ type, span }) => shapeOfType(type, (each) => candidateFor(each, span)));
    for (const { parameters, body, span } of this.model.actions) this.run(span, parameters, body);
    for (const { parameter, set, labels, runsAlone } of this.model.processes) {
      const binders = memberBinders({ parameter, set });
      for (const { body, span } of labels) this.run(span, binders, body);
      if (runsAlone) this.test(runsAlone, binders);
    }
    if (this.model.done) this.test(this.model.done);
    this.#work = 0;
  }

  /** Adds a step. Returns the shapes of its parameters. */
  run(span: Span, binders: readonly Binder[], body: Block): readonly Shape[] {
    this.#runs.push([]);
    this.#tested.push([]);
    this.#isTesting = false;
    this.#store = this.stored;
    this.#depth = 0;
    this.#recursing.clear();
    try {
      const bound = this.#binders(binders);
      this.#block(body);
      return bound;
    } catch (error) {
      if (!(error instanceof TooComplex || isStackOverflow(error))) throw error;
      spoil(this.stored, span, "it is too complex to analyse");
      return [];
    }
  }

  /** Adds a predicate. Returns the families whose members it reads. */
  test(condition: Expr, binders: readonly Binder[] = []): readonly Family[] {
    const { span } = condition;
    this.run(span, binders, [{ kind: "when", condition, span }]);
    return familiesOf(this.#runs.at(-1));
  }

  /** Returns a function that forgets the predicates that are added later. */
  save(): () => void {
    const { length } = this.#runs;
    const restorers = leavesOf(this.stored).flatMap(({ family }) => family?.save() ?? []);
    return () => {
      this.#runs.length = length;
      this.#tested.length = length;
      for (const restore of restorers) restore();
    };
  }

  /** Returns by how much one step or predicate can change the distance of two members. */
  reachOf(family: Family): number {
    return this.#widthOf(family, this.#runs);
  }

  /** Like `reachOf`, but without the numbers that are only stored, or passed to `min` and `max`. */
  testedReachOf(family: Family): number {
    return this.#widthOf(family, this.#tested);
  }

  #widthOf(family: Family, runs: readonly (readonly Leaf[])[]): number {
    return runs.reduce((reach, run) => {
      const own = run.filter((leaf) => leaf.family?.root === family);
      const low = own.reduce((least, leaf) => Math.min(least, leaf.low), 0);
      const high = own.reduce((most, leaf) => Math.max(most, leaf.high), 0);
      return Math.max(reach, high - low);
    }, 0);
  }

  #countWork(): void {
    this.#work += 1;
    if (this.#work > MAX_WORK) throw new TooComplex();
  }

  #block(block: Block): void {
    for (const statement of block) this.#statement(statement);
  }

  #statement(statement: Statement): unknown {
    const { span } = statement;
    this.#countWork();
    switch (statement.kind) {
      case "assign": {
        const value = statement.path.reduceRight((inner: Shape, access): Shape => {
          if (access.kind === "field") return onlyAt(access.field, inner);
          if (access.kind === "key") return [this.#key(access.key), inner];
          this.#exact(access.index);
          return [inner];
        }, this.#of(statement.value));
        const write = () => this.#write(statement.slot, value, span);
        return statement.deadAt === undefined ? write() : withoutAnchoring(this.stored[statement.slot], write);
      }
      case "when":
      case "assert":
        return this.#of(statement.condition);
      case "let":
        return this.#bind(statement.pattern, this.#of(statement.value), span);
      case "if":
        this.#of(statement.condition);
        return this.#branches([statement.then, statement.else], span);
      case "either":
        return this.#branches(statement.branches, span);
      case "match": {
        const subject = this.#of(statement.subject);
        for (const { pattern } of statement.arms) this.#bind(pattern, subject, span);
        return this.#branches(
          statement.arms.map(({ body }) => body),
          span,
        );
      }
      case "pick":
        this.#binders(statement.binders);
        return this.#block(statement.body);
      case "for":
        this.#store = iterate(this.#store, this.#roundsOf(statement.binders), span, (store) => {
          this.#store = store;
          this.#binders(statement.binders);
          this.#block(statement.body);
          return this.#store;
        });
        return;
      case "send":
      case "receive": {
        const { slot } = present(this.model.channels[statement.channel]);
        const sent = [statement.kind === "send" ? this.#of(statement.message) : undefined];
        this.#write(slot, statement.key ? [this.#key(statement.key), sent] : sent, span);
        if (statement.kind === "send") return;
        const all = partOf(this.#store, slot);
        return this.#bind(statement.pattern, partOf(statement.key ? partOf(all, 1) : all, 0), span);
      }
      case "goto":
        return;
      default:
        return statement satisfies never;
    }
  }

  #write(slot: number, value: Shape, span: Span): void {
    zip(this.stored[slot], value, (place, written) => {
      if (written.family ? written.high > 0 : written.high === Infinity) this.raised.add(place);
      if (written.family && written.low < 0) this.lowered.add(place);
      return place;
    });
    this.#store = zip(this.#store, onlyAt(slot, value), (old, written) => {
      const both = meetLeaves(old, written, span);
      return old.family ? both : old;
    });
  }

  #branches(blocks: readonly Block[], span: Span): void {
    const before = this.#store;
    const ends = blocks.map((block) => {
      this.#store = before;
      this.#block(block);
      return this.#store;
    });
    this.#store = meet(span, before, ...ends);
  }

  #binders(binders: readonly Binder[]): readonly Shape[] {
    return binders.flatMap(({ patterns, set }) => {
      const element = partOf(this.#of(set), 0);
      this.#noteTested(element);
      return patterns.map((pattern) => this.#bind(pattern, element, set.span));
    });
  }

  /** Returns a bound on the rounds of a loop. */
  #roundsOf(binders: readonly Binder[]): number {
    return binders.reduce(
      (rounds, each) => rounds * maxSizeOf(this.#binders([each]), each.set.type) ** each.patterns.length,
      1,
    );
  }

  #name({ number }: Binding, shape: Shape): void {
    this.#names.set(number, { shape, depth: this.#depth });
  }

  #bind(pattern: Pattern, shape: Shape, span: Span): Shape {
    if (pattern.kind === "binding") this.#name(pattern.binding, shape);
    if (pattern.kind === "literal") this.#noteTested(meet(span, shape, exactly(pattern.value)));
    const parts = pattern.kind === "variant" ? partOf(shape, pattern.variant) : shape;
    for (const [at, inner] of subpatternsOf(pattern)) this.#bind(inner, partOf(parts, at), span);
    return shape;
  }

  /** For an expression whose true value matters. */
  #exact(expr: Expr, reason?: string): Leaf {
    const shape = this.#of(expr);
    spoil(shape, expr.span, reason);
    return isLeaf(shape) && !shape.family ? shape : ANY;
  }

  /** A key is compared with those of the function. */
  #key(expr: Expr): Shape {
    const shape = this.#of(expr);
    this.#noteTested(shape);
    return shape;
  }

  #noteTested(shape: Shape): void {
    present(this.#tested.at(-1)).push(...leavesOf(shape));
  }

  #note(shape: Shape, span: Span): Shape {
    if (this.#isTesting) this.#noteTested(shape);
    if (!isLeaf(shape) || !shape.family) return shape;
    if (!(Math.max(-shape.low, shape.high) <= MAX_OFFSET))
      spoil(shape, span, `it may add or subtract more than ${MAX_OFFSET}`);
    present(this.#runs.at(-1)).push(shape);
    return shape;
  }

  #of(expr: Expr): Shape {
    this.#countWork();
    const outer = this.#isTesting;
    this.#isTesting = !ignoresTies(expr);
    const shape = this.#compute(expr);
    this.#isTesting = outer;
    return this.#note(shape, expr.span);
  }

  #compute(expr: Expr): Shape {
    const { span } = expr;
    const of = (part: Expr): Shape => this.#of(part);
    switch (expr.kind) {
      case "literal":
        return exactly(expr.value);
      case "constant":
        return this.#constants.getOrInsertComputed(
          expr.index,
          () => exactly(this.program.constants[expr.index]) ?? of(present(this.model.constants[expr.index]).value),
        );
      case "variable": {
        const shape = partOf(this.#store, expr.slot);
        // A copy of a sorted mailbox keeps the order that ties have decided.
        if (hasSortedMailboxes(expr.slot, this.model)) this.#noteTested(shape);
        return shape;
      }
      case "binding": {
        const { shape, depth } = present(this.#names.get(expr.binding.number));
        if (depth !== this.#depth) spoil(shape, span, CROSSES_STATES);
        return shape;
      }
      case "variant":
        return onlyAt(expr.variant, expr.arguments.map(of));
      case "record":
        return expr.fields.map(of);
      case "tuple":
        return expr.items.map(of);
      case "set":
      case "seq":
        return [meet(span, ...expr.elements.map(of))];
      case "call":
      case "recursiveCall":
        return this.#call(expr);
      case "builtin":
        return this.#builtin(expr);
      case "negate":
        return negated(this.#exact(expr.operand));
      case "arithmetic":
        return this.#arithmetic(expr);
      case "compare":
      case "equal":
        return this.#compare(this.#difference(expr.left), this.#difference(expr.right), span);
      case "subset":
        for (const leaf of leavesOf(meet(span, of(expr.left), of(expr.right)))) this.#note(leaf, span);
        return undefined;
      case "member":
        return this.#member(expr);
      case "union":
      case "difference":
      case "intersect":
      case "concat":
        return meet(span, of(expr.left), of(expr.right));
      case "interval": {
        const reason = "a range depends on how far apart its ends are";
        return [{ low: this.#exact(expr.low, reason).low, high: this.#exact(expr.high, reason).high }];
      }
      case "domain":
        return [shapeOfType(expr.of)];
      case "apply":
        return partOf(meet(span, of(expr.target), [this.#key(expr.key)]), 1);
      case "element":
        this.#exact(expr.index);
        return partOf(of(expr.target), 0);
      case "field":
        return partOf(of(expr.target), expr.field);
      case "withField":
        return meet(span, of(expr.target), onlyAt(expr.field, of(expr.value)));
      case "withKey":
        return meet(span, of(expr.target), [this.#key(expr.key), of(expr.value)]);
      case "withElement":
        this.#exact(expr.index);
        return meet(span, of(expr.target), [of(expr.value)]);
      case "if":
        of(expr.condition);
        return meet(span, of(expr.then), of(expr.else));
      case "let":
        this.#bind(expr.pattern, of(expr.value), span);
        return of(expr.body);
      case "match": {
        const subject = of(expr.subject);
        const results = expr.arms.map(({ pattern, body }) => {
          this.#bind(pattern, subject, span);
          return of(body);
        });
        return meet(span, ...results);
      }
      case "quantifier":
        this.#binders(expr.binders);
        return of(expr.body);
      case "the":
      case "filter": {
        const bound = this.#binders([expr.binder]);
        of(expr.kind === "the" ? expr.body : expr.predicate);
        return expr.kind === "the" ? bound[0] : bound;
      }
      case "map":
        this.#binders(expr.binders);
        return [of(expr.element)];
      case "function":
        spoil(this.#binders(expr.binders), span);
        return [partOf(shapeOfType(expr.type), 0), of(expr.body)];
      case "entries": {
        const entries = expr.entries.map(({ key, value }) => [this.#key(key), of(value)]);
        return meet(span, [partOf(shapeOfType(expr.type), 0)], expr.base && of(expr.base), ...entries);
      }
      case "fold":
        return iterate(of(expr.initial), this.#roundsOf([expr.binder]), span, (sum) => {
          this.#name(expr.accumulator, sum);
          return of(expr.body);
        });
      case "check":
        return checked(of(expr.operand), expr.type, span);
      case "enabled":
      case "taken":
        // A tick changes no stamp, so it is enabled and taken in the images too.
        if (expr.step.kind !== "action" || !this.model.actions[expr.step.index]?.isTick)
          spoil(this.stored, span, `it uses \`${expr.kind}\``);
        return undefined;
      case "prime":
      case "always":
      case "eventually":
      case "until":
      case "leadsTo":
        this.#depth += 1;
        eachChild(expr, (child) => spoil(of(child), span, CROSSES_STATES));
        this.#depth -= 1;
        return unknownOf(expr.type);
      case "require":
        return of(expr.operand);
      default:
        // Logic, and any kind that is added later.
        eachChild(expr, (child) => this.#exact(child));
        return unknownOf(expr.type);
    }
  }

  #difference(expr: Expr): Difference {
    if (expr.kind !== "arithmetic" || expr.operator !== "-") return { plus: this.#of(expr) };
    const [plus, minus] = [this.#of(expr.left), this.#of(expr.right)];
    if (!isLeaf(minus)) return { plus };
    return minus.family ? { plus, minus } : { plus: this.#note(added(plus, negated(minus), expr.span), expr.span) };
  }

  /** `a - b < c` is `a < b + c`. */
  #compare(left: Difference, right: Difference, span: Span): undefined {
    const side = ({ plus }: Difference, { minus }: Difference): Shape =>
      minus ? this.#note(added(plus, minus, span), span) : plus;
    meet(span, side(left, right), side(right, left));
  }

  #member({ element, set, span }: ExprNode<"member">): undefined {
    if (set.kind === "domain") {
      checked(this.#of(element), set.of, span);
      return;
    }
    const tested = this.#difference(element);
    const others = set.kind === "interval" ? [this.#of(set.low), this.#of(set.high)] : [partOf(this.#of(set), 0)];
    for (const plus of others) this.#compare(tested, { plus }, span);
  }

  #arithmetic({ operator, left, right, span }: ExprNode<"arithmetic">): Shape {
    if (operator === "+") return added(this.#of(left), this.#of(right), span);
    if (operator === "-") {
      const [plus, minus] = [this.#of(left), this.#of(right)];
      if (isLeaf(minus) && !minus.family) return added(plus, negated(minus), span);
      spoil([plus, minus], span, "it subtracts a number without a bound");
      return ANY;
    }
    const reason = `\`${operator}\` uses the number itself, not only its order`;
    const [dividend, other] = [this.#of(left), this.#exact(right, reason)];
    const isPeriodic = this.options.acceptsRemainders && operator === "mod" && other.low === other.high;
    if (isPeriodic && other.low > 0) for (const family of familiesOf(dividend)) family.addModulus(other.low);
    else spoil(dividend, left.span, reason);
    const one = isLeaf(dividend) && !dividend.family ? dividend : ANY;
    if (operator === "mod" && other.low > 0) return { low: 0, high: other.high - 1 };
    if (isBitOperator(operator)) return { low: 0, high: bitBounds(operator, one, other)[1] };
    if (one.low < 0 || other.low < 0 || one.high + other.high === Infinity) return ANY;
    return { low: 0, high: operator === "*" ? one.high * other.high : one.high };
  }

  #call(call: ExprNode<"call" | "recursiveCall">): Shape {
    const { parameters, body, result } = present(this.model.definitions[call.definition]);
    const values = call.arguments.map((each) => this.#of(each));
    for (const [at, each] of parameters.entries()) this.#name(each, result ? unknownOf(each.type) : values[at]);
    if (result === undefined) return this.#of(body);
    spoil(values, call.span, "it passes the number to a recursive definition");
    if (!this.#recursing.has(call.definition)) {
      this.#recursing.add(call.definition);
      this.#exact(body);
      this.#recursing.delete(call.definition);
    }
    return unknownOf(result);
  }

  #builtin({ name, arguments: parts, span }: ExprNode<"builtin">): Shape {
    const [first, ...rest] = parts.map((each) => this.#of(each));
    const isFunction = parts[0]?.type.kind === "function";
    switch (name) {
      case "size":
        return { low: 0, high: maxSizeOf(first, present(parts[0]).type) };
      case "len":
        return { low: 0, high: Infinity };
      case "min":
      case "max":
      case "head":
      case "last":
      case "range": {
        const element = partOf(first, isFunction ? 1 : 0);
        return name === "range" ? [element] : element;
      }
      case "least":
      case "greatest":
        return meet(span, first, ...rest);
      case "sum":
        spoil(first, span);
        return ANY;
      case "tail":
      case "slice":
        spoil(rest, span);
        return first;
      case "append":
        return meet(span, first, rest);
      case "domain":
        return [isFunction ? partOf(first, 0) : ANY];
      case "powerset":
        return [first];
      default:
        return name satisfies never;
    }
  }
}

const ONLY_MOVING: readonly Expr["kind"][] = [
  ...(["variant", "record", "tuple", "seq", "set", "union", "call", "arithmetic", "field", "withField"] as const),
  ...(["apply", "withKey", "function", "entries", "if", "let", "match", "require", "check"] as const),
];

/** True if the expression cannot tell whether two stamps in its operands are equal, or only close. */
function ignoresTies(expr: Expr): boolean {
  if (expr.kind !== "builtin") return ONLY_MOVING.includes(expr.kind);
  const isNumber = expr.type.kind === "int" || expr.type.kind === "range";
  return expr.name === "len" || (isNumber && ["least", "greatest", "min", "max"].includes(expr.name));
}

/** Gives a stored number without an upper bound a family of its own. */
function candidateFor(bounds: Leaf, span: Span): Leaf {
  if (bounds.high < Infinity) return bounds;
  const family = new Family();
  const leaf = meetLeaves({ family, low: 0, high: 0 }, { low: bounds.low, high: bounds.low }, span);
  [family.floor, family.isAnchored] = [bounds.low, false];
  return leaf;
}

/** The static type of an expression does not bound its numbers, not even its keys. */
function unknownOf(type: Type): Shape {
  const forget = (shape: Shape): Shape => (isLeaf(shape) ? ANY : shape?.map(forget));
  return forget(shapeOfType(type));
}
