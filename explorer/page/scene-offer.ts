import { computed, effect } from "@preact/signals";
import { hasScene, MAX_DRAWN_STEPS } from "./layout.js";
import type { Session } from "./session/session.js";

/** Offers the scene if the trace of the check has one, or else an example run. A user's steps do not take it away. */
export function offerScene({ shown, workers, reportError }: Session): void {
  const spec = computed(() => shown.value?.spec);
  const outcome = computed(() => shown.value?.outcome);
  let asked: unknown;
  effect(() => {
    const subject = outcome.value ?? spec.value;
    const now = shown.peek();
    if (now === undefined || (subject === now.spec && hasScene.peek() && asked === now.spec)) return;
    asked = now.spec;
    const walk = { start: now.walk.start, steps: now.walk.steps.slice(0, MAX_DRAWN_STEPS) };
    const request = { spec: now.spec, walk, order: undefined, failure: now.outcome?.failure };
    workers.stepper.call("sceneOfWalk", request).then((scene) => {
      if (subject === (outcome.peek() ?? spec.peek())) hasScene.value = scene !== undefined && !now.outcome?.weakness;
    }, reportError);
  });
}
