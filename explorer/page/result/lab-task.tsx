import { taskOf } from "../session/lab.js";
import type { Session } from "../session/session.js";
import { Prose } from "../widgets/prose.jsx";
import "./lab.css";

/** The task of a lab, and the constants of the run that is shown. A student cannot change them. */
export function LabTask({ session }: { readonly session: Session }) {
  const { lab } = session.spec.value;
  if (lab === undefined) return null;
  const { constants } = session.shownHint.value?.settings ?? session.settings.value;
  const [title = "", ...sentences] = taskOf(lab).split(/(?<=[.?!]) /);
  return (
    <section class="lab-task" aria-label="Task">
      <p>
        <strong>
          <Prose text={title} />
        </strong>{" "}
        <Prose text={sentences.join(" ")} />
      </p>
      {constants.length > 0 && (
        <p class="given">In this model: {constants.map(({ name, value }) => `${name} = ${value}`).join(", ")}</p>
      )}
    </section>
  );
}
