import { type Frame, type Scene, titleIn } from "./frames.js";
import { lettersAt } from "./roads.js";

/* What each frame shows, for a reader who cannot see it. */

export type DescribedFrame = Frame & ReturnType<typeof describe>;

export interface DescribedScene extends Scene {
  readonly frames: readonly DescribedFrame[];
}

export function withWords(scene: Scene): DescribedScene {
  return { ...scene, frames: scene.frames.map((frame, at) => ({ ...frame, ...describe(scene, frame, at) })) };
}

function describe(scene: Scene, frame: Frame, at: number) {
  const { state, down, cuts } = frame;
  const rowsOf = (actor: string | undefined) =>
    scene.rows
      .filter(({ owner }) => owner === actor)
      .map(({ name, isWords, texts, strip }) => ({
        name: isWords ? "" : name,
        text: texts[state] ?? "",
        cells: strip?.keys.map((key, cell) => ({ key, text: strip.cells[state]?.[cell] ?? "" })),
      }));
  const cardOf = (actor: string): number => scene.cards.findIndex(({ name }) => name === actor);
  const letters = lettersAt(scene, at).map(({ label, from, to, kind, phase }) => {
    const end = kind === "lost" ? "lost" : "received";
    return { label, from: cardOf(from), to: cardOf(to), phase: phase === "sent" || phase === "waiting" ? phase : end };
  });
  const { verdict, claim, reason, steps } = scene.ending;
  return {
    cards: scene.cards.map((card) => ({
      title: titleIn(card, frame),
      rows: rowsOf(card.name),
      isDown: down.includes(card.name),
    })),
    shared: [
      ...rowsOf(undefined),
      ...cuts.map((cut) => ({ name: "cut", text: `between ${cut.join(" and ")}`, cells: undefined })),
    ],
    letters,
    ending: at >= scene.endsAt ? [verdict, claim, reason, steps] : [],
  };
}
