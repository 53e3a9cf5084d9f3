import type * as ir from "../../../model/ir.js";

/** `the ferryman` or `Harald`, before a further word. In `the lease of {c}`, the subject is not complete. */
const SUBJECT = /^((?:[Tt]he |(?=\p{Lu}))(?!The )\p{L}+) (?!(?:of|at|in|on|for|from|to|with|number) )\p{L}/u;

/** Returns the subject that the sentences of all actions have, if no other declaration names a participant. */
export function findOnlySubject({ actions, processes, channels }: ir.Model): string | undefined {
  if (processes.length > 0 || channels.length > 0 || actions.some(({ by }) => by !== undefined)) return undefined;
  const [subject, ...others] = new Set(actions.flatMap(({ says }) => subjectsOf(says)));
  return others.length === 0 ? subject : undefined;
}

function subjectsOf(says: ir.Template | undefined): readonly (string | undefined)[] {
  const start = says?.parts[0];
  const own = typeof start === "string" ? SUBJECT.exec(start)?.[1] : undefined;
  return [own, ...(says?.otherwise === undefined ? [] : subjectsOf(says.otherwise))];
}
