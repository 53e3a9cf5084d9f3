import { present } from "../../../core/base/present.js";
import { isInside, type Span } from "../../../core/base/source.js";
import type { Model } from "../../../core/language/model.js";
import { withoutCrash } from "../../../core/model/crashes.js";
import type { Block, ExprNode, Process } from "../../../core/model/ir.js";
import { replaceExprs } from "../../../core/model/replace.js";
import { statementsOf } from "../../shared/ending.js";

/** A process that has `on crash`, and reaches `done` by an ordinary step. */
export interface EndingProcess {
  readonly process: Process;
  /** Its ordinary jumps to `done`. The one after the last statement has the span of the process. */
  readonly exits: Block;
  /** The label that does nothing and precedes every exit, as `end: skip` does. */
  readonly lastLabel: string | undefined;
  /** The uses of `at` that include `done`, but not `lastLabel`. */
  readonly tests: readonly ExprNode<"at">[];
}

/** Omits a process if no expression tells its `lastLabel` from `done`: a crash at that label then stands for both. */
export function findEndingProcesses(model: Model): EndingProcess[] {
  return model.processes.flatMap((process, index) => {
    if (!process.mayCrash) return [];
    const done = process.labels.length - 1;
    const exitsOf = (body: Block) => statementsOf(body).filter((each) => each.kind === "goto" && each.label === done);
    const [leaving, ...others] = process.labels.filter(({ body }) => exitsOf(body).length > 0);
    if (leaving === undefined) return [];
    const exits = process.labels.flatMap(({ body }) => exitsOf(body));
    const uses = usesOfAt(index, model);
    const last = process.labels.indexOf(leaving);
    const isIdle = others.length === 0 && present(withoutCrash(leaving.body)[0]).kind === "goto";
    // A `progress` block changes no behaviour and no claim.
    const isTelling = ({ span }: ExprNode<"at">): boolean => !isInProgressBlock(span, model);
    const isLast =
      isIdle && uses.filter(isTelling).every(({ labels }) => !labels.includes(last) || labels.includes(done));
    const tests = uses.filter(({ labels }) => labels.includes(done) && !(isLast && labels.includes(last)));
    if (isLast && !tests.some(isTelling)) return [];
    return { process, exits, lastLabel: isLast ? leaving.name : undefined, tests };
  });
}

export function isInProgressBlock(span: Span, { proof }: Model): boolean {
  return proof?.progress?.some((block) => isInside(span, block.span)) ?? false;
}

function usesOfAt(process: number, model: Model): ExprNode<"at">[] {
  const uses: ExprNode<"at">[] = [];
  // A premise has no text that a repair could change.
  const claims = model.claims.filter(({ premiseOf }) => premiseOf === undefined);
  replaceExprs({ ...model, claims }, "at", (use) => {
    if (use.process === process) uses.push(use);
    return use;
  });
  return uses;
}
