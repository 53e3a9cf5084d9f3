/* The words of a memory model outside a model. */

export const MEMORY: readonly string[] = [
  "^^ «memory» $l=sequential/tso/safe # model machine { memory $l } # memory tso # " +
    "E0135 `memory` belongs in a model # write `$ours`",
  "^^ «atomic» $w=process/action/def/var/fair # $w # atomic action A { skip } # " +
    "E0135 only a `procedure` can be declared `atomic` # " +
    "every step is atomic. A model with `memory` splits those of processes, unless it lists them: `atomic P.label`",
  "^ «atomic» $l : # $l: # process P { atomic swap: skip } # E0135 a label cannot be declared `atomic` # " +
    "every step is atomic. A model with `memory` splits this one, unless it has `atomic P.$l`",
  ...["", " ( )"].map(
    (call) =>
      `^ «fence/mfence${call}» # skip # fence${call} # E0135 a fence is not a statement # ` +
      "put a label here, and name it in a model: `memory tso  fence before P.label`",
  ),
];
