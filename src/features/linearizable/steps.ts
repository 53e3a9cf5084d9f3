import { present } from "../../core/base/present.js";
import { withStepAndCrash } from "../../core/model/crashes.js";
import type { Block, Expr, Label, Process, Statement, StatementNode } from "../../core/model/ir.js";
import { BOOL, readBinding } from "../../core/model/terms.js";
import { statementsIn, withParts } from "../../core/model/visit.js";
import type { Calls, OpenCall } from "./calls.js";
import type { Marks } from "./findings.js";
import type { Ways } from "./ways.js";

/*
 * Adds the updates of a monitor to the steps of its clients. A call opens in its own first step, which is later than
 * the step that enters it, and closes in its last. These shortest intervals allow the fewest orders. An update stands
 * where its branch can no longer block.
 */

export interface MonitorParts {
  readonly calls: Calls;
  readonly ways: Ways;
  readonly slot: number;
  readonly marks: Marks;
}

export function withUpdates(process: Process, monitor: MonitorParts): Process {
  const entries = findEntries(process, monitor.calls);
  const labels = process.labels.map((label, at): Label => {
    const call = monitor.calls.callAt(label, process);
    return call ? { ...label, body: new StepRewriter(call, monitor).rewrite(label.body, entries.has(at)) } : label;
  });
  return { ...process, labels };
}

/** Returns the labels at which a call may take its first step, and perhaps others. */
function findEntries({ labels }: Process, calls: Calls): ReadonlySet<number> {
  const isEntry = (each: Statement) =>
    each.kind === "let" && each.event?.kind === "call" && calls.operationOf(each.event.call) !== undefined;
  const targets = labels.flatMap(({ body }) => {
    const statements = statementsIn(body);
    const entry = statements.findIndex(isEntry);
    return entry < 0 ? [] : statements.slice(entry).flatMap((each) => (each.kind === "goto" ? each.label : []));
  });
  return new Set([0, ...targets]);
}

class StepRewriter {
  readonly #current: Expr;

  constructor(
    readonly call: OpenCall,
    readonly monitor: MonitorParts,
  ) {
    this.#current = monitor.calls.terms.node("variable", monitor.ways.type, { slot: monitor.slot });
  }

  rewrite(body: Block, mayOpen: boolean): Block {
    const rewriteStep = (step: Block): Block => this.#insert(step, mayOpen ? this.#open() : []);
    return withStepAndCrash(body, rewriteStep, (crash) => this.#insert(crash, this.#abandon()));
  }

  /** Inserts `update` where a branch ends or returns. The rest of a block after a return ends the step. */
  #insert(block: Block, update: Block): Block {
    const inserted: Statement[] = [];
    const insertInside = (inner: Block): Block => this.#insert(inner, update);
    for (const [at, statement] of block.entries()) {
      if (statement.kind === "let" && this.#isReturn(statement))
        return [...inserted, statement, ...update, ...this.#return(statement), ...block.slice(at + 1)];
      if (statement.kind === "goto") inserted.push(...update);
      inserted.push(withParts(statement, (expr) => expr, insertInside));
    }
    return inserted;
  }

  #isReturn({ event }: StatementNode<"let">): boolean {
    return event?.kind === "return" && event.call.path === this.call.site.path;
  }

  #open(): Block {
    const { ways, marks } = this.monitor;
    const { caller, call } = this.call;
    const overlap = markIf(ways.overlaps(this.#current, caller), marks.overlap);
    return [overlap, this.#assign(ways.open(this.#current, caller, call))];
  }

  #return({ pattern }: StatementNode<"let">): Block {
    const { calls, ways, marks } = this.monitor;
    const { caller, operation } = this.call;
    const { terms: t } = calls;
    const type = operation.result;
    const result = type && pattern.kind === "binding" ? t.check(readBinding(pattern.binding, t.span), type) : undefined;
    const markArms = (numbers: Marks["returned"]): Block =>
      operation.arms.map((arm) =>
        markIf(ways.hasPhase(this.#current, caller, calls.effected(arm, result)), present(numbers.get(arm))),
      );
    const closed = present(ways.close.get(operation))(this.#current, caller, ...(result ? [result] : []));
    const close = [...markArms(marks.returned), this.#assign(closed)];
    const set = calls.pendingResults(this.call);
    if (set === undefined) return close;
    const condition = t.node("member", BOOL, { negated: false, element: present(result), set });
    const abandon = [...markArms(marks.abandoned), ...this.#abandon()];
    return [{ kind: "if", span: t.span, condition, then: abandon, else: close }];
  }

  #abandon(): Block {
    return [this.#assign(present(this.monitor.ways.abandon)(this.#current, this.call.caller))];
  }

  #assign(ways: Expr): Statement {
    const { slot, calls } = this.monitor;
    return { kind: "assign", span: ways.span, slot, path: [], value: calls.terms.check(ways, ways.type) };
  }
}

function markIf(condition: Expr, mark: number): Statement {
  return { kind: "if", span: condition.span, condition, then: [], else: [], marks: [[mark], []] };
}
