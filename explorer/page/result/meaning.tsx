import type { CheckResult } from "everystep";
import { truncate } from "../../../src/core/report/printable-text.js";
import type { Outcome } from "../../worker/check.js";
import { Prose } from "../widgets/prose.jsx";

/** About three lines on a phone. */
const MAX_LENGTH = 140;
/** The characters that fit beside and below the headline of a *holds* on a projector. */
const MAX_HOLDING = 110;

interface MeaningProps {
  readonly status: CheckResult["status"];
  readonly outcomes: readonly Outcome[];
  readonly shown: Outcome | undefined;
}

/** Quotes the claims that hold, or else a failing one. Of several, it takes the one whose trace is shown. */
export function Meaning({ status, outcomes, shown }: MeaningProps) {
  if (status === "holds") return <Holding outcomes={outcomes} />;
  const failing = outcomes.filter((each) => each.status === "fails");
  const outcome = failing.find((each) => each === shown) ?? failing[0];
  if (!outcome?.doc || outcome.weakness) return null;
  return <Quote label={`${failing.length > 1 ? outcome.name : "It"} claims`} sentence={sentenceOf(outcome)} />;
}

/** Quotes the first claim, and further ones while they fit. */
function Holding({ outcomes }: Pick<MeaningProps, "outcomes">) {
  const quotes = outcomes
    .filter(({ status, doc, isQualified }) => status === "holds" && doc && !isQualified)
    .map((outcome) => ({ label: outcome.name, sentence: sentenceOf(outcome) }));
  const lengthUpTo = (last: number): number =>
    quotes.slice(0, last + 1).reduce((sum, { label, sentence }) => sum + label.length + sentence.length, 0);
  const fitting = quotes.filter((_, at) => at === 0 || lengthUpTo(at) <= MAX_HOLDING);
  return fitting.map((quote) => <Quote key={quote.label} {...quote} />);
}

function Quote({ label, sentence }: { readonly label: string; readonly sentence: string }) {
  return (
    <span class="meaning">
      {label}: “<Prose text={sentence} />”{" "}
    </span>
  );
}

/** Returns the first sentence of a claim's comment. */
function sentenceOf({ doc = "" }: Outcome): string {
  // A full stop after one letter belongs to a name or an abbreviation.
  const [sentence = ""] = doc.replace(/\s+/g, " ").split(/(?<=[^\s.]{2}[.?!]) (?=\p{Lu})/u);
  return truncate(sentence, MAX_LENGTH);
}
