import { useEffect, useRef } from "preact/hooks";
import { hasDetails, isOverview } from "../layout.js";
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
  const { position, view } = shown;
  return (
    <section class="state" aria-labelledby="state-title" ref={section}>
      {position === 0 && !isOverview.value && <InitialStates session={session} spec={shown.spec} />}
      <StateValues session={session} shown={shown} />
      <Why session={session} shown={shown} />
      {!isOverview.value && <ClaimValues claims={view.claims} />}
      {(hasDetails.value || session.expressions.value.length > 0) && <Expressions session={session} />}
      {hasDetails.value && <FindState session={session} />}
    </section>
  );
}
