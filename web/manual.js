// Gives the manual's live cards the theme that the reader saved on the page. It runs before card.js, which
// reads a card's theme from the end of its link's title. A theme that the card already has is kept.
"use strict";

(() => {
  const theme = document.documentElement.dataset.theme;
  if (!theme) return;
  for (const link of document.querySelectorAll("a")) {
    const isCard = link.hash && link.querySelector("img");
    if (isCard && !link.title.endsWith(" theme")) link.title = `${link.title} ${theme} theme`.trim();
  }

  // In WebKit, an SVG picture follows the system's theme, and not the page's. So the page shows copies with one theme.
  if (matchMedia(`(prefers-color-scheme: ${theme})`).matches) return;
  /**
   * @param {string} address
   * @param {(copy: string) => void} show
   */
  const withTheme = async (address, show) => {
    const response = await fetch(address).catch(() => null);
    if (!response?.ok) return;
    const svg = (await response.text()).replace("(prefers-color-scheme:dark)", theme === "dark" ? "all" : "not all");
    show(`data:image/svg+xml,${encodeURIComponent(svg)}`);
  };
  for (const picture of document.images) {
    if (picture.matches("main [src$='.svg']")) withTheme(picture.src, (copy) => { picture.src = copy; });
  }
  for (const value of document.links) {
    if (value.href.includes(".svg#v=")) withTheme(value.href, (copy) => { value.dataset.picture = copy; });
  }
})();
