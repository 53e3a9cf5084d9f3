/** Stands in a panel until its code has loaded and a worker has computed its content. */
export function Loading() {
  return <p class="loading">Preparing this view …</p>;
}
