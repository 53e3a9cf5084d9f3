import { useSignal, useSignalEffect } from "@preact/signals";
import { pluralize } from "../../src/report/phrases.js";
import type { Answer } from "../engine/asking.js";
import { Prose } from "./prose.jsx";
import { messageOf, type Session } from "./session.js";

/** Questions that need a search from the state that is shown. */
export function Questions({ session }: { readonly session: Session }) {
  const condition = useSignal("");
  const answer = useSignal<readonly string[]>([]);
  const search = useSignal<AbortController | undefined>(undefined);

  // An answer is about one state.
  useSignalEffect(() => {
    if (session.shown.value !== undefined) {
      search.peek()?.abort();
      answer.value = [];
    }
  });

  const ask = async (question: (signal: AbortSignal) => Promise<readonly string[]>): Promise<void> => {
    search.value?.abort();
    const controller = new AbortController();
    search.value = controller;
    const lines = await question(controller.signal).catch((error) => [messageOf(error)]);
    if (search.value !== controller) return;
    search.value = undefined;
    if (!controller.signal.aborted) answer.value = lines;
  };

  const find = (event: Event): void => {
    event.preventDefault();
    void ask(async (signal) => {
      const { spec } = session.shown.value ?? {};
      const from = session.path.value[session.shown.value?.position ?? 0];
      if (spec === undefined || from === undefined || condition.value.trim() === "") return [];
      const found = await session.thorough.call("find", { spec, from, condition: condition.value }, { signal });
      if (found.kind === "found" && found.steps.length > 0) await session.extend(found.steps);
      return [answerText(found)];
    });
  };

  const prospects = (): Promise<void> =>
    ask(async (signal) => {
      const shown = session.shown.value;
      if (shown === undefined) return [];
      const path = session.path.value.slice(0, shown.position + 1);
      return session.thorough.call("prospects", { spec: shown.spec, path }, { signal });
    });

  return (
    <div class="questions">
      <h3>Questions</h3>
      <form onSubmit={find}>
        <label>
          Nearest state where{" "}
          <input
            value={condition.value}
            placeholder="a condition"
            spellcheck={false}
            autocomplete="off"
            onInput={({ currentTarget }) => (condition.value = currentTarget.value)}
          />
        </label>
        <button type="submit">Go there</button>
      </form>
      <button type="button" onClick={prospects}>
        Can a failure still be avoided?
      </button>
      <div class="answer" role="status">
        {search.value && (
          <>
            Searching …{" "}
            <button type="button" onClick={() => search.value?.abort()}>
              Cancel
            </button>
          </>
        )}
        {answer.value.map((line) => (
          <p key={line}>
            <Prose text={line} />
          </p>
        ))}
      </div>
    </div>
  );
}

function answerText(found: Answer): string {
  switch (found.kind) {
    case "invalid":
      return found.message;
    case "unknown":
      return `Not found among the nearest ${pluralize(found.states, "state")}.`;
    case "nowhere": {
      const inside = found.outside > 0 ? " within the constraints" : "";
      const fault = found.fault === undefined ? "" : ` In some of them it has no value: ${found.fault.message}.`;
      return `No state that can be reached from here${inside} satisfies it: ${pluralize(found.states, "state")} visited.${fault}`;
    }
    case "found":
      return found.steps.length === 0
        ? "It is true here."
        : `It is true here, ${pluralize(found.steps.length, "step")} later.`;
  }
}
