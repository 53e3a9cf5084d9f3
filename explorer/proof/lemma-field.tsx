import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { Prose } from "../page/widgets/prose.jsx";
import type { Invariants } from "../worker/lemmas.js";
import type { LemmaDraft } from "./lemma-draft.js";

interface FieldProps extends Pick<Invariants, "examples" | "words"> {
  readonly draft: LemmaDraft;
  /** Further buttons. */
  readonly children: ComponentChildren;
}

const MAX_LINES = 6;
const MAX_COMPLETIONS = 8;

/** The field for a new lemma, or for the invariant that is being edited. */
export function LemmaField({ draft, examples, words, children }: FieldProps) {
  const field = useRef<HTMLTextAreaElement>(null);
  const [caret, setCaret] = useState(0);
  const [hasAllExamples, setHasAllExamples] = useState(false);
  const [typed, replaces, error] = [draft.typed.value, draft.replaces.value, draft.error.value];
  const prefix = /[\p{L}\p{N}_]*$/u.exec(typed.slice(0, caret))?.[0] ?? "";
  const isOpen = prefix.length > 1 && !words.includes(prefix);
  const completions = words.filter((word) => isOpen && word.startsWith(prefix)).slice(0, MAX_COMPLETIONS);
  const read = (from: HTMLTextAreaElement): void => {
    draft.type(from.value);
    setCaret(from.selectionStart);
  };
  const complete = (word: string): void => {
    if (field.current === null) return;
    field.current.setRangeText(word, caret - prefix.length, caret, "end");
    field.current.focus();
    read(field.current);
  };
  const press = (event: KeyboardEvent): void => {
    if (event.shiftKey || event.isComposing) return;
    if (event.key === "Enter") void draft.submit();
    else if (event.key === "Tab" && completions[0] !== undefined) complete(completions[0]);
    else if (event.key === "Escape" && replaces !== undefined) draft.start();
    else return;
    event.preventDefault();
  };
  useLayoutEffect(() => {
    if (replaces !== undefined) field.current?.focus();
  }, [replaces]);
  return (
    <>
      <div class="lemma-line">
        <label for="lemma">{replaces === undefined ? "Add a lemma" : `Edit ${replaces}`}</label>
        <textarea
          id="lemma"
          ref={field}
          rows={Math.min(MAX_LINES, typed.split("\n").length)}
          value={typed}
          placeholder="What else is always true?"
          spellcheck={false}
          autocapitalize="off"
          autocomplete="off"
          aria-invalid={error !== undefined}
          aria-describedby="lemma-help"
          onInput={({ currentTarget }) => read(currentTarget)}
          onKeyDown={press}
        />
        <button type="button" class="main" onClick={() => draft.submit()}>
          {replaces === undefined ? "Add" : "Save"}
        </button>
        {replaces === undefined ? (
          children
        ) : (
          <button type="button" onClick={() => draft.start()}>
            Discard
          </button>
        )}
      </div>
      <div id="lemma-help">
        {error !== undefined && (
          <p class="error" role="alert">
            <Prose text={error} />
          </p>
        )}
        {completions.length > 0 && error === undefined ? (
          <p class="completions">
            Tab completes:
            {completions.map((word) => (
              <button key={word} type="button" class="link" onClick={() => complete(word)}>
                {word}
              </button>
            ))}
          </p>
        ) : (
          <p>
            Syntax, not a hint: <code>{examples[0]}</code>{" "}
            {examples.length > 1 && (
              <button
                type="button"
                class="link"
                aria-expanded={hasAllExamples}
                onClick={() => setHasAllExamples(!hasAllExamples)}
              >
                {hasAllExamples ? "fewer forms" : "more forms"}
              </button>
            )}
            {draft.undoable.value && (
              <button type="button" class="link undo" onClick={() => draft.undo()}>
                Undo
              </button>
            )}
          </p>
        )}
        {examples.slice(1, hasAllExamples ? undefined : 1).map((example) => (
          <p key={example}>
            <code>{example}</code>
          </p>
        ))}
      </div>
    </>
  );
}
