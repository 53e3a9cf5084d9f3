import type { ComponentChildren } from "preact";
import type { ProofTable } from "../../src/tools/prove/table/result.js";
import { chooseProof, toggled } from "./choices.js";
import { type CellKind, kindOfCell, type Place } from "./false-rows.js";
import "./calm-proof.css";

/* What the calm view of a proof has in place of the tools: the meaning of the signs, and the way to a failing cell. */

interface FootProps {
  readonly table: ProofTable | undefined;
  readonly failing: Place | undefined;
  readonly isFolded: boolean;
  readonly hasLegend: boolean;
  /** The rows that the user or the link has left out. */
  readonly without: readonly string[];
  readonly children: ComponentChildren;
  onSelect(place: Place | undefined): void;
}

const MEANINGS: readonly (readonly [CellKind, sign: string, meaning: string])[] = [
  ["kept", "✓", "An invariant is true initially. Under a step: it is true after the step, if all were true before."],
  ["unfounded", "✓", "This proves nothing, because it assumes a false row."],
  ["broken", "↛", "The step can break the row, from a state in which all invariants are true."],
  ["violated", "✗", "The row becomes false in a real run."],
  ["undecided", "?", "The solver gave no answer."],
];

/** True if a counterexample or a run explains the cell. */
export function hasEvidence(table: ProofTable | undefined, place: Place | undefined): boolean {
  const row = place && table?.rows[place.row];
  return Boolean(place && (row?.violation ?? row?.draft ?? row?.cells[place.column]?.counterexample));
}

export function CalmFoot({ table, failing, isFolded, hasLegend, without, children, onSelect }: FootProps) {
  const kinds = table?.rows.flatMap((row) => row.cells.map((_, column) => kindOfCell(table, row, column))) ?? [];
  const meanings = MEANINGS.filter(([kind]) => hasLegend && kinds.includes(kind));
  const leftOut = without.filter((name) => table?.leftOut?.includes(name));
  return (
    <div class="calm-foot">
      {meanings.map(([kind, sign, meaning]) => (
        <p key={kind}>
          <span class={`cell is-${kind}`}>{sign}</span> {meaning}
        </p>
      ))}
      {hasLegend && table?.status === "proved" && <p>Untick a row to see which steps need it.</p>}
      <div>
        {(isFolded || failing) && (
          <button type="button" onClick={() => onSelect(isFolded ? undefined : failing)}>
            {isFolded ? "Show the whole table" : "Show what goes wrong"}
          </button>
        )}
        {leftOut.map((name) => (
          <button key={name} type="button" onClick={() => chooseProof({ without: toggled(without, name) })}>
            Put {name} back
          </button>
        ))}
        {children}
      </div>
    </div>
  );
}
