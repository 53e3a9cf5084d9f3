import { present } from "../../../core/base/present.js";
import { isOverlapping } from "../../../core/base/source.js";
import type { Model } from "../../../core/language/model.js";
import { NO_DEADLOCK } from "../../../core/language/syntax/progress.js";
import { grantProgress } from "../check/grant-proved.js";
import { draftOf } from "../progress/draft.js";
import { type Argument, argumentOf, blockOf, DEADLOCK } from "../progress/rule/rule.js";
import { confirmDeadlock } from "../progress/search/deadlock.js";
import { LassoSearch } from "../progress/search/lasso-search.js";
import { arguedClaims } from "../progress/select.js";
import type { LineProof, ProofVerdict } from "../result.js";
import { type TableTask, undecided } from "./cells.js";
import type { TableCell, TableLine, TableOptions, TableRow } from "./result.js";
import { type RowHead, writtenRow } from "./rows.js";

/** The work of each search for a fair trace. */
const LASSO_SECONDS = 0.4;

/** Lists the properties and `deadlock`: those that get rows, and the others. */
export function chooseArguments(model: Model, { claims, also = [], without = [] }: TableOptions) {
  const possible = arguedClaims(model, [...model.claims.map(({ name }) => name), DEADLOCK]);
  const wanted = [...(claims ?? arguedClaims(model)), ...also].filter((name) => !without.includes(name));
  return {
    argued: possible.filter((name) => wanted.includes(name)),
    untried: possible.filter((name) => !wanted.includes(name)).map((name) => headOf(name, model)),
  };
}

function headOf(name: string, model: Model): RowHead {
  const claim = model.claims.findIndex((each) => each.name === name);
  if (claim >= 0) return { ...writtenRow(claim, model), kind: "property" };
  const isExpectedToFail = model.chosen?.expectations.some(({ kind }) => kind === "deadlock");
  return { kind: "deadlock", name, title: NO_DEADLOCK, formula: "", span: undefined, isExpectedToFail };
}

/** The part of a table that is about one property, or about deadlock. */
export class TableArgument {
  /** One for each premise, with its name. */
  readonly premises: readonly RowHead[];
  /** A fair trace that violates the property, or a deadlock. */
  violation: ProofVerdict | undefined;
  readonly #argument: Argument;
  readonly #head: RowHead;
  #proof: ProofVerdict | undefined;

  constructor(
    private readonly model: Model,
    readonly name: string,
  ) {
    this.#argument = argumentOf(model, name);
    this.#head = headOf(name, model);
    this.premises = this.#argument.premises.map((premise) => this.#lineHead(premise.name, premise));
  }

  get isProved(): boolean {
    return this.#proof !== undefined;
  }

  /** Why there is nothing to check, as a clause. */
  get obstacle(): string | undefined {
    if (this.premises.length > 0) return undefined;
    return this.#argument.refusal?.message ?? `\`${this.name}\` has no \`progress\` block`;
  }

  /** `verdict` is about the claims with these names, and about the absence of errors. */
  conclude(names: readonly string[], verdict: ProofVerdict): void {
    this.#proof = grantProgress(this.#argument, (name) => (names.includes(name) ? verdict : undefined), verdict);
  }

  /** Searches for a violation at some sizes, and behind the runs that refute a line. */
  async refute(task: TableTask, sizes: readonly TableCell["at"][], runs: readonly ProofVerdict[]): Promise<void> {
    if (this.#head.kind === "deadlock") {
      for (const run of runs) this.violation ??= confirmDeadlock(run, task);
      return;
    }
    const search = new LassoSearch(task, this.name);
    for (const size of sizes) this.violation ??= await search.at(size, task.deadline.renewed(LASSO_SECONDS));
    for (const run of runs) this.violation ??= search.after(run, task.deadline.renewed(LASSO_SECONDS));
  }

  /** Returns the row of the claim, and those of its lines. `checked` has the rows of the premises. */
  rows(checked: readonly TableRow[], isWorking: boolean): readonly TableRow[] {
    const { model, name, violation } = this;
    const { refusal, fairness } = this.#argument;
    const ofKind = (...kinds: TableLine["kind"][]) =>
      checked.filter(({ line }) => line?.claim === name && kinds.includes(line.kind));
    const ofSteps = ofKind("decreases", "helpful");
    const written = (blockOf(name, model)?.lines ?? []).map((line, at): TableRow => {
      const head = this.#lineHead(`${name}.line${at}`, line);
      if (line.kind === "least") return { ...head, cells: [{ status: "kept" }] };
      if (refusal === undefined) return present(ofSteps.shift());
      const isRefused = refusal.span !== undefined && isOverlapping(refusal.span, line.span);
      return { ...head, cells: [{ ...undecided(refusal.message), ...(isRefused && { refusal }) }] };
    });
    const claim: TableRow = {
      ...this.#head,
      cells: [this.#cell(isWorking)],
      violation,
      ...(this.isProved && { fairness }),
      ...(this.obstacle && !refusal && !violation && { draft: draftOf(model, name) }),
    };
    return [claim, ...ofKind("start", "wait"), ...written, ...ofKind("fairness", "end")];
  }

  #cell(isWorking: boolean): TableCell {
    if (this.violation) return { status: "broken" };
    if (isWorking) return { status: "working" };
    if (this.isProved) return { status: "kept" };
    return { ...undecided(this.obstacle ?? "it needs a proof of all other rows"), refusal: this.#argument.refusal };
  }

  #lineHead(name: string, { kind, text, span }: Pick<TableLine, "kind"> & Pick<LineProof, "text" | "span">): RowHead {
    const title = `${this.#head.title ?? this.name}, ${text}`;
    return { kind: "line", name, title, formula: text, span, line: { claim: this.name, kind } };
  }
}
