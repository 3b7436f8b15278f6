// The manual's search of pages, sections and settings. cmd/site writes the index, which is loaded on first use.
// It also closes the phone's navigation when a link in it is followed.
"use strict";

/**
 * @typedef {object} SearchEntry
 * @property {string} title
 * @property {string} page The page of a section or a setting, or the description of a page.
 * @property {string} url Relative to the manual's directory.
 * @property {string} label The label of a page in the index, or empty.
 * @property {string} text The text up to the next heading, or that of a setting's row.
 * @property {number} rank 2 for a common question, 1 for a task, and 0 for the reference.
 */

/**
 * @typedef {object} IndexedEntry
 * @property {SearchEntry} entry
 * @property {Map<string, number>} heading How often each word occurs in the title, and in the description of a page.
 * @property {Map<string, number>} body The same for all its text.
 */

(() => {
  const maxResults = 12;
  const usualSection = 600; // characters
  const fillers = new Set(
    `a about after an and any apache are as at be been being but by can could did do does even for from get getting has have how i if in
    into is it its kafka me my of on or our s should so some than that the their there they this though to use using was way we were what
    when where which why will with would you your`.split(/\s+/),
  );
  // The first word of each group stands for the others.
  const synonyms = new Map(
    [
      "record message event", "delete deletion remove removal", "large larger largest big bigger biggest huge high higher exceed",
      "old older oldest", "throughput rate traffic ingress",
      "not never cannot", "full fill", "disk drive volume", "lower reduce decrease shorten shrink", "raise increase extend",
      "calculate calculation calculator estimate", "compact compaction", "compress compression", "broker node", "need require requirement",
      "balance rebalance", "uneven unevenly unbalanced imbalance", "directory dir folder", "config configuration configure", "keep kept retain", "load sale",
    ].flatMap((group) => group.split(" ").map((word, _, [first]) => [stem(word), stem(first)])),
  );
  const form = /** @type {HTMLFormElement} */ (document.querySelector(".manual-search"));
  const input = /** @type {HTMLInputElement} */ (form.querySelector("input"));
  const status = /** @type {HTMLElement} */ (form.querySelector("[role=status]"));
  const list = /** @type {HTMLElement} */ (form.querySelector("ul"));
  const navigation = /** @type {HTMLElement} */ (document.querySelector(".manual-nav"));
  const manual = new URL(form.dataset.manual ?? "", location.href);

  /** @type {Promise<IndexedEntry[] | undefined> | undefined} */
  let index;

  /** Loads the index once. After a failure, the next call tries again. */
  function loadIndex() {
    return (index ??= new Promise((resolve) => {
      const script = document.createElement("script");
      script.src = new URL("search-index.js", manual).href;
      script.onload = () => resolve(/** @type {{manualSearchIndex?: SearchEntry[]}} */ (window).manualSearchIndex?.map(indexed));
      script.onerror = () => resolve((index = undefined));
      document.head.append(script);
    }));
  }

  /**
   * Removes the ending of a word, so that "deleting" also finds "deletes".
   * @param {string} word
   */
  function stem(word) {
    return word.replace(/^([a-z]{3,})ie[sd]$/, "$1y").replace(/^([a-z]{3,}?)(?:ing|ed|e|s)+$/, "$1");
  }

  /** @param {string} word */
  function normal(word) {
    return synonyms.get(stem(word)) ?? stem(word);
  }

  /**
   * Returns the words of a text. A key such as retention.ms is one word, and so are a time such as 04:00 and a share such as 90 %.
   * @param {string} text
   * @returns {string[]}
   */
  function words(text) {
    const plain = text.toLowerCase().replace(/\w+n['’]t\b/g, "not").replace(/(\d)\s%/g, "$1%");
    return plain.match(/\d\d?:\d\d|\d+%|[\p{L}\d]+(?:\.[\p{L}\d]+)*/gu) ?? [];
  }

  /** @param {string} text */
  function keywords(text) {
    return words(text).filter((word) => !fillers.has(word));
  }

  /**
   * Counts the words of a text, and also the parts of its keys.
   * @param {string} text
   */
  function count(text) {
    /** @type {Map<string, number>} */
    const counts = new Map();
    for (const word of words(text).flatMap((word) => (word.includes(".") ? [word, ...word.split(".")] : word))) {
      if (!fillers.has(word)) counts.set(normal(word), (counts.get(normal(word)) ?? 0) + 1);
    }
    return counts;
  }

  /**
   * @param {SearchEntry} entry
   * @returns {IndexedEntry}
   */
  function indexed(entry) {
    const names = `${entry.title} ${entry.page} ${entry.label}`;
    return { entry, heading: count(entry.url.includes("#") ? entry.title : names), body: count(`${names} ${entry.text}`) };
  }

  /**
   * Returns the words of the manual that each word of a query stands for. Only the last one may be incomplete.
   * @param {IndexedEntry[]} entries
   * @param {string} query
   */
  function alternatives(entries, query) {
    const known = new Set(entries.flatMap(({ body }) => [...body.keys()]));
    return words(query).flatMap((word, i, all) => {
      if (fillers.has(word) || /^\d{1,3}[a-z]{0,3}$/.test(word)) return []; // the reader's own figures, such as 48h
      if (word.endsWith("%") && !entries.some(({ heading }) => heading.has(word))) return []; // a share counts only if a title has it
      if (known.has(normal(word))) return [[normal(word)]];
      const completed = i === all.length - 1 ? [...known].filter((other) => other.startsWith(word)) : [];
      return completed.length > 0 ? [completed] : word.split(".").map((part) => [normal(part)]);
    });
  }

  /**
   * Returns the entries that have most of the query, the best first. A rare word counts more than a common one, and a title
   * more than the text below it. A word that the manual lacks counts against every entry.
   * @param {IndexedEntry[]} entries
   * @param {string} query
   */
  function find(entries, query) {
    const terms = alternatives(entries, query).map((words) => {
      /** @param {Map<string, number>} counts */
      const times = (counts) => words.reduce((sum, word) => sum + (counts.get(word) ?? 0), 0);
      const found = entries.filter(({ body }) => times(body) > 0).length;
      return { times, weight: Math.log(1 + entries.length / (found || entries.length / 20)) };
    });
    const total = terms.reduce((sum, { weight }) => sum + weight, 0);
    /**
     * @param {Map<string, number>} counts
     * @param {(times: number) => number} value
     */
    const share = (counts, value) => terms.reduce((sum, { times, weight }) => sum + (weight * value(times(counts))) / total, 0);
    const phrase = words(query).join(" ");
    const isKey = /^\w+(\.\w*)+$/.test(query);
    return entries
      .map(({ entry, heading, body }) => {
        const matched = share(body, Math.sign);
        // Repetitions count less and less, and a long text needs more of them.
        const relevance = share(body, (times) => times / (times + 1 + entry.text.length / usualSection));
        let score = 1.5 * matched + share(heading, Math.sign) + 2 * relevance + 0.3 * entry.rank;
        if (keywords(entry.title).join() === keywords(query).join()) score += 3;
        if (phrase.includes(" ") && entry.text.toLowerCase().includes(phrase)) score += 0.3;
        if (entry.url.includes("#key-")) score += isKey ? 2 : -0.5;
        if (!entry.url.includes("#")) score += 0.2;
        if (/^(dev|json)\//.test(entry.url)) score -= 1;
        return { entry, matched, score };
      })
      .filter(({ matched }) => matched >= 0.35)
      .sort((a, b) => b.score - a.score)
      .map(({ entry }) => entry);
  }

  /**
   * Returns the text around the longest word of the query that the title lacks, or "".
   * @param {SearchEntry} entry
   * @param {string} query
   */
  function excerpt({ title, text }, query) {
    const [wanted] = keywords(query)
      .filter((word) => !count(title).has(normal(word)))
      .sort((a, b) => b.length - a.length);
    const at = wanted ? ([...text.matchAll(/\S+/g)].find(([word]) => count(word).has(normal(wanted)))?.index ?? -1) : -1;
    if (at < 0) return "";
    const from = at < 30 ? 0 : text.lastIndexOf(" ", at - 20) + 1;
    const to = text.indexOf(" ", at + 50);
    return `${from > 0 ? "… " : ""}${to < 0 ? text.slice(from) : `${text.slice(from, to)} …`}`;
  }

  /**
   * @param {SearchEntry} entry
   * @param {string} query
   */
  function result(entry, query) {
    const link = Object.assign(document.createElement("a"), { href: new URL(entry.url, manual).href });
    const detail = [entry.page, excerpt(entry, query)].filter(Boolean).join(": ");
    link.append(`${entry.title} `, Object.assign(document.createElement("span"), { textContent: detail }));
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
    list.replaceChildren(...found.slice(0, maxResults).map((entry) => result(entry, query)));
    if (!entries) status.textContent = "The search could not be loaded. Check your connection.";
    else if (found.length === 0) status.textContent = "Nothing in the manual matches.";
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
