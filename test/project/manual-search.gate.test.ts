import { describe, expect, it } from "vitest";
import { createSearch } from "../../website/manual/browser/search-index.js";

const search = createSearch([
  { id: "retries", page: "", title: "A call with retries", text: "A client repeats its request." },
  { id: "invariants", page: "", title: "Invariants", text: "They are true in all states." },
  { id: "options", page: "", title: "Options", text: "--max-states ends a search." },
  { id: "liveness", page: "", title: "Liveness", text: "Write p ~> q." },
]);

describe("the search of the manual", () => {
  it.each([
    ["retrying requests", "retries"],
    ["retry", "retries"],
    ["repeating", "retries"],
    ["invarian", "invariants"],
    ["invarients", "invariants"],
    ["--max-states", "options"],
    ["~>", "liveness"],
  ])("finds %s", (query, id) => {
    expect(search(query)[0]?.id).toBe(id);
  });

  it("marks the words in the form that the section has", () => {
    const marked = search("retrying requests").map(({ title, text, pattern }) => `${title} ${text}`.match(pattern));
    expect(marked).toEqual([["retries", "request"]]);
  });

  it.each(["", "?", "zebra"])("finds nothing for '%s'", (query) => {
    expect(search(query)).toEqual([]);
  });
});
