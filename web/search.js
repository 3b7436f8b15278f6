// The manual's search of pages, headings and settings. cmd/site writes the index, which is loaded on first use.
// It also closes the phone's navigation when a link in it is followed.
"use strict";

/**
 * @typedef {object} SearchEntry
 * @property {string} title
 * @property {string} page The page of a heading or a setting, or the description of a page.
 * @property {string} url Relative to the manual's directory.
 * @property {string} text Further words that find the entry.
 */

(() => {
  const maxResults = 12;
  const form = /** @type {HTMLFormElement} */ (document.querySelector(".manual-search"));
  const input = /** @type {HTMLInputElement} */ (form.querySelector("input"));
  const status = /** @type {HTMLElement} */ (form.querySelector("[role=status]"));
  const list = /** @type {HTMLElement} */ (form.querySelector("ul"));
  const navigation = /** @type {HTMLElement} */ (document.querySelector(".manual-nav"));
  const manual = new URL(form.dataset.manual ?? "", location.href);

  /** @type {Promise<SearchEntry[] | undefined> | undefined} */
  let index;

  /** Loads the index once. After a failure, the next call tries again. */
  function loadIndex() {
    return (index ??= new Promise((resolve) => {
      const script = document.createElement("script");
      script.src = new URL("search-index.js", manual).href;
      script.onload = () => resolve(/** @type {{manualSearchIndex?: SearchEntry[]}} */ (window).manualSearchIndex);
      script.onerror = () => resolve((index = undefined));
      document.head.append(script);
    }));
  }

  /**
   * Returns the entries that have every word of the query, best first. A plural also finds its singular.
   * @param {SearchEntry[]} entries
   * @param {string} query
   */
  function find(entries, query) {
    const words = query.split(/\s+/).map((word) => word.replace(/^([a-z]{3,})s$/, "$1"));
    /** @param {string} text */
    const hasAll = (text) => words.every((word) => text.toLowerCase().includes(word));
    /** @param {SearchEntry} entry */
    const rank = ({ title, page, url, text }) =>
      [
        title.toLowerCase() === query,
        hasAll(title),
        !url.includes("#") && hasAll(`${title} ${page} ${text}`),
        hasAll(`${title} ${text}`),
        words.some((word) => title.toLowerCase().includes(word)) && hasAll(`${title} ${page}`),
      ].indexOf(true);
    return entries.filter((entry) => rank(entry) >= 0).sort((a, b) => rank(a) - rank(b));
  }

  /** @param {SearchEntry} entry */
  function result(entry) {
    const link = Object.assign(document.createElement("a"), { href: new URL(entry.url, manual).href });
    link.append(`${entry.title} `, Object.assign(document.createElement("span"), { textContent: entry.page }));
    const item = document.createElement("li");
    item.append(link);
    return item;
  }

  function close() {
    status.textContent = "";
    list.replaceChildren();
  }

  async function search() {
    const entries = await loadIndex();
    const query = input.value.trim().toLowerCase();
    if (!query || !form.contains(document.activeElement)) return close();
    const found = find(entries ?? [], query);
    list.replaceChildren(...found.slice(0, maxResults).map(result));
    if (!entries) status.textContent = "The search could not be loaded. Check your connection.";
    else if (found.length === 0) status.textContent = "No heading or setting matches.";
    else if (found.length > maxResults) status.textContent = `First ${maxResults} of ${found.length} results`;
    else status.textContent = found.length === 1 ? "1 result" : `${found.length} results`;
  }

  input.addEventListener("focus", search);
  input.addEventListener("input", search);
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    await search();
    list.querySelector("a")?.click();
  });
  form.addEventListener("keydown", (event) => {
    const stops = [input, ...list.querySelectorAll("a")];
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step) {
      event.preventDefault();
      stops[stops.findIndex((stop) => stop === event.target) + step]?.focus();
    } else if (event.key === "Escape") {
      input.value = "";
      input.focus();
      close();
    }
  });
  // Safari does not focus a link that is clicked, so the results cannot close when the field loses the focus.
  for (const type of ["click", "focusin"]) {
    document.addEventListener(type, ({ target }) => {
      const followed = type === "click" && target instanceof Element && target.closest("a");
      if (followed || !form.contains(/** @type {Node} */ (target))) setTimeout(close);
      if (followed) navigation.togglePopover?.(false);
    });
  }
})();
