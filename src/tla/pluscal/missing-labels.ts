/*
 * Finds the statements that need a label. The result decides which labels are added, so it is that of `pcal.trans`,
 * which forgets at a `with` what the same block has assigned. rules.ts finds the double assignments that remain.
 */
import { localsOf } from "./declarations.js";
import { missingLabelInWith, refuse } from "./errors.js";
import { isJump, type Program, type Statement } from "./tree.js";

interface Flow {
  readonly assigned: ReadonlySet<string>;
  /** True if the block has a label, or can end with a jump. */
  readonly endsStep: boolean;
}

/** Returns each statement with its reason, in the order in which added labels are numbered. */
export function findMissingLabels(program: Program): ReadonlyMap<Statement, string> {
  const needed = find(program, true);
  return needed.size === 0 ? needed : find(program, false);
}

function find({ procedures, threads }: Program, isExact: boolean): ReadonlyMap<Statement, string> {
  const locals = procedures.flatMap(localsOf).map(({ name }) => name);
  const finder = new Finder(locals, isExact);
  const routines = threads[0]?.kind === "main" ? [...procedures, ...threads] : [...threads, ...procedures];
  for (const { kind, name, body } of routines) {
    if (kind === "procedure") finder.lastProcedure = name;
    finder.visit(body, new Set(), false, `it is the first of the ${kind === "main" ? "algorithm" : kind}`);
  }
  return finder.missing;
}

class Finder {
  readonly missing = new Map<Statement, string>();
  lastProcedure = "";

  /**
   * @param locals the parameters and variables of all procedures
   * @param isExact if false, a `with` conflicts with what was assigned before its block, even across a label
   */
  constructor(
    readonly locals: readonly string[],
    readonly isExact: boolean,
  ) {}

  visit(block: readonly Statement[], before: ReadonlySet<string>, isInWith: boolean, firstReason?: string): Flow {
    let assigned = new Set(before);
    let pending = firstReason;
    let hasLabel = false;
    const startStep = (each: Statement, reason: string | undefined): void => {
      if (reason === undefined) return;
      if (isInWith) refuse(missingLabelInWith(each, reason));
      if (each.label === "" && !this.missing.has(each)) this.missing.set(each, reason);
      hasLabel = true;
      assigned = new Set();
    };
    for (const each of block) {
      const { kind, blocks, label } = each;
      startStep(each, label || (kind === "while" ? "every `while` starts a step" : pending));
      const start = kind !== "with" ? assigned : isInWith ? before : new Set<string>();
      const inner = blocks.map((branch) => this.visit(branch, start, isInWith || kind === "with"));
      pending = reasonAfter(each, inner);
      if (kind === "while") continue;
      const earlier = this.isExact && hasLabel ? assigned : before;
      if (blocks.length > 0) assigned = new Set(inner.flatMap((flow) => [...flow.assigned]));
      if (kind === "with" && !isInWith) startStep(each, reasonOfConflict([...earlier], assigned));
      const names = this.#assignedBy(each);
      startStep(each, reasonOfConflict(names, assigned));
      for (const name of names) assigned.add(name);
    }
    return { assigned, endsStep: hasLabel || pending !== undefined };
  }

  #assignedBy({ kind, name, assignments }: Statement): string[] {
    if (!/^(call|return)/.test(kind)) return assignments.map((each) => each.name);
    return ["stack", ...(/return/i.test(kind) || name === this.lastProcedure ? this.locals : [])];
  }
}

function reasonOfConflict(names: readonly string[], assigned: ReadonlySet<string>): string | undefined {
  const name = names.find((each) => assigned.has(each));
  return name === undefined ? undefined : `it assigns \`${name}\` a second time in one step`;
}

function reasonAfter(statement: Statement, inner: readonly Flow[]): string | undefined {
  const { kind } = statement;
  if (isJump(statement)) return `it follows a \`${kind.replace(/^call\B/, "").toLowerCase()}\``;
  if (kind === "while" || !inner.some(({ endsStep }) => endsStep)) return undefined;
  return `the \`${kind}\` before it contains a label, \`goto\`, \`call\` or \`return\``;
}
