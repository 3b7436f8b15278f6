// What host.js offers to the other scripts of the page.
declare var partsize: { drawn: Promise<void>; outdate(isOutdated: boolean): void };
