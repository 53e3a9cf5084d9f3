import { cached } from "../../base/cached.js";
import { closureOf } from "../../base/closure.js";
import type { Diagnostic } from "../../base/diagnostic.js";
import { labelNeverReached, statementNeverReached } from "../errors/warnings.js";
import type { Control, Routine } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { isJump } from "../syntax/statement-kinds.js";
import { binderExpressions, blocksOf, statementExpressions, statementsIn } from "../syntax/visit.js";
import { hasSteps } from "./paths.js";

/** The callbacks of a data-flow analysis over the steps of a process; `S` is the state of the analysis. */
interface FlowAnalysis<S> {
  /** Returns the state at the start of the step from a label. */
  readonly start: (label: string) => S;
  /**
   * Returns the state after a statement whose expressions `parts` are evaluated. Nested blocks are followed separately.
   */
  readonly transfer: (state: S, statement: ast.Statement, parts: readonly ast.Expr[]) => S;
  /** Called at the end of the step, when it reaches `label`. */
  readonly arrive: (state: S, label: string) => void;
  /** Returns a key that is equal for equal states. */
  readonly key: (state: S) => string;
}

type States<S> = ReadonlyMap<string, S>;
type Iteration<S> = Readonly<Record<"from" | "ends" | "breaks", States<S>>>;

/**
 * Follows the control flow of a process through every branch of every step. Every condition is assumed to be either
 * true or false. Of more than a hundred different states at one point, the rest is dropped. A call counts as a
 * label, because the code that runs in a step of another body is private.
 */
function followSteps<S>({ body }: Routine["declaration"], control: Control, analysis: FlowAnalysis<S>): void {
  const solver = new FlowSolver(analysis, control);
  solver.arrive(solver.followBlock(body, solver.collect([analysis.start(ENTRY)])), "done");
}

const MAX_STATES = 100;

/** Stands for the label at which a crash starts. */
const CRASH = "on crash";

/** Stands for a label before the first statement. */
const ENTRY = "on entry";

class FlowSolver<S> {
  /** The states at the jumps of the innermost loop. */
  #jumps: Record<"break" | "continue", States<S>[]> = { break: [], continue: [] };

  constructor(
    readonly analysis: FlowAnalysis<S>,
    readonly control: Control,
  ) {}

  arrive(from: States<S>, label: string): void {
    for (const state of from.values()) this.analysis.arrive(state, label);
  }

  /** `from`: the states at the start of the block. Returns those at its end. */
  followBlock(block: ast.Block, from: States<S>): States<S> {
    let here = from;
    block.statements.forEach((statement, index) => {
      here = this.followStatement(statement, here, block.statements[index - 1]);
    });
    return here;
  }

  followStatement(s: ast.Statement, from: States<S>, before: ast.Statement | undefined): States<S> {
    const call = this.control.calls.get(s);
    if (call !== undefined) {
      const label = `call at ${s.span.start}`;
      this.arrive(this.transfer(from, s, call.use.arguments), label);
      return this.collect(s.kind === "return" ? [] : [this.analysis.start(label)]);
    }
    switch (s.kind) {
      case "break":
      case "continue":
        this.#jumps[s.kind].push(this.transfer(from, s, []));
        return new Map();
      case "return":
        this.arrive(this.transfer(from, s, statementExpressions(s)), "done");
        return new Map();
      case "label":
        this.arrive(from, s.name.text);
        return this.collect([this.analysis.start(s.name.text)]);
      case "goto":
        this.arrive(this.transfer(from, s, []), s.label.text);
        return new Map();
      case "if": {
        let here = from;
        const ends = s.branches.map((branch) => {
          here = this.transfer(here, s, [branch.condition]);
          return this.followBlock(branch.body, here);
        });
        return this.union([...ends, s.else === undefined ? here : this.followBlock(s.else, here)]);
      }
      case "either": {
        const here = this.transfer(from, s, []);
        return this.union(s.branches.map((branch) => this.followBlock(branch, here)));
      }
      case "crash":
        this.followBlock(s.body, this.transfer(this.collect([this.analysis.start(CRASH)]), s, []));
        return from;
      case "match": {
        const here = this.transfer(from, s, [s.subject]);
        return this.union(s.arms.map((arm) => this.followBlock(arm.body, here)));
      }
      case "pick":
      case "for": {
        const here = this.transfer(from, s, s.binders.flatMap(binderExpressions));
        if (s.kind === "pick") return this.followBlock(s.body, here);
        const first = this.followIteration(s.body, here);
        const later = hasSteps(s, this.control) ? this.followAgain(s.body, first.ends, first) : first;
        return this.union([here, later.ends, first.breaks, later.breaks]);
      }
      case "while":
        return this.followLoop(s, from, before);
      case "macro":
        return this.transfer(from, s, s.arguments);
      case "assign":
      case "when":
      case "assert":
      case "let":
      case "var":
      case "send":
      case "receive":
      case "skip":
        return this.transfer(from, s, statementExpressions(s));
    }
  }

  followLoop(s: ast.StatementNode<"while">, from: States<S>, before: ast.Statement | undefined): States<S> {
    const tested = this.transfer(from, s, [s.condition]);
    const first = this.followIteration(s.body, tested);
    if (before?.kind === "label") {
      this.arrive(first.ends, before.name.text);
      return this.union([tested, first.breaks]);
    }
    const repeated = this.union([tested, this.transfer(first.ends, s, [s.condition])]);
    const later = this.followAgain(s.body, repeated, first);
    return this.union([repeated, this.transfer(later.ends, s, [s.condition]), later.breaks]);
  }

  /** Follows a later iteration, unless it starts as the first did. Nested loops would take exponential time. */
  followAgain(body: ast.Block, from: States<S>, first: Iteration<S>): Iteration<S> {
    return [...from.keys()].every((key) => first.from.has(key)) ? first : this.followIteration(body, from);
  }

  followIteration(body: ast.Block, from: States<S>): Iteration<S> {
    const outer = this.#jumps;
    this.#jumps = { break: [], continue: [] };
    const end = this.followBlock(body, from);
    const jumps = this.#jumps;
    this.#jumps = outer;
    return { from, ends: this.union([end, ...jumps.continue]), breaks: this.union(jumps.break) };
  }

  transfer(from: States<S>, s: ast.Statement, parts: readonly ast.Expr[]): States<S> {
    return this.collect([...from.values()].map((state) => this.analysis.transfer(state, s, parts)));
  }

  union(all: readonly States<S>[]): States<S> {
    return this.collect(all.flatMap((states) => [...states.values()]));
  }

  collect(states: readonly S[]): States<S> {
    const found = new Map<string, S>();
    for (const state of states) if (found.size < MAX_STATES) found.set(this.analysis.key(state), state);
    return found;
  }
}

/** The control flow of a process, by the label at which each step starts. */
export interface ControlFlow {
  /** The labels at which a step from a label may end. `done` is no key. */
  readonly next: ReadonlyMap<string, ReadonlySet<string>>;
  /** The statements that a step from a label may run. */
  readonly statements: ReadonlyMap<string, ReadonlySet<ast.Statement>>;
}

export function controlFlowOf(process: Routine["declaration"], control: Control): ControlFlow {
  const next = new Map<string, Set<string>>();
  const statements = new Map<string, Set<ast.Statement>>();
  followSteps<string>(process, control, {
    start: (label) => label,
    transfer: (label, statement) => {
      cached(statements, label, () => new Set()).add(statement);
      return label;
    },
    arrive: (label, end) => cached(next, label, () => new Set()).add(end),
    key: (label) => label,
  });
  return { next, statements };
}

function reachableLabels(flow: ControlFlow): ReadonlySet<string> {
  return closureOf([ENTRY, CRASH], (label) => flow.next.get(label));
}

export function findUnreachable(process: Routine["declaration"], control: Control): readonly Diagnostic[] {
  const flow = controlFlowOf(process, control);
  const labels = reachableLabels(flow);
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
