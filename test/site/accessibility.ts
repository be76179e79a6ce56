import axe from 'axe-core';

/** A page of Playwright or of Puppeteer. */
interface Tab {
  evaluate(code: string): Promise<unknown>;
}

/** The violations that axe-core finds, and a note if the page is wider than the window. */
export async function accessibilityProblems(tab: Tab): Promise<readonly string[]> {
  await tab.evaluate(`if (!window.axe) { ${axe.source} }`);
  const { violations } = (await tab.evaluate("axe.run({ resultTypes: ['violations'] })")) as axe.AxeResults;
  const problems = violations.flatMap(({ id, nodes }) => nodes.map(({ target }) => `${id}: ${target.join()}`));
  const isTooWide = await tab.evaluate('document.documentElement.scrollWidth > innerWidth');
  return isTooWide ? [...problems, 'the page is wider than the window'] : problems;
}
