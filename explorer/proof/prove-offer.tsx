import { TABS } from "../page/layout.js";
import { labOf } from "../page/session/lab.js";
import type { Session } from "../page/session/session.js";
import { configOf, isTla, textOf } from "../spec-texts.js";
import { openProof } from "./choices.js";

/** Leads from a check that holds to the proof of its claims. */
export function ProveOffer({ session }: { readonly session: Session }) {
  const run = session.run.value;
  if (run.kind !== "done" || run.report.errors !== undefined || run.report.status !== "holds") return null;
  const { spec } = run;
  const hasClaim = isTla(spec)
    ? /^\s*INVARIANT/m.test(textOf(spec, configOf(spec)))
    : /^\s*((\w+ )?invariant |progress \S+ \{)/m.test(spec.text);
  if (!hasClaim || !TABS.includes("Proof") || labOf(spec) !== undefined) return null;
  return (
    <p>
      <button type="button" class="link" onClick={() => openProof()}>
        Why is it true? Prove it
      </button>
    </p>
  );
}
