import { batch, computed, signal } from "@preact/signals";
import { messageOf, type Session } from "../page/session/session.js";
import type { Invariants } from "../worker/lemmas.js";
import { chooseProof, proofChoices } from "./choices.js";

/** The text of the lemma field, and the edits that the proof tab makes in the spec. */
export class LemmaDraft {
  readonly typed = signal("");
  /** The invariant that is being edited. */
  readonly replaces = signal<string | undefined>(undefined);
  readonly error = signal<string | undefined>(undefined);
  readonly #edits = signal<readonly { readonly before: string; readonly after: string }[]>([]);
  /** The last edit, unless the text has changed since. */
  readonly undoable = computed(() => {
    const last = this.#edits.value.at(-1);
    return last?.after === this.session.spec.value.text ? last : undefined;
  });

  /** The text when the tab first showed this spec. */
  readonly #firstText: string;

  constructor(private readonly session: Session) {
    this.#firstText = session.spec.peek().text;
  }

  /** Returns the invariants that the user has added or changed. The others are claims of the algorithm. */
  lemmasAmong(written: Invariants["written"]): readonly string[] {
    const original = this.session.edits.origin.value?.original.text ?? "";
    const states = (text: string, formula: string) => text.replaceAll("\r", "").includes(formula.replaceAll("\r", ""));
    // A pasted spec has no original with its claims.
    const given = [original, this.#firstText].find((text) =>
      written.some(({ name }) => text.includes(`invariant ${name}:`)),
    );
    const typed = proofChoices.value?.lemmas ?? [];
    return written
      .filter(
        ({ name, formula, isAnswer }) =>
          isAnswer || typed.includes(name) || name.startsWith("Lemma") || (given && !states(given, formula)),
      )
      .map(({ name }) => name);
  }

  start(replaces?: string, formula = ""): void {
    this.replaces.value = replaces;
    this.type(formula);
  }

  type(text: string): void {
    this.typed.value = text;
    this.error.value = undefined;
  }

  async submit(): Promise<void> {
    const typed = this.typed.peek();
    if (typed.trim() === "") this.error.value = "Type a formula first.";
    else if ((await this.apply([typed], this.replaces.peek())) && typed === this.typed.peek()) this.start();
  }

  /** Adds formulas, or replaces an invariant. Undefined removes it. Returns false, and changes nothing, on an error. */
  async apply(formulas: readonly (string | undefined)[], replaces?: string): Promise<boolean> {
    const { session } = this;
    const spec = session.spec.peek();
    const lemmas = new Set(proofChoices.peek()?.lemmas);
    const without = new Set(proofChoices.peek()?.without);
    let { text } = spec;
    for (const typed of formulas) {
      const edited = await session.workers.service
        .call("editLemma", { spec: { ...spec, text }, typed, replaces })
        .catch((error) => ({ error: messageOf(error) }));
      if ("error" in edited) {
        this.error.value = edited.error;
        return false;
      }
      text = edited.text;
      without.delete(edited.name);
      if (replaces === undefined || lemmas.has(replaces)) lemmas.add(edited.name);
    }
    if (spec !== session.spec.peek()) return false;
    batch(() => {
      this.#edits.value = [...this.#edits.peek(), { before: spec.text, after: text }];
      chooseProof({ lemmas: [...lemmas], without: [...without] });
      session.edit(spec.file, text);
    });
    return true;
  }

  undo(): void {
    const last = this.undoable.peek();
    if (last === undefined) return;
    this.#edits.value = this.#edits.peek().slice(0, -1);
    this.session.edit(this.session.spec.peek().file, last.before);
  }
}
