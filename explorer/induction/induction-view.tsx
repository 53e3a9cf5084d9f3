import { useState } from "preact/hooks";
import type { Session } from "../page/session/session.js";
import type { SpecInput } from "../types.js";
import type { Weakness } from "../worker/check.js";
import { BreakingStep } from "./breaking-step.jsx";
import { StateSets } from "./state-sets.jsx";

interface ViewProps {
  readonly session: Session;
  readonly spec: SpecInput;
  readonly weakness: Weakness;
}

/** Explains why a check found an invariant not inductive. The picture can take other invariants as lemmas. */
export function InductionView({ session, spec, weakness }: ViewProps) {
  const { name, counterexample, others } = weakness;
  const [chosen, setChosen] = useState<readonly string[]>([]);
  const lemmas = others.filter((each) => chosen.includes(each));
  const toggle = (lemma: string): void =>
    setChosen(lemmas.includes(lemma) ? lemmas.filter((each) => each !== lemma) : [...lemmas, lemma]);
  return (
    <div class="induction-view">
      <BreakingStep session={session} spec={spec} {...weakness} />
      <StateSets session={session} spec={spec} claims={[name, ...lemmas]} step={counterexample.trace}>
        {others.length > 0 && (
          <p class="joined">
            Draw {name} together with:
            {others.map((each) => (
              <label key={each}>
                <input type="checkbox" checked={lemmas.includes(each)} onChange={() => toggle(each)} /> {each}
              </label>
            ))}
          </p>
        )}
      </StateSets>
    </div>
  );
}
