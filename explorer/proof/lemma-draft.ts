import { batch, computed, signal } from "@preact/signals";
import { messageOf, type Session } from "../page/session/session.js";
import { changedFiles, textOf, withTextsOf } from "../spec-texts.js";
import type { SpecInput } from "../types.js";
import { chooseProof, proofChoices } from "./choices.js";

/** The text of the lemma field, and the edits that the proof tab makes in the spec. */
export class LemmaDraft {
  readonly typed = signal("");
  /** The invariant that is being edited. */
  readonly replaces = signal<string | undefined>(undefined);
  readonly error = signal<string | undefined>(undefined);
  readonly #edits = signal<readonly { readonly before: SpecInput; readonly after: SpecInput }[]>([]);
  /** The last edit, unless the text has changed since. */
  readonly undoable = computed(() => {
    const last = this.#edits.value.at(-1);
    return last && changedFiles(last.after, this.session.spec.value).length === 0 ? last : undefined;
  });

  constructor(private readonly session: Session) {}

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
    const without = new Set(proofChoices.peek()?.without);
    let after = spec;
    for (const typed of formulas) {
      const edited = await session.workers.service
        .call("editLemma", { spec: after, typed, replaces })
        .catch((error) => ({ error: messageOf(error) }));
      if ("error" in edited) {
        this.error.value = edited.error;
        return false;
      }
      after = withTextsOf(spec, { ...spec, ...edited });
      without.delete(edited.name);
    }
    if (spec !== session.spec.peek()) return false;
    batch(() => {
      this.#edits.value = [...this.#edits.peek(), { before: spec, after }];
      chooseProof({ without: [...without] });
      this.#write(after);
    });
    return true;
  }

  /** Writes a `progress` block below its property. */
  async addBlock(property: string, block: string): Promise<void> {
    const before = this.session.spec.peek();
    const text = await this.session.workers.service
      .call("withBlock", { text: before.text, property, block })
      .catch(this.session.reportError);
    if (!text || before !== this.session.spec.peek()) return;
    const after = { ...before, text };
    this.#edits.value = [...this.#edits.peek(), { before, after }];
    this.#write(after);
  }

  undo(): void {
    const last = this.undoable.peek();
    if (last === undefined) return;
    this.#edits.value = this.#edits.peek().slice(0, -1);
    this.#write(last.before);
  }

  /** A lemma of a TLA+ model is in two files. */
  #write(texts: SpecInput): void {
    batch(() => {
      for (const file of changedFiles(this.session.spec.peek(), texts)) this.session.edit(file, textOf(texts, file));
    });
  }
}
