import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { pluralize } from "../../../src/core/report/phrases.js";
import type { FindResult } from "../../worker/queries.js";
import { messageOf, type Session } from "../session/session.js";
import { Prose } from "../widgets/prose.jsx";

/** Searches from the current state for a nearest state that satisfies a condition, and goes there. */
export function FindState({ session }: { readonly session: Session }) {
  const condition = useSignal("");
  const answer = useSignal("");
  const search = useSignal<AbortController | undefined>(undefined);

  // An answer is about one state.
  useEffect(
    () =>
      session.shown.subscribe(() => {
        search.peek()?.abort();
        answer.value = "";
      }),
    [session],
  );

  const find = async (event: Event): Promise<void> => {
    event.preventDefault();
    const { spec, position = 0 } = session.shown.value ?? {};
    const from = session.path.value[position];
    if (spec === undefined || from === undefined || condition.value.trim() === "") return;
    search.value?.abort();
    search.value = new AbortController();
    answer.value = "";
    const { signal } = search.value;
    const found = await session.workers.search
      .call("find", { spec, from, condition: condition.value }, { signal })
      .catch((error): FindResult => ({ kind: "invalid", message: messageOf(error) }));
    if (search.value?.signal === signal) search.value = undefined;
    if (signal.aborted) return;
    if (found.kind === "found" && found.steps.length > 0) await session.extend(found.steps);
    answer.value = answerText(found);
  };

  return (
    <div class="find-state">
      <h3>
        <label for="condition">Nearest state where</label>
      </h3>
      <form onSubmit={find}>
        <input
          id="condition"
          value={condition.value}
          placeholder="a condition"
          spellcheck={false}
          autocomplete="off"
          autocapitalize="off"
          onInput={({ currentTarget }) => (condition.value = currentTarget.value)}
        />
        <button type="submit">Go there</button>
      </form>
      <div class="answer" role="status">
        {search.value && (
          <>
            Searching …{" "}
            <button type="button" onClick={() => search.value?.abort()}>
              Cancel
            </button>
          </>
        )}
        <Prose text={answer.value} />
      </div>
    </div>
  );
}

function answerText(found: FindResult): string {
  switch (found.kind) {
    case "invalid":
      return found.message;
    case "unknown":
      return `Not found among the nearest ${pluralize(found.states, "state")}.`;
    case "nowhere": {
      const inside = found.outside > 0 ? " within the constraints" : "";
      const fault = found.fault === undefined ? "" : ` In some of them it has no value: ${found.fault.message}.`;
      return `It is never true in the ${pluralize(found.states, "state")} reachable from here${inside}.${fault}`;
    }
    case "found":
      return found.steps.length === 0
        ? "It is true here."
        : `It is true here, ${pluralize(found.steps.length, "step")} later.`;
  }
}
