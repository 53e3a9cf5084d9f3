import { present } from "../../../core/base/present.js";
import { type ArchiveForm, FlatWriter } from "../../abi/flat-form.js";
import { type NodeStore, sealedEnd } from "../../abi/node-store.js";
import type { StoredLayout } from "../../abi/stored-layout.js";
import { FlatState } from "./flat-state.js";
import type { Instance } from "./instance.js";

/** Converts the packed states of one instance for an archive. After its first use, no more nodes may be sealed. */
export class Flattener {
  readonly writer = new FlatWriter();
  readonly #instance: Instance;
  readonly #store: NodeStore | undefined;
  readonly #layout: StoredLayout;
  #form: ArchiveForm | undefined;

  constructor(instance: Instance, store: NodeStore | undefined, layout: StoredLayout) {
    this.#instance = instance;
    this.#store = store;
    this.#layout = layout;
  }

  get form(): ArchiveForm {
    this.#form ??= this.#createForm();
    return this.#form;
  }

  /** Returns the key of the packed state at an address. It is valid until `writer` is used again. */
  keyAt(address: number): FlatWriter {
    this.writer.length = 0;
    this.form.writeKey(address, this.writer);
    return this.writer;
  }

  /** Forgets all nodes. Must be called when values are dropped. */
  reset(): void {
    this.#form = undefined;
    this.writer.reset();
  }

  #createForm(): ArchiveForm {
    if (this.#store !== undefined) return present(this.#instance.evaluator).archiveForm(sealedEnd(this.#store));
    const flat = new FlatState(this.#instance, this.#layout);
    return { write: flat.write.bind(flat), writeKey: flat.write.bind(flat), read: flat.read.bind(flat) };
  }
}
