/* Guesses at the head of a `progress` block. */

export const PROGRESS: readonly string[] = [
  "^^ progress «no deadlock» { # progress «deadlock» { # progress no deadlock { }",
  "^^ progress $p «( … )» { # progress $p { # progress Served(i) { } # " +
    "E0131 `progress` names `$p` without parameters # " +
    "remove them; the lines can use the names that the leading `forall`s of the property bind",
];
