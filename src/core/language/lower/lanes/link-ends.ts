import type * as ast from "../../syntax/ast.js";
import { declarationStatements, declarationsOf, keysOf, rootOf } from "../../syntax/visit.js";

/*
 * A link is a mailbox whose key is a pair. If all senders stand at one position of that pair, a receiving action
 * belongs to the other: `Deliver(src, dst)` is a step of `dst`.
 */

interface LinkUse {
  readonly kind: "send" | "receive" | "assign";
  readonly channel: string | undefined;
  /** Undefined for a key that is no name. */
  readonly keys: readonly (string | undefined)[];
}

/**
 * Returns the parameter that receives, for each action whose link has known senders. `actors` has the parameter that
 * each action and process belongs to by default.
 */
export function findReceivingParameters(
  declarations: readonly ast.Declaration[],
  actors: ReadonlyMap<ast.Declaration, string | undefined>,
): ReadonlyMap<ast.Declaration, string> {
  const allUsesIn = useFinder(declarations);
  const usesIn = (owner: ast.Declaration) => allUsesIn(owner).filter(({ keys }) => keys.length === 2);
  const senders = new Map<LinkUse["channel"], Set<number>>();
  const addSender = (owner: ast.Declaration, actor: string | undefined): void => {
    for (const { kind, channel, keys } of usesIn(owner))
      if (kind === "send" && actor !== undefined && keys.includes(actor) && keys[0] !== keys[1])
        senders.getOrInsertComputed(channel, () => new Set<number>()).add(keys.indexOf(actor));
  };
  const receives = new Map<ast.Declaration, LinkUse>();
  for (const [owner, actor] of actors) {
    const receive = usesIn(owner).find(({ kind }) => kind === "receive");
    if (owner.kind === "action" && receive !== undefined) receives.set(owner, receive);
    else addSender(owner, actor);
  }
  const receivers = new Map<ast.Declaration, string>();
  // An action that replies is the sender of a further link, which this loop then visits.
  for (const [link, [position = 0, other]] of senders) {
    for (const [owner, { channel, keys }] of receives) {
      const receiver = keys[1 - position];
      if (channel !== link || other !== undefined || receiver === undefined) continue;
      if (!keys.includes(actors.get(owner))) continue;
      receivers.set(owner, receiver);
      addSender(owner, receiver);
    }
  }
  return receivers;
}

/**
 * Returns the actions whose default parameter only names the sender, as in `receive m from toOwner[p]`: all steps send
 * to that channel at their own key. An action that works on the variables of `p` stays with `p`, as that of a timer.
 */
export function findCollectors(
  declarations: readonly ast.Declaration[],
  actors: ReadonlyMap<ast.Declaration, string | undefined>,
): ReadonlySet<ast.Declaration> {
  const usesIn = useFinder(declarations);
  const steps = [...actors].map(([owner, actor]) => {
    const uses = usesIn(owner).map((use) => ({ ...use, isOwn: actor !== undefined && use.keys[0] === actor }));
    const of = (kind: LinkUse["kind"]) => uses.filter((use) => use.kind === kind);
    const assigns = of("assign");
    const written = assigns.flatMap(({ isOwn, channel }) => (isOwn ? [channel] : []));
    const isLocal = owner.kind === "process" || (written.length > 0 && written.length === assigns.length);
    return { owner, sends: of("send"), receives: of("receive"), written, isLocal };
  });
  const collectors = steps.filter(({ isLocal, receives: [receive], written }) => {
    if (isLocal || !receive?.isOwn || receive.keys.length > 1) return false;
    const isToIt = ({ channel }: LinkUse): boolean => channel === receive.channel;
    const senders = steps.filter(({ sends }) => sends.some(isToIt));
    return (
      senders.every(({ sends }) => sends.filter(isToIt).every(({ isOwn }) => isOwn)) &&
      // A reply goes to the key of the request, which is not that of the replying step.
      senders.some((sender) => sender.isLocal || sender.receives.length === 0) &&
      !senders.some((sender) => sender.written.some((name) => written.includes(name)))
    );
  });
  return new Set(collectors.map(({ owner }) => owner));
}

/** Returns a function that lists the mailboxes that a declaration uses, and the places that it assigns. */
export function useFinder(declarations: readonly ast.Declaration[]): (owner: ast.Declaration) => readonly LinkUse[] {
  const macros = new Map(declarationsOf(declarations, "macro").map((macro) => [macro.name.text, macro]));
  const uses = new Map<ast.Declaration, readonly LinkUse[]>();
  const usesIn = (owner: ast.Declaration): readonly LinkUse[] =>
    uses.getOrInsertComputed(owner, () => declarationStatements(owner).flatMap(usesOf));
  const usesOf = (statement: ast.Statement): readonly LinkUse[] => {
    if (statement.kind !== "macro") return directUsesOf(statement);
    const macro = macros.get(statement.name.text);
    if (macro === undefined) return [];
    const argumentFor = (key: string | undefined) =>
      nameOf(statement.arguments[macro.parameters.findIndex(({ name }) => name.text === key)]);
    return usesIn(macro).map((use) => ({ ...use, keys: use.keys.map(argumentFor) }));
  };
  return usesIn;
}

function directUsesOf(statement: ast.Statement): readonly LinkUse[] {
  if (statement.kind !== "send" && statement.kind !== "receive" && statement.kind !== "assign") return [];
  const place = statement.kind === "assign" ? statement.target : statement.channel;
  const keys = keysOf(place).flatMap((key) => (key.kind === "tuple" ? key.items : [key]));
  return [{ kind: statement.kind, channel: rootOf(place)?.text, keys: keys.map(nameOf) }];
}

function nameOf(expr: ast.Expr | undefined): string | undefined {
  return expr?.kind === "name" ? expr.text : undefined;
}
