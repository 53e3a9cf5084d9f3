import { formatWhen } from "../../src/check/report/loop-fairness.js";
import type { TableCell, TableRow } from "../../src/tools/prove/table/result.js";
import { BreakingStep } from "../induction/breaking-step.jsx";
import { Prose } from "../page/widgets/prose.jsx";
import { claimOf, describeKept, listFairness, sentenceOf } from "./argument-text.js";
import { constantsOf, type DetailProps, WalkButton } from "./violation.jsx";

interface ArgumentProps extends DetailProps {
  readonly row: TableRow;
  readonly column: number;
  readonly hasHint: boolean;
  onAddBlock(row: TableRow): void;
}

const TRY_LEAST = "If this rests on the first process in some order, name that order in a `least` line.";

/** The evidence for a cell of an argument, unless that is a violation of its claim. */
export function ArgumentDetail(props: ArgumentProps) {
  const { session, spec, table, row, column, hasHint } = props;
  const { refutation, draft } = row;
  const cell = row.cells[column] ?? { status: "working" };
  const counterexample = table.activity === undefined ? cell.counterexample : undefined;
  if (draft !== undefined)
    return (
      <>
        <p>
          A <code>progress</code> block says why the wait ends. Start from this one, and repair what breaks.{" "}
          <button type="button" onClick={() => props.onAddBlock(row)}>
            Add this block
          </button>
        </p>
        <code class="draft-block">{draft}</code>
      </>
    );
  const { firstState, flaw, advice } = cell;
  return (
    <>
      {counterexample ? (
        <BreakingStep
          {...{ session, spec, counterexample, firstState, hasHint }}
          constants={constantsOf(table, counterexample)}
          name="the line"
          line={{ flaw: flaw && sentenceOf(flaw), advice, isClaimFalse: Boolean(claimOf(table, row.line)?.violation) }}
        />
      ) : (
        <p>
          <Prose text={describeCell(cell, props)} />
        </p>
      )}
      {refutation?.trace && (
        <p>
          A run breaks this line {formatWhen(refutation.trace)}.{" "}
          {firstState !== "reachable" && refutation.flaw && (
            <Prose text={`${sentenceOf(refutation.flaw)} ${refutation.advice} `} />
          )}
          <WalkButton {...props} violation={refutation} />
        </p>
      )}
      {!counterexample && row.formula && <code>{row.formula}</code>}
    </>
  );
}

function describeCell({ status, reason, refusal }: TableCell, { table, row, column }: ArgumentProps): string {
  if (refusal) return [refusal.message, ...(refusal.hint ? [refusal.hint] : [])].map(sentenceOf).join(" ");
  if (status === "undecided") return `Undecided: ${reason}. ${row.line?.kind === "end" ? TRY_LEAST : ""}`;
  if (status !== "kept") return "This cell is not finished.";
  if (row.line === undefined) return ["The lines below prove this.", ...listFairness(row)].join(" ");
  const step = column === 0 ? undefined : table.columns[column]?.name;
  return describeKept(row.line, step, claimOf(table, row.line)?.kind === "deadlock");
}
