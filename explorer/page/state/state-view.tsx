import { useEffect, useRef } from "preact/hooks";
import { ShownWeakness } from "../../induction/check-result.jsx";
import { weaknessOf } from "../../induction/weakness.js";
import { activeTab, hasDetails, isOverview, isTabVisible } from "../layout.js";
import type { Session } from "../session/session.js";
import { ClaimValues } from "./claim-values.jsx";
import { Expressions } from "./expressions.jsx";
import { FindState } from "./find-state.jsx";
import { InitialStates } from "./initial-states.jsx";
import { StateValues } from "./state-values.jsx";
import { Why } from "./why.jsx";

/** The state that is shown, and where to go from it. */
export function StateView({ session }: { readonly session: Session }) {
  const shown = session.shown.value;
  const section = useRef<HTMLElement>(null);
  // Another trace is read from its top.
  useEffect(() => {
    if (shown?.outcome !== undefined) section.current?.parentElement?.scrollTo(0, 0);
  }, [shown?.outcome]);
  if (shown === undefined) return <section class="state empty" aria-label="State" />;
  const { position, view, outcome } = shown;
  const weakness = weaknessOf(session);
  const hasStep = outcome?.weakness !== undefined && !(isTabVisible.value && activeTab.value === "Space-time");
  const isPlain = !hasStep || hasDetails.value;
  // A claim that holds can be false in an unreachable state.
  const claims = view.claims.filter(({ name }) => !outcome?.weakness || name === weakness?.name);
  return (
    <section class="state" aria-labelledby="state-title" ref={section}>
      {hasStep && <ShownWeakness session={session} />}
      {isPlain && position === 0 && !isOverview.value && <InitialStates session={session} spec={shown.spec} />}
      {isPlain && <StateValues session={session} shown={shown} />}
      {!weakness && <Why session={session} shown={shown} />}
      {isPlain && !isOverview.value && <ClaimValues claims={claims} />}
      {(hasDetails.value || session.expressions.value.length > 0) && <Expressions session={session} />}
      {hasDetails.value && <FindState session={session} />}
    </section>
  );
}
