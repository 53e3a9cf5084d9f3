import { present } from "../../core/base/present.js";
import { isSame } from "../../core/contracts/datum.js";
import { writtenName } from "../../core/contracts/outline.js";
import type * as ast from "../../core/language/syntax/ast.js";
import { crashIn, withoutCrash } from "../../core/model/crashes.js";
import type { Binding, Block, Expr, Label, Pattern, Statement } from "../../core/model/ir.js";
import type { Program } from "../../core/model/program/program.js";
import { bindingsOf, blocksOf, hasPart } from "../../core/model/visit.js";
import { type Actor, type Given, isOfType, mayHaveArguments } from "./actors.js";

/*
 * Each label, branch and choice of a line may exist, although no step has them all. So this looks for one path through
 * the text that has them. It evaluates no condition: a guard that is always false is what `refused` may be about.
 */

/** Returns why no step has the form of the line; undefined if one may. */
export function findMissingForm(
  line: ast.RunStep,
  isCrash: boolean,
  actor: Actor,
  { choices }: Given,
  program: Program,
): string | undefined {
  const { name, labels, body } = actor;
  const isNamed = (label: Label, written: ast.Name | undefined): boolean =>
    written === undefined || [label.name, writtenName(label)].includes(written.text);
  const starts = labels.filter((label) => isNamed(label, line.from));
  const bodies = body ? [body] : starts.map((label) => (isCrash ? crashIn : withoutCrash)(label.body));
  const isLoss = bodies.length === 0;
  if (isLoss) return undefined;
  const branches = line.branches.map(({ text }) => text).filter((text) => !(isCrash && text === "crash"));
  const paths = new Paths(branches, choices, program);
  const ends = bodies.flatMap((each) => paths.endsOf(each)).filter(({ label }) => body || label !== undefined);
  const what = `${isCrash ? "crash" : "step"} of \`${name}\`${line.from ? ` at \`${line.from.text}\`` : ""}`;
  const hasTarget = ({ label, isPause }: End): boolean => {
    if (line.isUnfinished) return isPause;
    return line.to === undefined || (!isPause && label !== undefined && isNamed(present(labels[label]), line.to));
  };
  const fitting = ends.filter(hasTarget);
  if (fitting.some(paths.isComplete)) return undefined;
  const crashes = isCrash ? [] : starts.flatMap((label) => paths.endsOf(crashIn(label.body)));
  const isOfCrash = crashes.some((end) => end.label !== undefined && hasTarget(end) && paths.isComplete(end));
  const hint = isOfCrash ? `: for a crash, write \`(${["crash", ...branches].join(", ")})\`` : "";
  if (fitting.length > 0) return `no ${what} has these labels, branches and choices together${hint}`;
  if (line.isUnfinished) return `no ${what} is split into accesses by \`memory\``;
  return line.to === undefined ? `there is no ${what}` : `no ${what} goes to \`${line.to.text}\`${hint}`;
}

/** Has a bit for each branch and choice of the line that a path has met, and `PAUSE`. */
type Found = bigint;

/** The path is about to end a part of a split step. */
const PAUSE = 1n;

interface End {
  /** Undefined in an action. */
  readonly label: number | undefined;
  readonly isPause: boolean;
  readonly found: Found;
}

class Paths {
  readonly #all: Found;
  #ends: End[] = [];

  constructor(
    readonly branches: readonly string[],
    readonly choices: Given["choices"],
    readonly program: Program,
  ) {
    this.#all = (2n << BigInt(branches.length + choices.length)) - 2n;
  }

  readonly isComplete = ({ found }: End): boolean => found === this.#all;

  endsOf(body: Block): readonly End[] {
    this.#ends = [];
    const open = this.#through(body, [0n]);
    return [...this.#ends, ...open.map((found) => ({ label: undefined, isPause: false, found }))];
  }

  /** Returns what the paths have found that run to the end of the block. */
  #through(block: Block, start: readonly Found[]): readonly Found[] {
    return block.reduce((paths, statement) => withoutSubsets(this.#after(statement, paths)), start);
  }

  #after(statement: Statement, paths: readonly Found[]): readonly Found[] {
    switch (statement.kind) {
      case "goto":
        for (const found of paths)
          this.#ends.push({ label: statement.label, isPause: (found & PAUSE) !== 0n, found: found & ~PAUSE });
        return [];
      case "let":
        if (statement.milestone === "pause" || statement.milestone === "retry") return adding(paths, [PAUSE]);
        return statement.isParameter && !statement.isRecalled ? paths : this.#bind(paths, statement.pattern);
      case "receive":
        return this.#bind(paths, statement.pattern);
      case "pick": {
        let bound = paths;
        for (const { patterns, set } of statement.binders)
          for (const pattern of patterns) bound = this.#bind(bound, pattern, set);
        return this.#through(statement.body, bound);
      }
      case "for": {
        // Each further iteration that matters finds one more bit.
        let after = paths;
        for (let left = this.branches.length + this.choices.length; left >= 0; left--)
          after = withoutSubsets([...after, ...this.#through(statement.body, after)]);
        return after;
      }
      case "either":
        return statement.branches.flatMap((branch, at) => {
          const taken = bitsOf(this.branches, (name) => name === statement.names?.[at]?.name) << 1n;
          return this.#through(branch, adding(paths, [taken]));
        });
      case "if":
      case "match":
        return blocksOf(statement).flatMap((arm) => this.#through(arm, paths));
      case "assign":
      case "when":
      case "assert":
      case "send":
        return paths;
    }
  }

  /** A name has one value at a time, so it meets `j = 1` or `j = 2`, but not both. */
  #bind(paths: readonly Found[], pattern: Pattern, set?: Expr): readonly Found[] {
    const { choices, branches } = this;
    return bindingsOf(pattern).reduce((before, binding) => {
      const met = choices
        .filter((choice) => choice.name === binding.name && this.#mayBe(binding, choice.value, pattern, set))
        .map((choice) => bitsOf(choices, (other) => isSame(other, choice)) << BigInt(branches.length + 1));
      return adding(before, [0n, ...met]);
    }, paths);
  }

  #mayBe({ type }: Binding, value: Given["lost"], pattern: Pattern, set: Expr | undefined): boolean {
    if (value === undefined) return true;
    if (!isOfType(value, type)) return false;
    // A set with a name in it can stand for a guard.
    const isName = ({ kind }: Expr): boolean => kind === "binding" || kind === "constant" || kind === "call";
    if (pattern.kind !== "binding" || set?.kind !== "set" || hasPart(set, [], isName)) return true;
    return mayHaveArguments([{ patterns: [pattern], set }], [value], this.program);
  }
}

function bitsOf<T>(items: readonly T[], isSet: (item: T) => boolean): Found {
  return items.reduce((bits, item, at) => (isSet(item) ? bits | (1n << BigInt(at)) : bits), 0n);
}

function adding(paths: readonly Found[], alternatives: readonly Found[]): readonly Found[] {
  return paths.flatMap((found) => alternatives.map((bits) => found | bits));
}

/** A path that has found more can stand for another one. A pause is followed by its `goto`, so no path passes it. */
function withoutSubsets(paths: readonly Found[]): readonly Found[] {
  const distinct = [...new Set(paths)];
  return distinct.filter((one) => !distinct.some((other) => other !== one && (one & other) === one));
}
