import { createSearch, type Found } from "./search-index.js";

let loaded: Promise<ReturnType<typeof createSearch>> | undefined;

/** Connects the dialog of the search. It loads the text of the manual when it first opens. */
export function startSearch(): void {
  const dialog = document.querySelector("dialog");
  const input = dialog?.querySelector("input");
  const list = dialog?.querySelector("[role=listbox]");
  const status = dialog?.querySelector("[role=status]");
  if (!dialog || !input || !list || !status) return;
  let options: HTMLElement[] = [];
  let selected = 0;

  const select = (index: number): void => {
    selected = index;
    for (const [at, option] of options.entries()) option.ariaSelected = String(at === index);
    input.setAttribute("aria-activedescendant", options[index]?.id ?? "");
    options[index]?.scrollIntoView({ block: "nearest" });
  };

  const update = async (): Promise<void> => {
    if (loaded === undefined) status.textContent = "Loading…";
    loaded ??= fetch(`${document.body.dataset.base}search.json`).then(async (reply) =>
      createSearch(await reply.json()),
    );
    const search = await loaded.catch(() => undefined);
    if (search === undefined) {
      loaded = undefined;
      status.textContent = "The search could not be loaded. Type to try again.";
      return;
    }
    options = search(input.value).map(optionFor);
    list.replaceChildren(...options);
    input.ariaExpanded = String(options.length > 0);
    const isMissing = options.length === 0 && input.value.trim() !== "";
    status.textContent = isMissing ? "No section has these words." : "↑ ↓ to choose, Enter to open, Esc to close";
    select(0);
  };

  const open = (): void => {
    dialog.showModal();
    input.select();
    void update();
  };

  document.querySelector("button.search")?.addEventListener("click", open);
  addEventListener("keydown", (event) => {
    if (dialog.open || event.key !== (event.ctrlKey || event.metaKey ? "k" : "/")) return;
    event.preventDefault();
    open();
  });
  input.addEventListener("input", update);
  input.addEventListener("keydown", (event) => {
    const step = { ArrowDown: 1, ArrowUp: options.length - 1 }[event.key];
    if (step !== undefined) select((selected + step) % options.length);
    else if (event.key === "Enter" && !event.isComposing) options[selected]?.click();
    else return;
    event.preventDefault();
  });
  dialog.addEventListener("click", ({ target }) => {
    if (target === dialog || (target instanceof Element && target.closest("a, button"))) dialog.close();
  });
}

function optionFor({ id, page, title, text, pattern }: Found, index: number): HTMLElement {
  const marked = (words: string) => words.split(pattern).map((part, at) => (at % 2 ? element("mark", part) : part));
  const link = element(
    "a",
    element("strong", ...marked(title)),
    element("small", page),
    element("span", ...marked(text)),
  );
  return Object.assign(link, { id: `_result${index}`, role: "option", href: document.body.dataset.base + id });
}

function element(tag: string, ...children: (Node | string)[]): HTMLElement {
  const created = document.createElement(tag);
  created.append(...children);
  return created;
}
