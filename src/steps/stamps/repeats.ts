import { present } from "../../base/present.js";
import type { Block, Expr, Statement, Type } from "../../typed/ir/ir.js";
import { eachChild, ownExpressions, withParts } from "../../typed/ir/visit.js";
import { fairnessExprsOf, statementsIn } from "../../typed/program/program.js";
import { BOOL, INT } from "../lower/context.js";
import { beforeJumps } from "../memory/split-steps.js";
import { type AddedVariable, Builder } from "../memory/terms.js";
import type { Model } from "../model.js";
import { setOf } from "../monitor/terms.js";
import type { Rule } from "./rule.js";

export const REPEATED_ONCE = repeated(1);
export const REPEATED_TWICE = repeated(2);

function repeated(many: 1 | 2): Rule {
  return {
    obstacleIn(channel, model, claims) {
      const { slot } = present(model.channels[channel]);
      const { span } = present(model.variables[slot]);
      return model.memory || usesOf(slot, model, claims).has("other") ? { reason: "it is read", span } : undefined;
    },
    rewrite: (model, { claims, filling }) =>
      filling.reduce((last, channel) => present(withRepeats(last, channel, many, claims)), model),
    addsMoves: true,
  };
}

/** Lists how expressions read a channel: whether a mailbox is empty, its set, or in any other way. */
function usesOf(slot: number, model: Model, claims: readonly number[]): ReadonlySet<"empty" | "set" | "other"> {
  const uses = new Set<"empty" | "set" | "other">();
  const isMailbox = (expr: Expr): boolean =>
    expr.kind === "check"
      ? isMailbox(expr.operand)
      : expr.type.kind === "seq" &&
        [expr.kind === "apply" ? expr.target : expr].some((each) => each.kind === "variable" && each.slot === slot);
  const isCall = (expr: Expr, name: string) =>
    expr.kind === "builtin" && expr.name === name && isMailbox(present(expr.arguments[0]));
  const seen = new Set<number>();
  const visit = (expr: Expr): void => {
    const isZero = "right" in expr && expr.right.kind === "literal" && expr.right.value === 0;
    const isEmpty =
      expr.kind === "equal" && isMailbox(expr.left) && expr.right.kind === "seq" && expr.right.elements.length === 0;
    if (isEmpty || ((expr.kind === "equal" || expr.kind === "compare") && isZero && isCall(expr.left, "len")))
      uses.add("empty");
    else if (isCall(expr, "range")) uses.add("set");
    else if ((expr.kind === "variable" && expr.slot === slot) || expr.kind === "enabled" || expr.kind === "taken")
      uses.add("other");
    else eachChild(expr, visit);
    if (expr.kind !== "call" || seen.has(expr.definition)) return;
    seen.add(expr.definition);
    visit(present(model.definitions[expr.definition]).body);
  };
  const blocks = [
    model.init,
    ...model.actions.map(({ body }) => body),
    ...model.processes.flatMap(({ labels }) => labels.map(({ body }) => body)),
  ];
  const statements = blocks.flatMap(statementsIn);
  if (statements.some((each) => each.kind === "assign" && each.slot === slot)) uses.add("other");
  const exprs = [
    ...statements.flatMap(ownExpressions),
    ...model.actions.flatMap(({ parameters }) => parameters.map(({ set }) => set)),
    ...[...claims.map((at) => model.claims[at]), ...model.constraints].map((each) => each?.predicate),
    ...model.processes.map(({ runsAlone }) => runsAlone),
    ...fairnessExprsOf(model),
    model.done,
  ];
  for (const expr of exprs) if (expr) visit(expr);
  return uses;
}

function addHidden(name: string, type: Type, initial: Expr, t: Builder): AddedVariable {
  const added = t.variable(name, type, initial);
  t.variables[added.slot] = { ...present(t.variables[added.slot]), scope: { kind: "hidden", labels: [] } };
  return added;
}

function replaced(block: Block, change: (statement: Statement) => Block | undefined): Block {
  return block.flatMap(
    (statement) =>
      change(statement) ?? [
        withParts(
          statement,
          (expr) => expr,
          (inner) => replaced(inner, change),
        ),
      ],
  );
}

/** Changes the body of each step. `append` puts statements at the ends of its branches. */
function withSteps(model: Model, change: (body: Block, append: (body: Block, end: Block) => Block) => Block): Model {
  const ofLabel = (body: Block): Block => {
    const [first] = body;
    if (first?.kind === "either" && first.hasCrash) return [{ ...first, branches: first.branches.map(ofLabel) }];
    return first === undefined ? body : change(body, beforeJumps);
  };
  return {
    ...model,
    actions: model.actions.map((action) => ({
      ...action,
      body: change(action.body, (body, end) => [...body, ...end]),
    })),
    processes: model.processes.map((process) => ({
      ...process,
      labels: process.labels.map((label) => ({ ...label, body: ofLabel(label.body) })),
    })),
  };
}

/**
 * `many` equal messages stand for that many or more. In a `fifo` mailbox they have to be neighbours. A further one is
 * not stored, and a receiver may leave one there. Returns undefined if an expression can see the difference.
 */
function withRepeats(model: Model, index: number, many: 1 | 2, claims: readonly number[]): Model | undefined {
  const channel = present(model.channels[index]);
  const { slot, fifo, message: type } = channel;
  if (model.memory || usesOf(slot, model, claims).has("other")) return undefined;
  const t = new Builder(model, model.tree.spec.name.span);
  // Fairness depends on whether a step changes anything.
  const tick = claims.some((at) => model.claims[at]?.kind !== "invariant")
    ? addHidden("tick", BOOL, t.truth(false), t)
    : undefined;
  const placeAt = (key: Expr | undefined) => ({ slot, path: key ? [{ kind: "key", key, span: t.span } as const] : [] });
  const setIn = (mailbox: Expr): Expr => t.builtin("range", setOf(type), mailbox);
  const isFull = (mailbox: Expr, message: Expr): Expr => {
    if (!fifo && many === 1) return t.node("member", BOOL, { negated: false, element: message, set: setIn(mailbox) });
    const first = fifo
      ? t.builtin("greatest", INT, t.number(1), t.plus(t.len(mailbox), t.number(1 - many)))
      : t.number(1);
    const copies = t.filter(t.interval(first, t.len(mailbox)), (at) =>
      t.equal(t.node("element", type, { target: mailbox, index: at }), message),
    );
    return t.atMost(t.number(many), t.size(copies));
  };
  const hadMany = (before: Expr, after: Expr): Expr =>
    fifo
      ? t.join(
          "and",
          t.less(t.number(0), t.len(after)),
          t.equal(t.builtin("head", type, before), t.builtin("head", type, after)),
        )
      : t.equal(setIn(before), setIn(after));
  const changeWith =
    (flip: Block) =>
    (statement: Statement): Block | undefined => {
      if ((statement.kind !== "send" && statement.kind !== "receive") || statement.channel !== index) return undefined;
      const out: Statement[] = [...flip];
      const key = statement.key && t.bind(statement.key, out);
      const mailbox = t.place(placeAt(key));
      if (statement.kind === "send") {
        const message = t.bind(statement.message, out);
        return [...out, t.branch(isFull(mailbox, message), [], [{ ...statement, key, message }])];
      }
      if (many === 1) return [...out, { ...statement, key }];
      const before = t.bind(mailbox, out);
      const putBack = [t.when(hadMany(before, mailbox)), t.statement("assign", { ...placeAt(key), value: before })];
      return [...out, { ...statement, key }, t.statement("either", { branches: [[], putBack] })];
    };
  const changed = withSteps(model, (body) => {
    const out: Statement[] = [];
    const flip = tick ? [tick.put(t.not(t.bind(tick.get(), out)))] : [];
    return [...out, ...replaced(body, changeWith(flip))];
  });
  const channels = model.channels.map((each) =>
    each === channel && many === 1 ? { ...each, duplicating: true } : each,
  );
  return t.complete({ ...changed, channels });
}
