/* The list of bundled specs, which menu-plugin.ts generates. */

export interface MenuItem {
  /** `specs/bakery.steps`, the address beside the page */
  readonly path: string;
  /** One line about it. */
  readonly line: string;
  /** The address of the page of the manual that teaches it. */
  readonly page?: string | undefined;
}

export interface MenuGroup {
  readonly title: string;
  readonly items: readonly MenuItem[];
}
