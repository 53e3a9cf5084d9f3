import { closureOf } from "../../base/closure.js";
import type { Diagnostic } from "../../base/diagnostic.js";
import { labelNeverReached, statementNeverReached } from "../errors/warnings.js";
import type { Control, Routine } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { isJump } from "../syntax/statement-kinds.js";
import { blocksOf, statementsIn } from "../syntax/visit.js";
import { hasSteps } from "./paths.js";

/** The labels whose steps may reach a point of the text. */
type Labels = ReadonlySet<string>;
type Iteration = Readonly<Record<"from" | "ends" | "breaks", Labels>>;

const MAX_LABELS = 100;

/** Stands for the label at which a crash starts. */
const CRASH = "on crash";

/** Stands for a label before the first statement. */
const ENTRY = "on entry";

class FlowSolver implements ControlFlow {
  readonly next = new Map<string, Set<string>>();
  readonly statements = new Map<string, Set<ast.Statement>>();
  /** The labels at the jumps of the innermost loop. */
  #jumps: Record<"break" | "continue", Labels[]> = { break: [], continue: [] };

  constructor(readonly control: Control) {}

  arrive(from: Labels, end: string): void {
    for (const label of from) this.next.getOrInsertComputed(label, () => new Set()).add(end);
  }

  run(from: Labels, s: ast.Statement): Labels {
    for (const label of from) this.statements.getOrInsertComputed(label, () => new Set()).add(s);
    return from;
  }

  /** `from`: the labels at the start of the block. Returns those at its end. */
  followBlock(block: ast.Block, from: Labels): Labels {
    let here = from;
    block.statements.forEach((statement, index) => {
      here = this.followStatement(statement, here, block.statements[index - 1]);
    });
    return here;
  }

  followStatement(s: ast.Statement, from: Labels, before: ast.Statement | undefined): Labels {
    if (s.kind !== "label" && s.kind !== "crash") this.run(from, s);
    if (this.control.calls.has(s)) {
      const label = `call at ${s.span.start}`;
      this.arrive(from, label);
      return new Set(s.kind === "return" ? [] : [label]);
    }
    switch (s.kind) {
      case "break":
      case "continue":
        this.#jumps[s.kind].push(from);
        return new Set();
      case "return":
      case "goto":
        this.arrive(from, s.kind === "goto" ? s.label.text : "done");
        return new Set();
      case "label":
        this.arrive(from, s.name.text);
        return new Set([s.name.text]);
      case "if":
      case "either":
      case "match":
      case "pick": {
        const ends = blocksOf(s).map((block) => this.followBlock(block, from));
        return union(s.kind === "if" && s.else === undefined ? [...ends, from] : ends);
      }
      case "crash":
        this.followBlock(s.body, this.run(new Set([CRASH]), s));
        return from;
      case "for": {
        const first = this.followIteration(s.body, from);
        const later = hasSteps(s, this.control) ? this.followAgain(s.body, first.ends, first) : first;
        return union([from, later.ends, first.breaks, later.breaks]);
      }
      case "while":
        return this.followLoop(s, from, before);
      case "macro":
      case "assign":
      case "when":
      case "assert":
      case "let":
      case "var":
      case "send":
      case "receive":
      case "skip":
        return from;
    }
  }

  followLoop(s: ast.StatementNode<"while">, from: Labels, before: ast.Statement | undefined): Labels {
    const first = this.followIteration(s.body, from);
    if (before?.kind === "label") {
      this.arrive(first.ends, before.name.text);
      return union([from, first.breaks]);
    }
    const repeated = union([from, this.run(first.ends, s)]);
    const later = this.followAgain(s.body, repeated, first);
    return union([repeated, this.run(later.ends, s), later.breaks]);
  }

  /** Follows a later iteration, unless it starts as the first did. Nested loops would take exponential time. */
  followAgain(body: ast.Block, from: Labels, first: Iteration): Iteration {
    return from.isSubsetOf(first.from) ? first : this.followIteration(body, from);
  }

  followIteration(body: ast.Block, from: Labels): Iteration {
    const outer = this.#jumps;
    this.#jumps = { break: [], continue: [] };
    const end = this.followBlock(body, from);
    const jumps = this.#jumps;
    this.#jumps = outer;
    return { from, ends: union([end, ...jumps.continue]), breaks: union(jumps.break) };
  }
}

function union(all: readonly Labels[]): Labels {
  return new Set([...new Set(all.flatMap((labels) => [...labels]))].slice(0, MAX_LABELS));
}

/** The control flow of a process, by the label at which each step starts. */
export interface ControlFlow {
  /** The labels at which a step from a label may end. `done` is no key. */
  readonly next: ReadonlyMap<string, ReadonlySet<string>>;
  /** The statements that a step from a label may run. */
  readonly statements: ReadonlyMap<string, ReadonlySet<ast.Statement>>;
}

/**
 * Follows the control flow of a process through every branch of every step. Every condition is assumed to be either
 * true or false. Of more than a hundred different labels at one point, the rest is dropped. A call counts as a
 * label, because the code that runs in a step of another body is private.
 */
export function controlFlowOf({ body }: Routine["declaration"], control: Control): ControlFlow {
  const solver = new FlowSolver(control);
  solver.arrive(solver.followBlock(body, new Set([ENTRY])), "done");
  return solver;
}

export function findUnreachable(process: Routine["declaration"], control: Control): readonly Diagnostic[] {
  const flow = controlFlowOf(process, control);
  const labels = closureOf([ENTRY, CRASH], (label) => flow.next.get(label));
  const reached = new Set([...labels].flatMap((label) => [...(flow.statements.get(label) ?? [])]));
  const isReached = (s: ast.Statement) => (s.kind === "label" ? labels.has(s.name.text) : reached.has(s));
  const found = statementsIn(process.body).flatMap((s) =>
    s.kind === "label" && !isReached(s)
      ? [labelNeverReached(s.name)]
      : blocksOf(s).flatMap((block) => unreachableStatements(block, isReached)),
  );
  return [...found, ...unreachableStatements(process.body, isReached)];
}

/**
 * Reports unreachable statements directly after a reachable one. After a `goto`, that is an error which is reported
 * elsewhere.
 */
function unreachableStatements(block: ast.Block, isReached: (s: ast.Statement) => boolean): readonly Diagnostic[] {
  return block.statements.flatMap((statement, index) => {
    const before = block.statements[index - 1];
    if (before === undefined || isJump(before) || statement.kind === "label") return [];
    return isReached(before) && !isReached(statement) ? [statementNeverReached(statement.span)] : [];
  });
}
