import { truncate } from "../../../src/report/printable-text.js";
import type { Outcome } from "../../worker/check.js";
import { Prose } from "../widgets/prose.jsx";

/** About three lines on a phone. */
const MAX_LENGTH = 140;

interface MeaningProps {
  readonly outcomes: readonly Outcome[];
  readonly shown: Outcome | undefined;
}

/** Quotes the first sentence of a failing claim's comment. Of several claims, it takes the one whose trace is shown. */
export function Meaning({ outcomes, shown }: MeaningProps) {
  const failing = outcomes.filter(({ status }) => status === "fails");
  const outcome = failing.find((each) => each === shown) ?? failing[0];
  if (!outcome?.doc || outcome.weakness) return null;
  // A full stop after one letter belongs to a name or an abbreviation.
  const [sentence = ""] = outcome.doc.replace(/\s+/g, " ").split(/(?<=[^\s.]{2}[.?!]) (?=\p{Lu})/u);
  return (
    <span class="meaning">
      {failing.length > 1 ? outcome.name : "It"} claims: “<Prose text={truncate(sentence, MAX_LENGTH)} />”{" "}
    </span>
  );
}
