import type { Race } from "../../../check/report/steps/races.js";
import type { StepAccount } from "../../../check/report/steps/step-account.js";
import { type Phrase, phrasesOf, rowPhrasesOf } from "../../../check/report/steps/step-phrases.js";
import { isOfMemory } from "../../../core/contracts/memory/buffers.js";
import { isShort } from "../../../core/report/differences.js";
import { groupBy } from "../../../core/report/plain-data.js";
import { formatDatum } from "../../../core/report/values.js";
import type { CausalArrow, CausalEvent, Causality } from "../../stepping/causality/causality.js";
import type { ClaimChange } from "../../stepping/causality/claim-changes.js";
import type { Fact } from "./layout.js";

/* Turns the accounts of steps into the rows and the arrows of a diagram. */

/** Returns the facts of a row, and the changed parts of the claim that none of them names. */
export function factsOf({ labels = [] }: CausalEvent, account: StepAccount, claim: readonly ClaimChange[] = []) {
  // A crash matters because of the locals that it resets.
  const phrases = account.step.isCrash ? phrasesOf(account) : rowPhrasesOf(withShortMessages(account));
  const isShown = account.sentence !== undefined && labels.length > 0;
  const facts = phrases.map(
    (phrase): Fact => ({
      kind: phrase.kind,
      text: phrase.text,
      hasLabel: phrase.kind === "change" ? isShown : isOnArrow(phrase, account),
      isOfClaim: claim.some(({ part }) => phrase.places?.includes(part)),
    }),
  );
  const named = [...phrases.flatMap(({ places = [] }) => places), ...account.messages.map(({ channel }) => channel)];
  const unnamed = claim.filter(({ part }) => !named.includes(part));
  return { facts, parts: unnamed.flatMap(({ text }) => text ?? []) };
}

/** Beside a sentence, a message whose label is one word needs no more: `attack` for `{order: attack}`. */
function withShortMessages(account: StepAccount): StepAccount {
  if (account.sentence === undefined) return account;
  const messages = account.messages.map((each) => (/^\w+$/.test(each.label) ? { ...each, content: each.label } : each));
  return { ...account, messages };
}

/** False for a message in a variable, because the label of its arrow does not name the variable. */
function isOnArrow({ kind, isInVariable }: Phrase, { races }: StepAccount): boolean {
  if (kind === "race") return races.length > 0;
  return ["send", "receive", "lose"].includes(kind) && !isInVariable;
}

/** Returns the arrows of messages, of races, and of the other uses of variables that order the steps. */
export function arrowsOf(
  { columns, events, arrows }: Causality,
  accounts: readonly (StepAccount | undefined)[],
): readonly CausalArrow[] {
  const races = events.flatMap(({ state, column: toColumn }, to) =>
    [...groupBy(accounts[state]?.races ?? [], (race) => String(race.state)).values()].map((own): CausalArrow => {
      const from = own[0].state - 1;
      const fromColumn = events[from]?.column ?? 0;
      const text = own.map(({ place }) => place).join(", ");
      const reads = `reads ${own.map(formatRead).join(", ")}`;
      // The arrows of writes leave little room beside the lane of memory.
      const isBrief = isOfMemory(accounts[state]?.step);
      const label = isBrief ? reads : `${columns[fromColumn]} ${reads} before ${columns[toColumn]} writes`;
      return { kind: "variable", access: "read-write", from, to, fromColumn, toColumn, text, label };
    }),
  );
  const pairs = new Set(races.map(({ from, to }) => `${from} ${to}`));
  const others = arrows.flatMap((arrow) => {
    const { access, label, from, to, fromColumn, toColumn } = arrow;
    if (access === undefined || access === "read-write" || pairs.has(`${from} ${to}`)) return [];
    const isFromMemory = from !== undefined && isOfMemory(accounts[from + 1]?.step);
    const origin = isFromMemory ? "" : ` from\u00a0${columns[fromColumn]}`;
    return { ...arrow, label: `${columns[toColumn]} ${label}${origin}` };
  });
  return [...arrows.filter(({ kind }) => kind !== "variable"), ...races, ...others];
}

function formatRead({ part, value }: Race): string {
  return isShort(value) ? `${part} = ${formatDatum(value)}` : part;
}
