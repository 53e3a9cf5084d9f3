declare module "virtual:menu" {
  const groups: readonly import("./menu.js").MenuGroup[];
  export default groups;
}
